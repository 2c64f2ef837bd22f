package org.asyndgan.imaging.metric;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.asyndgan.imaging.image.LabelMap;

/**
 * Scores predicted label maps against the ground truth, per image and class.
 *
 * <p>Each foreground class is scored one-versus-rest. Not thread-safe.
 */
public final class SegmentationScorer {

    private final int minObjectArea;
    /** The results per image and foreground class. */
    private final List<List<ClassInImage>> images = new ArrayList<>();

    /** Creates a scorer whose object metrics ignore objects below a minimum area in pixels; 0 keeps all. */
    public SegmentationScorer(int minObjectArea) {
        this.minObjectArea = minObjectArea;
    }

    /**
     * Compares the prediction for one image with its ground truth.
     *
     * @param truth the ground truth, which must have the same number of classes for all images
     * @throws IllegalArgumentException if the two maps differ in size
     */
    public void add(LabelMap truth, LabelMap prediction) {
        int height = truth.height();
        int width = truth.width();
        if (prediction.height() != height || prediction.width() != width) {
            throw new IllegalArgumentException("A prediction " + prediction + " cannot be scored against " + truth
                    + "; both need the same height and width");
        }
        images.add(IntStream.range(1, truth.classes())
                .mapToObj(k -> {
                    boolean[] actual = mask(truth, k);
                    boolean[] found = mask(prediction, k);
                    return new ClassInImage(
                            ConfusionMatrix.of(actual, found),
                            SurfaceDistance.hausdorff95(actual, found, height, width),
                            ObjectMetrics.of(actual, found, height, width, minObjectArea));
                })
                .toList());
    }

    private static boolean[] mask(LabelMap labels, int k) {
        boolean[] mask = new boolean[labels.size()];
        for (int p = 0; p < mask.length; p++) {
            mask[p] = labels.at(p) == k;
        }
        return mask;
    }

    public void addAll(SegmentationScorer other) {
        images.addAll(other.images);
    }

    /**
     * The score of all images added so far.
     *
     * @param name maps a foreground class index to its name
     * @throws IllegalStateException if no image was added
     */
    public SegmentationScore score(IntFunction<String> name) {
        if (images.isEmpty()) {
            throw new IllegalStateException("Cannot compute a score without test images; add at least one");
        }
        Map<String, SegmentationScore> all = new LinkedHashMap<>();
        for (int k = 1; k <= images.get(0).size(); k++) {
            int place = k - 1;
            all.put(
                    name.apply(k),
                    scoreOf(images.stream().map(image -> image.get(place)).toList()));
        }
        return SegmentationScore.over(images.size(), all);
    }

    private static SegmentationScore scoreOf(List<ClassInImage> images) {
        return new SegmentationScore(
                (int) images.stream()
                        .filter(image -> !Double.isNaN(image.pixels.sensitivity()))
                        .count(),
                SegmentationScore.mean(images, image -> image.pixels.dice()),
                SegmentationScore.mean(images, image -> image.pixels.sensitivity()),
                SegmentationScore.mean(images, image -> image.pixels.specificity()),
                SegmentationScore.mean(images, image -> image.hd95),
                images.stream()
                        .map(image -> image.pixels)
                        .reduce(ConfusionMatrix::plus)
                        .orElseThrow()
                        .dice(),
                SegmentationScore.mean(images, image -> image.objects.objectDice()),
                SegmentationScore.mean(images, image -> image.objects.aggregatedJaccard()),
                Map.of());
    }

    private record ClassInImage(ConfusionMatrix pixels, double hd95, ObjectMetrics objects) {}
}
