package org.asyndgan.lab.experiment;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.imaging.image.ClassLayout;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.nn.diffusion.BodyMeans;
import org.asyndgan.nn.diffusion.Denoiser;
import org.asyndgan.nn.diffusion.DenoisingNetwork;
import org.asyndgan.nn.diffusion.Diffusion;
import org.asyndgan.nn.diffusion.NoisyBatch;
import org.asyndgan.nn.diffusion.PretrainedWeights;
import org.asyndgan.nn.graph.Graph;
import org.asyndgan.nn.graph.Value;
import org.asyndgan.nn.network.Architecture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Both U-Nets take bright pixels for the label, so a hard case has less contrast between the label and the rest. */
class GradientSteeringTest {

    private static final int SIDE = 32;
    private static final LabelMap MASK =
            LabelMap.generate(SIDE, SIDE, 2, p -> p / SIDE % 16 < 8 && p % SIDE < 16 ? 1 : 0);

    private final DenoisingNetwork draft = PretrainedWeights.builtIn().open(new Denoiser(1, 1, 1));
    private final DraftUNet uNet = new DraftUNet(new Threshold().open(1));

    @AfterEach
    void close() {
        draft.close();
        uNet.close();
    }

    @Test
    void theCentresUNetMakesACaseHarderAndTheSitesMakesItEasier() {
        double plain = contrast(draft.denoise(batch(1)));

        assertThat(contrast(steered(0, batch(1)))).isLessThan(plain - 0.005);
        assertThat(contrast(steered(2, batch(1)))).isGreaterThan(plain + 0.005);
    }

    @Test
    void aStrengthOfZeroChangesNothing() {
        var settings = SteeringSettings.of(Map.of("strength", 0.0, "site", 2.0));
        var steering = new GradientSteering(settings, new ClassLayout(2, false), uNet, uNet, new SplittableRandom(1));

        assertThat(steering.denoise(draft, batch(1))).isEqualTo(draft.denoise(batch(1)));
    }

    @Test
    void lowNoiseIsNotSteered() {
        assertThat(steered(0, batch(0.25f))).isEqualTo(draft.denoise(batch(0.25f)));
    }

    @Test
    void settingsWithoutTheStageAreRefused() {
        assertThat(Lab.run(1, "quality", "--steer=share=0.5", "--stages=REFINER"))
                .contains("add --stages STEERED");
    }

    private FloatTensor steered(double siteWeight, NoisyBatch batch) {
        var settings = SteeringSettings.of(Map.of("site", siteWeight));
        return new GradientSteering(settings, new ClassLayout(2, false), uNet, uNet, new SplittableRandom(1))
                .denoise(draft, batch);
    }

    private static NoisyBatch batch(float sigma) {
        var means = new BodyMeans(FloatTensor.zeros(2, 1), false, false);
        FloatTensor noise = Diffusion.noise(new SplittableRandom(2), 1, 1, SIDE, SIDE);
        return NoisyBatch.ofMeans(
                        FloatTensor.stack(List.of(MASK.oneHot())),
                        FloatTensor.zeros(1, 3, SIDE, SIDE),
                        new int[1],
                        means)
                .with(noise.times(sigma), new float[] {sigma});
    }

    private static double contrast(FloatTensor image) {
        int[] counts = MASK.histogram();
        return IntStream.range(0, MASK.size())
                .mapToDouble(p -> MASK.at(p) == 1 ? image.at(p) / counts[1] : -image.at(p) / counts[0])
                .sum();
    }

    private record Threshold() implements Architecture {

        @Override
        public String name() {
            return "threshold";
        }

        @Override
        public void forward(Graph graph) {
            Value image = graph.input("image", 1);
            graph.output("logits", image.times(-1).concat(image));
        }
    }
}
