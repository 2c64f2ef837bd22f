package org.asyndgan.imaging.metric;

import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToDoubleFunction;

/**
 * Segmentation metrics on a test set, for one class or averaged over classes.
 *
 * <p>Of a class, each measure is the mean over the images that have it: Dice, HD95 and the object measures leave out those in
 * which neither truth nor prediction shows the class, as nnU-Net does. A class that no image shows is not part of the means over
 * classes.
 *
 * @param images test images; of a class, those that show it
 * @param dice in [0, 1], like all metrics but {@code hd95}; any metric is NaN if no image defines it
 * @param sensitivity over the images that show the class
 * @param specificity over the images that show something else
 * @param hd95 95th percentile Hausdorff distance, pixels; the image's diagonal where only one of truth and prediction
 *     shows the class
 * @param pooledDice over the pixels of all images as if they were one
 * @param objectDice see {@link ObjectMetrics}
 * @param aggregatedJaccard see {@link ObjectMetrics}
 * @param classes each class above 0 by name, in their order; empty for a class itself
 */
public record SegmentationScore(
        int images,
        double dice,
        double sensitivity,
        double specificity,
        double hd95,
        double pooledDice,
        double objectDice,
        double aggregatedJaccard,
        Map<String, SegmentationScore> classes) {

    public SegmentationScore {
        classes = Collections.unmodifiableMap(new LinkedHashMap<>(classes));
    }

    static SegmentationScore over(int images, Map<String, SegmentationScore> classes) {
        List<SegmentationScore> shown =
                classes.values().stream().filter(one -> one.images > 0).toList();
        return new SegmentationScore(
                images,
                mean(shown, SegmentationScore::dice),
                mean(shown, SegmentationScore::sensitivity),
                mean(shown, SegmentationScore::specificity),
                mean(shown, SegmentationScore::hd95),
                mean(shown, SegmentationScore::pooledDice),
                mean(shown, SegmentationScore::objectDice),
                mean(shown, SegmentationScore::aggregatedJaccard),
                classes);
    }

    /** The mean without NaN values; NaN if all are NaN. */
    static <T> double mean(List<T> all, ToDoubleFunction<T> measure) {
        return all.stream()
                .mapToDouble(measure)
                .filter(value -> !Double.isNaN(value))
                .average()
                .orElse(Double.NaN);
    }

    /** The means over these classes alone. */
    public SegmentationScore of(Collection<String> names) {
        Map<String, SegmentationScore> chosen = new LinkedHashMap<>(classes);
        chosen.keySet().retainAll(names);
        return over(images, chosen);
    }
}
