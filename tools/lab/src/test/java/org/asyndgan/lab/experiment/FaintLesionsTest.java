package org.asyndgan.lab.experiment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.imaging.image.TrainingSample;
import org.asyndgan.imaging.prepared.SiteDataset;
import org.asyndgan.protocol.RunSettings;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Heads on a black background, each with a faint lesion that fades out across its outline. */
@Tag("long")
@Tag("quality")
class FaintLesionsTest {

    private static final int SIDE = 32;

    @Test
    void theSyntheticLesionsAreVisibleAndHaveNoRim() {
        RunSettings run = RunSettings.DEFAULT
                .with(Map.of(
                        "image.size",
                        SIDE,
                        "steps",
                        102,
                        "draft.steps",
                        100,
                        "draft.siteSteps",
                        150,
                        "draft.unchecked",
                        true))
                .with(Map.of(
                        "generator.width",
                        4,
                        "generator.samples",
                        80,
                        "generator.realMasks",
                        true,
                        "discriminator.width",
                        4));
        List<TrainingSample> real =
                IntStream.range(0, 80).mapToObj(FaintLesionsTest::patient).toList();

        try (var training = new InProcessTraining(run, List.of(SiteDataset.of("mercy", run.dataset(), real)))) {
            List<TrainingSample> synthetic = training.finish();

            assertThat(contrast(synthetic, 3)).isGreaterThan(contrast(real, 3) / 2);
            // Denoisers that paint each class's mean into the image, as those of 0.5.0 did, leave a rim of 0.58.
            assertThat(rim(synthetic)).isCloseTo(rim(real), within(0.05));
        }
    }

    /** By how much the step at the outline exceeds the slope on both sides of it. */
    private static double rim(List<TrainingSample> samples) {
        return contrast(samples, 1) - (contrast(samples, 2) - contrast(samples, 1)) / 2;
    }

    /** The mean difference between the pixels at this distance inside and outside the outlines, along the rows. */
    private static double contrast(List<TrainingSample> samples, int distance) {
        var differences = new DoubleSummaryStatistics();
        for (TrainingSample sample : samples) {
            for (int p = SIDE; p < SIDE * (SIDE - 1); p++) {
                int entering = sample.labels().at(p + 1) - sample.labels().at(p);
                if (entering != 0) {
                    differences.accept(entering
                            * (sample.image().at(p + distance) - sample.image().at(p + 1 - distance)));
                }
            }
        }
        return differences.getAverage();
    }

    private static TrainingSample patient(int seed) {
        var random = new SplittableRandom(seed);
        double head = random.nextDouble(13, 15);
        double radius = random.nextDouble(3, 5);
        double[] centre = random.doubles(2, 12.5, 18.5).toArray();
        IntToDoubleFunction depth = p -> radius - distance(p, centre[0], centre[1]);
        FloatTensor image = FloatTensor.generate(
                p -> distance(p, 15.5, 15.5) > head
                        ? -1
                        : 0.3 + 0.12 * Math.tanh(depth.applyAsDouble(p) / 3) + 0.08 * random.nextGaussian(),
                1,
                SIDE,
                SIDE);
        return new TrainingSample(image, LabelMap.generate(SIDE, SIDE, 2, p -> depth.applyAsDouble(p) > 0 ? 1 : 0));
    }

    private static double distance(int p, double top, double left) {
        int row = p / SIDE;
        return Math.hypot(row - top, p % SIDE - left);
    }
}
