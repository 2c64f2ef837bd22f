package org.asyndgan.unet.dice;

import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToDoubleFunction;

/**
 * Segmentation metrics on a test set, for one class or averaged over classes.
 *
 * <p>Per class, each metric is a mean over patients. A patient's cases are pooled.
 * As in nnU-Net, Dice is undefined for a patient if the class is absent from both
 * ground truth and prediction, and 0 if it is only predicted. Regions, and classes that no patient has, are excluded
 * from the average over classes.
 *
 * @param patients the number of test patients; per class, those that have it
 * @param dice the Dice score; all metrics are in [0, 1], and any is NaN if no patient defines it
 * @param sensitivity the mean over the patients that have the class
 * @param specificity the mean over the patients that have another class
 * @param pooledDice the Dice score over the pooled pixels of all patients
 * @param surface the mean over the same patients as Dice; empty if there is none, or if no distances were measured
 * @param classes the score of each foreground class and then each region, by name; empty in a per-class score
 */
public record SegmentationScore(
        int patients,
        double dice,
        double sensitivity,
        double specificity,
        double pooledDice,
        Optional<SurfaceScore> surface,
        Map<String, SegmentationScore> classes) {

    public SegmentationScore {
        classes = Collections.unmodifiableMap(new LinkedHashMap<>(classes));
    }

    static SegmentationScore over(
            int patients, Collection<SegmentationScore> averaged, Map<String, SegmentationScore> classes) {
        List<SegmentationScore> shown =
                averaged.stream().filter(one -> one.patients > 0).toList();
        return new SegmentationScore(
                patients,
                mean(shown, SegmentationScore::dice),
                mean(shown, SegmentationScore::sensitivity),
                mean(shown, SegmentationScore::specificity),
                mean(shown, SegmentationScore::pooledDice),
                SurfaceScore.mean(shown.stream().map(SegmentationScore::surface).toList()),
                classes);
    }

    /** Returns the mean, ignoring NaN values, or NaN if all values are NaN. */
    static <T> double mean(List<T> all, ToDoubleFunction<T> measure) {
        return all.stream()
                .mapToDouble(measure)
                .filter(value -> !Double.isNaN(value))
                .average()
                .orElse(Double.NaN);
    }

    /** Averages over the named classes or regions only. */
    public SegmentationScore of(Collection<String> names) {
        Map<String, SegmentationScore> chosen = new LinkedHashMap<>(classes);
        chosen.keySet().retainAll(names);
        return over(patients, chosen.values(), chosen);
    }
}
