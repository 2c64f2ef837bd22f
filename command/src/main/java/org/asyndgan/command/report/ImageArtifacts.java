package org.asyndgan.command.report;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.asyndgan.experiment.TextTable;
import org.asyndgan.imaging.dataset.TrainingSample;
import org.asyndgan.imaging.metric.GridPattern;
import org.asyndgan.imaging.metric.RandomFeatures;
import org.asyndgan.imaging.metric.Variety;

/**
 * Measures two defects of released images: checkerboard artefacts and mode collapse.
 *
 * @param grid share of the fine detail that repeats every few pixels, see {@link GridPattern}
 * @param realGrid the same of the real images
 * @param variety of the images, 1 being that of real ones, see {@link Variety}
 */
public record ImageArtifacts(double grid, double realGrid, double variety) {

    /**
     * Excess over the real images' share at which a grid is visible. Vessels drawn through transposed
     * convolutions for 500 steps had 0.27, brains drawn without them 0.02.
     */
    static final double PLAIN_GRID = 0.15;

    /** Variety below which the generator has collapsed; the demo's images, which are good ones, have 0.67. */
    static final double COLLAPSED = 0.25;

    private static final int MAX_COUNT = 200;

    /** Compares as many released images as real ones, if there are two of each. */
    public static Optional<ImageArtifacts> of(List<TrainingSample> released, List<TrainingSample> real) {
        int count = Math.min(MAX_COUNT, Math.min(released.size(), real.size()));
        if (count < 2) {
            return Optional.empty();
        }
        List<TrainingSample> synthetic = spread(released, count);
        List<TrainingSample> others = spread(real, count);
        return Optional.of(
                new ImageArtifacts(grid(synthetic), grid(others), Variety.of(features(others), features(synthetic))));
    }

    private static List<TrainingSample> spread(List<TrainingSample> all, int count) {
        List<TrainingSample> chosen = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            chosen.add(all.get((int) ((long) i * all.size() / count)));
        }
        return chosen;
    }

    private static double grid(List<TrainingSample> pairs) {
        return GridPattern.of(pairs.stream().map(TrainingSample::image).toList());
    }

    private static List<double[]> features(List<TrainingSample> pairs) {
        TrainingSample first = pairs.get(0);
        RandomFeatures features =
                new RandomFeatures(first.image().dim(0), first.labels().classes());
        return pairs.stream()
                .map(pair -> features.of(pair.image(), pair.labels()))
                .toList();
    }

    /** What is wrong and what to change, in whole sentences with a blank after each; empty if nothing is. */
    String text() {
        return (grid - realGrid < PLAIN_GRID
                        ? ""
                        : "A grid lies over the images: " + TextTable.percent(grid)
                                + " of their fine detail repeats every few pixels, of that of real images "
                                + TextTable.percent(realGrid) + ". Use --generator-decoder=nearest_mask. ")
                + (variety < COLLAPSED
                        ? String.format(
                                Locale.ROOT,
                                "The images are nearly all the same: they differ from each other %.2f times as much as real"
                                        + " ones. Use a lower --learning-rate. ",
                                variety)
                        : "");
    }
}
