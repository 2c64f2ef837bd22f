package org.asyndgan.lab.experiment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.imaging.image.TrainingSample;
import org.asyndgan.imaging.intensity.ClassIntensities;
import org.asyndgan.imaging.prepared.SiteDataset;
import org.asyndgan.imaging.scan.IntensityCurve;
import org.asyndgan.protocol.RunSettings;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Drawn PET of a body with an SUV of 0.8, a liver of about 2.5, and a lesion of about 12, far above the channel's range. */
@Tag("long")
@Tag("quality")
class HotLesionsTest {

    private static final int SIDE = 32;
    private static final RunSettings RUN = RunSettings.DEFAULT
            .with(Map.of("image.size", SIDE, "image.channels", List.of("PET:0..5"), "image.labels", List.of(0, 1, 2)))
            .with(Map.of("steps", 260, "draft.steps", 250, "draft.siteSteps", 300))
            .with(Map.of("generator.width", 4, "discriminator.width", 4))
            .with(Map.of("generator.samples", 160, "generator.realMasks", true));

    /** The medians are about a quarter of a spread too high, and another processor acts like another seed. Sites object at a half. */
    @Test
    void eachClassKeepsItsMedian() {
        List<TrainingSample> real =
                IntStream.range(0, 80).mapToObj(HotLesionsTest::patient).toList();

        try (var training = new InProcessTraining(RUN, List.of(SiteDataset.of("mercy", RUN.dataset(), real)))) {
            var synthetic =
                    ClassIntensities.ofSamples(training.finish(), RUN.dataset()).summaries();

            var expected = ClassIntensities.ofSamples(real, RUN.dataset()).summaries();
            System.out.println("Real PET: " + expected + "\nSynthetic PET: " + synthetic);
            assertThat(expected)
                    .hasSize(2)
                    .allSatisfy((key, own) -> assertThat(synthetic.get(key).median())
                            .isCloseTo(own.median(), within(0.4 * own.spread())));
        }
    }

    private static TrainingSample patient(int seed) {
        var random = new SplittableRandom(seed);
        double[] suv = {0.8, 2.5 * Math.exp(0.2 * random.nextGaussian()), 12 * Math.exp(0.4 * random.nextGaussian())};
        IntToDoubleFunction body = disc(15.5, 15.5, random.nextDouble(13, 15));
        IntToDoubleFunction liver = disc(random.nextDouble(13, 17), 10, random.nextDouble(5, 6.5));
        IntToDoubleFunction lesion =
                disc(random.nextDouble(10, 21), random.nextDouble(20, 23), random.nextDouble(2.5, 4));
        IntensityCurve curve = RUN.image().mapping().of(RUN.image().modalities().getFirst());
        FloatTensor image = FloatTensor.generate(
                p -> curve.normalized((1 + 0.1 * random.nextGaussian())
                        * (suv[0] * body.applyAsDouble(p)
                                + (suv[1] - suv[0]) * liver.applyAsDouble(p)
                                + (suv[2] - suv[0]) * lesion.applyAsDouble(p))),
                1,
                SIDE,
                SIDE);
        return new TrainingSample(
                image,
                LabelMap.generate(
                        SIDE, SIDE, 3, p -> lesion.applyAsDouble(p) > 0.5 ? 2 : liver.applyAsDouble(p) > 0.5 ? 1 : 0));
    }

    /** Falls from 1 to 0 across its outline, as a scanner's blur makes it. */
    private static IntToDoubleFunction disc(double top, double left, double radius) {
        return p -> (1 + Math.tanh(radius - Math.hypot(Math.floorDiv(p, SIDE) - top, p % SIDE - left))) / 2;
    }
}
