package org.asyndgan.base;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.function.ToDoubleFunction;

/**
 * The rule that a published measurement, score or name describes at least five patients.
 *
 * <p>Everything that enters a profile, a run file, an event or a data set asks this class. The section "At least five
 * patients" of docs/privacy.md lists what the rule does not cover.
 */
public final class PatientMinimum {

    public static final int COUNT = 5;

    private PatientMinimum() {}

    /** Whether something that describes this many patients may be published. */
    public static boolean isMetBy(long patients) {
        return patients >= COUNT;
    }

    /**
     * Returns the patients to average over in place of a value that may be a single patient's: the {@link #COUNT} with
     * the least distance, or all if there are fewer. Of equally distant ones, the earlier is taken.
     *
     * @param byPatient one element per patient
     */
    public static <T> List<T> nearest(Collection<T> byPatient, ToDoubleFunction<T> distance) {
        return byPatient.stream()
                .sorted(Comparator.comparingDouble(distance))
                .limit(COUNT)
                .toList();
    }

    /**
     * Replaces a value, such as a median or a maximum, by the mean over the {@link #nearest} patients. A value that five
     * patients share is thus kept. With fewer patients in all, it is returned unchanged and must not be published.
     *
     * @param byPatient one element per patient, in any order
     */
    public static <T> double meanNear(double value, Collection<T> byPatient, ToDoubleFunction<T> measure) {
        if (!isMetBy(byPatient.size())) {
            return value;
        }
        List<Double> values =
                byPatient.stream().map(measure::applyAsDouble).sorted().toList();
        return nearest(values, other -> Math.abs(other - value)).stream()
                .mapToDouble(Double::doubleValue)
                .average()
                .orElseThrow();
    }
}
