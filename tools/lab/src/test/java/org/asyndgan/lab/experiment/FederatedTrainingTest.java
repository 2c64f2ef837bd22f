package org.asyndgan.lab.experiment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.imaging.dataset.TrainingSample;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.segmentation.algorithm.SegmentationData;
import org.asyndgan.segmentation.algorithm.SegmentationTraining;
import org.junit.jupiter.api.Test;

class FederatedTrainingTest {

    private static final RunSettings RUN = RunSettings.DEFAULT.with(Map.of(
            "image.size",
            16,
            "image.symmetry",
            "NONE",
            "segmentation.augmentation",
            "none",
            "segmentation.steps",
            12,
            "segmentation.batchSize",
            1,
            "segmentation.width",
            4,
            "segmentation.depth",
            1));

    @Test
    void dividesTheStepsAndAveragesBySampleCountAfterTenPerSiteAndAfterTheLast() {
        var sites = Map.of("a", List.of(sample(3)), "b", Collections.nCopies(3, sample(5)));
        try (var federation = new FederatedTraining(
                        RUN.with("segmentation.steps", 24), new SegmentationData(sites, Map.of(), Map.of()));
                var a = new SegmentationTraining(RUN, List.of());
                var b = new SegmentationTraining(RUN, List.of())) {
            a.learnFrom(sites.get("a"));
            b.learnFrom(sites.get("b"));

            for (int steps : new int[] {10, 2}) {
                for (int i = 0; i < steps; i++) {
                    assertThat(federation.step()).isCloseTo(a.step(), within(1e-5));
                    assertThat(federation.step()).isCloseTo(b.step(), within(1e-5));
                }
                float[] mean = a.parameters().values();
                float[] ofB = b.parameters().values();
                for (int i = 0; i < mean.length; i++) {
                    mean[i] = 0.25f * mean[i] + 0.75f * ofB[i];
                }
                assertThat(federation.global().parameters().values()).containsExactly(mean, within(1e-7f));
                a.parameters().assign(mean);
                b.parameters().assign(mean);
            }
            assertThat(federation.global().isFinished()).isTrue();
        }
    }

    @Test
    void withOneSiteIsOrdinaryTrainingWithModelSelection() {
        RunSettings run = RUN.with(Map.of("segmentation.steps", 60, "segmentation.augmentation", "strong"));
        List<TrainingSample> samples = List.of(sample(3), sample(5));
        try (var federation = new FederatedTraining(
                        run, new SegmentationData(Map.of("a", samples), Map.of("a", samples), Map.of()));
                var alone = new SegmentationTraining(run, samples)) {
            alone.learnFrom(samples);

            while (!alone.isFinished()) {
                assertThat(federation.step()).isEqualTo(alone.step());
            }

            assertThat(federation.global().validationDice()).isPresent().isEqualTo(alone.validationDice());
            assertThat(federation.global().parameters().checksum())
                    .isEqualTo(alone.parameters().checksum());
        }
    }

    private static TrainingSample sample(int period) {
        LabelMap mask = LabelMap.generate(16, 16, 2, p -> p % period == 0 ? 1 : 0);
        return new TrainingSample(FloatTensor.generate(mask::at, 1, 16, 16), mask);
    }
}
