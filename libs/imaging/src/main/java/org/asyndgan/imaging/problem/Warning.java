package org.asyndgan.imaging.problem;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.asyndgan.base.ErrorCode;

/** A warning about a data set that is still usable. */
public record Warning(WarningCode code, String text) {

    /** Whether scores would be unreliable, so that a run starts only if the user accepts the code. */
    public boolean spoilsScores() {
        return code.isSerious();
    }

    /** Fails with ADG-220 if there is a serious warning whose code the user has not accepted. */
    public static void requireAccepted(List<Warning> warnings, Set<WarningCode> accepted) {
        List<Warning> unaccepted = warnings.stream()
                .filter(Warning::spoilsScores)
                .filter(warning -> !accepted.contains(warning.code()))
                .toList();
        if (!unaccepted.isEmpty()) {
            throw new DatasetException(
                    ErrorCode.DATA_WARNINGS,
                    "The data set can be used, but scores would be unreliable: "
                            + unaccepted.stream().map(Warning::toString).collect(Collectors.joining(" "))
                            + " Fix that or, if the data is right as it is, continue with " + flagToAccept(unaccepted)
                            + ".");
        }
    }

    /** The command-line flag that accepts these warnings. */
    public static String flagToAccept(List<Warning> warnings) {
        return warnings.stream()
                .map(warning -> warning.code.toString())
                .distinct()
                .collect(Collectors.joining(",", "--accept ", ""));
    }

    @Override
    public String toString() {
        return text + " [" + code + "]";
    }
}
