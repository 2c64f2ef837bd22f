package org.asyndgan.unet;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.base.Seed;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.imaging.image.TrainingSample;
import org.asyndgan.imaging.image.Unlabelled;
import org.asyndgan.protocol.RoundNetwork;
import org.asyndgan.protocol.RunSettings;
import org.junit.jupiter.api.Test;

class FineTuningTest {

    private static final RunSettings RUN = RunSettings.DEFAULT
            .with(Map.of(
                    "image.size",
                    16,
                    "segmentation.steps",
                    600,
                    "segmentation.rounds",
                    1,
                    "segmentation.batchSize",
                    2,
                    "segmentation.width",
                    4,
                    "segmentation.depth",
                    1))
            .with("image.labels", List.of(0, 1, 2));

    @Test
    void aRunFileCannotLowerASitesStepsBatchSizeOrAugmentation() {
        RunSettings hostile = RUN.with(Map.of(
                "segmentation.steps",
                1,
                "segmentation.batchSize",
                1,
                "segmentation.augmentation",
                "noise=0.001@0.001",
                "seed",
                5));
        RunSettings minimum = RUN.with(Map.of("segmentation.batchSize", 4, "seed", 77));
        List<TrainingSample> samples = samples(0, /* labelsAll= */ true);
        try (FineTuning site = FineTuning.atSite(hostile, samples, 77);
                var expected = new FineTuning(minimum, new RoundSchedule(1, 20), samples)) {
            site.begin(1, SegmentationTraining.initialWeights(RUN));
            expected.begin(1, SegmentationTraining.initialWeights(RUN));

            assertThat(site.finishRound()).isEqualTo(expected.finishRound());
        }
    }

    @Test
    void anHonestUpdateIsReachableAndUnrelatedWeightsAreNot() {
        RunSettings run = RUN.with(Map.of("segmentation.steps", 200, "segmentation.rounds", 5));
        FloatTensor unrelated = SegmentationTraining.initialWeights(run.with("seed", 2));
        FloatTensor weights = SegmentationTraining.initialWeights(run);
        // One image without augmentation moves the weights the furthest.
        try (var site = new FineTuning(
                run.with("segmentation.augmentation", "none"),
                RoundSchedule.of(run),
                samples(0, /* labelsAll= */ true).subList(0, 1))) {
            for (int round = 1; round <= 5; round++) {
                var sent = new RoundNetwork(round, 0, false, 0, weights);
                site.begin(round, weights);
                weights = site.finishRound();

                assertThat(FederatedAverage.isReachable(weights, sent, run)).isTrue();
                assertThat(FederatedAverage.isReachable(unrelated, sent, run)).isFalse();
            }
        }
    }

    @Test
    void aClassThatTheSiteDoesNotLabelIsNotForgotten() {
        List<TrainingSample> test = samples(2, /* labelsAll= */ true);
        try (var start = FineTuning.atSite(RUN, samples(0, /* labelsAll= */ true), 1);
                var site = FineTuning.atSite(RUN, samples(1, /* labelsAll= */ false), 2);
                var control = FineTuning.atSite(RUN, samples(1, /* labelsAll= */ false), 2)) {
            start.begin(1, SegmentationTraining.initialWeights(RUN));
            FloatTensor weights = start.finishRound();

            site.begin(1, weights);
            site.rehearse(weights);
            site.finishRound();
            control.begin(1, weights);
            control.finishRound();

            assertThat(site.training().diceOf(test))
                    .isGreaterThan(0.9)
                    .isGreaterThan(control.training().diceOf(test) + 0.02);
        }
    }

    /** A bright square of class 1, and a dark one of class 2. */
    private static List<TrainingSample> samples(long seed, boolean labelsAll) {
        var random = new SplittableRandom(seed);
        List<TrainingSample> samples = new ArrayList<>();
        for (int i = 0; i < 12; i++) {
            int[] places = new Seed(random.nextLong()).permutation(9);
            LabelMap mask = LabelMap.generate(16, 16, 3, p -> {
                int place = p / 16 / 6 * 3 + p % 16 / 6;
                return place == places[0] ? 1 : place == places[1] ? 2 : 0;
            });
            double[] levels = {0, 0.8, -0.6};
            FloatTensor image = FloatTensor.generate(p -> levels[mask.at(p)] + random.nextDouble(0.1), 1, 16, 16);
            samples.add(
                    labelsAll
                            ? new TrainingSample(image, mask)
                            : new TrainingSample(image, mask.mapped(k -> k % 2), new Unlabelled(Map.of(2, 0), null)));
        }
        return samples;
    }
}
