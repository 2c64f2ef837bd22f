package org.asyndgan.imaging.dataset;

import java.util.List;
import java.util.stream.Collectors;

/** A warning about a data set that is still usable. */
public record Warning(WarningCode code, String text) {

    /** Whether scores would be unreliable, so that a run starts only if the user accepts the code. */
    public boolean spoilsScores() {
        return code.isSerious();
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
