package org.asyndgan.segmentation.evaluation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.imaging.image.TrainingSample;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.unet.SegmentationData;
import org.asyndgan.unet.SegmentationTraining;
import org.junit.jupiter.api.Test;

class FedAvgBaselineTest {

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
    void takesAllStepsOfTheFinalModelAndAveragesByPatientsAfterEveryTen() {
        // 12 steps of the trainer and 20 at each site make 26 per site, which is rounded up to 30.
        RunSettings run = RUN.with("segmentation.rounds", 1);
        var sites = Map.of("a", Collections.nCopies(9, sample(3)), "b", List.of(sample(5)));
        try (var global = new SegmentationTraining(run, List.of());
                var a = new SegmentationTraining(run.with("segmentation.steps", 30), List.of());
                var b = new SegmentationTraining(run.with("segmentation.steps", 30), List.of())) {
            a.learnFrom(sites.get("a"));
            b.learnFrom(sites.get("b"));
            while (!a.isFinished()) {
                a.step();
                b.step();
                if (a.steps() % 10 == 0) {
                    float[] mean =
                            a.weights().times(0.25).plus(0.75, b.weights()).toArray();
                    a.parameters().assign(mean);
                    b.parameters().assign(mean);
                }
            }

            new FedAvgBaseline(run, new SegmentationData(sites, Map.of(), Optional.empty()), Map.of("a", 1, "b", 3))
                    .train(global, step -> {});

            assertThat(global.isFinished()).isTrue();
            assertThat(global.weights().toArray()).containsExactly(a.weights().toArray(), within(1e-5f));
        }
    }

    private static TrainingSample sample(int period) {
        LabelMap mask = LabelMap.generate(16, 16, 2, p -> p % period == 0 ? 1 : 0);
        return new TrainingSample(FloatTensor.generate(mask::at, 1, 16, 16), mask);
    }
}
