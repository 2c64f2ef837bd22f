package org.asyndgan.cli.report;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.asyndgan.base.EvenlySpaced;
import org.asyndgan.imaging.dataset.TrainingSample;
import org.asyndgan.imaging.metric.GridPattern;
import org.asyndgan.imaging.metric.Variety;
import org.asyndgan.segmentation.evaluation.TextTable;

/**
 * Measures two defects of synthetic images: checkerboard artefacts and mode collapse.
 *
 * @param grid fraction of fine detail that repeats every few pixels, see {@link GridPattern}
 * @param realGrid the same measure for the real images
 * @param variety diversity relative to the real images, see {@link Variety}
 */
public record ImageArtifacts(double grid, double realGrid, double variety) {

    /**
     * How far the grid score must exceed that of real images for a checkerboard to be visible. Vessel images from a
     * transposed-convolution decoder scored 0.27 after 500 steps; brain images generated without one scored 0.02.
     */
    static final double VISIBLE_GRID = 0.15;

    /** The variety below which the generator is considered collapsed. The demo's images score 0.67. */
    static final double COLLAPSED = 0.25;

    private static final int MAX_COUNT = 200;

    /** Compares equal numbers of synthetic and real images. Returns empty if either list has fewer than two. */
    public static Optional<ImageArtifacts> of(List<TrainingSample> generated, List<TrainingSample> real) {
        int count = Math.min(MAX_COUNT, Math.min(generated.size(), real.size()));
        if (count < 2) {
            return Optional.empty();
        }
        List<TrainingSample> synthetic = EvenlySpaced.of(generated, count);
        List<TrainingSample> others = EvenlySpaced.of(real, count);
        return Optional.of(new ImageArtifacts(
                grid(synthetic),
                grid(others),
                Variety.of(TrainingSample.features(others), TrainingSample.features(synthetic))));
    }

    private static double grid(List<TrainingSample> samples) {
        return GridPattern.of(samples.stream().map(TrainingSample::image).toList());
    }

    /** Describes each defect and its remedy. */
    List<String> alarms() {
        List<String> alarms = new ArrayList<>();
        if (grid - realGrid >= VISIBLE_GRID) {
            alarms.add("The images have checkerboard artefacts: " + TextTable.percent(grid)
                    + " of their fine detail repeats every few pixels, compared with " + TextTable.percent(realGrid)
                    + " in real images. Use the default generator.kind, REFINER.");
        }
        if (variety < COLLAPSED) {
            alarms.add("The images are nearly identical (mode collapse): their diversity is "
                    + TextTable.decimal(variety, 2)
                    + " times that of real images. Use a lower learningRate in the run file.");
        }
        return alarms;
    }
}
