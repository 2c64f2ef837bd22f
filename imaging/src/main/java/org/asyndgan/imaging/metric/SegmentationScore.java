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
 * <p>Per class, each metric is a mean over images. Like nnU-Net, Dice, HD95 and the object metrics exclude images where
 * the class is absent from both ground truth and prediction. Classes absent from all images are excluded from the
 * average.
 *
 * @param images the number of test images; per class, those that contain it
 * @param dice the Dice score; all metrics except {@code hd95} are in [0, 1], and any is NaN if no image defines it
 * @param sensitivity the mean over the images that contain the class
 * @param specificity the mean over the images that contain another class
 * @param hd95 95th percentile Hausdorff distance in pixels; the image diagonal if only one mask contains the class
 * @param pooledDice the Dice score over the pooled pixels of all images
 * @param objectDice see {@link ObjectMetrics}
 * @param aggregatedJaccard see {@link ObjectMetrics}
 * @param classes the score of each foreground class by name, in class order; empty in a per-class score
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

    /** Returns the mean, ignoring NaN values, or NaN if all values are NaN. */
    static <T> double mean(List<T> all, ToDoubleFunction<T> measure) {
        return all.stream()
                .mapToDouble(measure)
                .filter(value -> !Double.isNaN(value))
                .average()
                .orElse(Double.NaN);
    }

    /** Averages over the named classes only. */
    public SegmentationScore of(Collection<String> names) {
        Map<String, SegmentationScore> chosen = new LinkedHashMap<>(classes);
        chosen.keySet().retainAll(names);
        return over(images, chosen);
    }
}
