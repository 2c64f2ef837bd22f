package org.asyndgan.lab.experiment;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.commons.math3.stat.correlation.PearsonsCorrelation;
import org.asyndgan.imaging.image.TrainingSample;
import org.asyndgan.imaging.layout.SiteFolder;
import org.asyndgan.imaging.prepared.Preparation;
import org.asyndgan.imaging.prepared.SiteDataset;
import org.asyndgan.imaging.scan.Modality;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.runs.plan.Preset;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Measures whether the images follow their masks, because a U-Net's Dice can pass blobs and grids. */
@Tag("long")
@Tag("quality")
class PaperPresetTest {

    private static final RunSettings RUN = Preset.PAPER
            .settings()
            .with(Map.of("steps", 2000, "draft.steps", 0, "image.patch", 32, "image.channels", Modality.RGB))
            .with(Map.of("weighting", "EQUAL", "generator.samples", 40, "generator.realMasks", true));

    @Test
    void showsBrightNucleiForAGreySiteAndDarkOnesForAStainedOne() {
        List<SiteDataset> sites = Stream.of("fluorescence-b", "tissue")
                .map(site -> SiteFolder.open(Path.of("../../samples/nuclei", site)))
                .map(folder ->
                        Preparation.of(folder, RUN.classTable(), RUN.dataset()).onHeap())
                .toList();

        try (var training = new InProcessTraining(RUN, sites)) {
            List<Double> correlations = training.finish().stream()
                    .map(PaperPresetTest::correlationWithMask)
                    .sorted()
                    .toList();

            // Each site has half of the 40 images, so these are the sites' medians.
            assertThat(correlations.get(10)).as("%s", correlations).isLessThan(-0.6);
            assertThat(correlations.get(30)).as("%s", correlations).isGreaterThan(0.6);
        }
    }

    private static double correlationWithMask(TrainingSample sample) {
        int pixels = sample.labels().size();
        double[] red =
                IntStream.range(0, pixels).mapToDouble(sample.image()::at).toArray();
        double[] mask =
                IntStream.range(0, pixels).mapToDouble(sample.labels()::at).toArray();
        return new PearsonsCorrelation().correlation(red, mask);
    }
}
