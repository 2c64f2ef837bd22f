package org.asyndgan.nn.diffusion;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.Arrays;
import java.util.SplittableRandom;
import org.asyndgan.base.FloatTensor;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PretrainedWeightsTest {

    private static final int SIDE = 32;
    private static final int PLANE = SIDE * SIDE;
    private static final float[] SIGMA = {0.3f};

    private final PretrainedWeights weights = PretrainedWeights.builtIn();

    @Test
    void fitIntoFiveMegabytes() {
        assertThat(weights.toBytes().length).isLessThanOrEqualTo(5_000_000);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 5, 6, 7, 8})
    void denoiseBetterThanRandomOnesWithThisManyChannels(int channels) {
        var architecture = new Denoiser(channels, 1, 1);
        NoisyBatch batch = noisyDisc(channels, 1, 1, 0);
        try (DenoisingNetwork pretrained = weights.open(architecture);
                var random = new DenoisingNetwork(architecture, 1)) {
            double error = pretrained.denoise(batch).plus(-1, disc(channels)).norm();

            // Few drawn images have more than four channels.
            double share = channels <= 4 ? 0.5 : 0.75;
            assertThat(error)
                    .isLessThan(share
                            * random.denoise(batch).plus(-1, disc(channels)).norm());
        }
    }

    @Test
    void giveTheSameImageWhateverOtherLabelsAndStylesTheRunHas() {
        // Labels 2, 6 and 10 all start from the weights of the second of the four pre-trained labels.
        FloatTensor expected = denoised(2, 2, 1);

        assertThat(denoised(4, 2, 1).plus(-1, expected).norm()).isLessThan(1e-3);
        assertThat(denoised(11, 6, 1).plus(-1, expected).norm()).isLessThan(1e-3);
        assertThat(denoised(11, 10, 64).plus(-1, expected).norm()).isLessThan(1e-3);
        assertThat(denoised(11, 3, 1).plus(-1, expected).norm()).isGreaterThan(1e-2);
    }

    @Test
    void refuseAFileOfAnotherLength() {
        byte[] truncated = Arrays.copyOf(weights.toBytes(), 4000);

        assertThatIllegalArgumentException()
                .isThrownBy(() -> PretrainedWeights.fromBytes(truncated))
                .withMessageContaining("1000 were given");
    }

    private FloatTensor denoised(int labels, int labelOfDisc, int styles) {
        try (DenoisingNetwork network = weights.open(new Denoiser(3, labels, styles))) {
            return network.denoise(noisyDisc(3, labels, labelOfDisc, styles - 1));
        }
    }

    private static NoisyBatch noisyDisc(int channels, int labels, int labelOfDisc, int style) {
        FloatTensor mask = FloatTensor.generate(
                i -> i / PLANE == (isInDisc(i % PLANE) ? labelOfDisc : 0) ? 1 : 0, 1, labels + 1, SIDE, SIDE);
        var means = new BodyMeans(FloatTensor.zeros(BodyMeans.REGIONS, channels), false, false);
        FloatTensor noise = Diffusion.noise(new SplittableRandom(1), 1, channels, SIDE, SIDE);
        return NoisyBatch.ofMeans(mask, FloatTensor.zeros(1, 3, SIDE, SIDE), new int[] {style}, means)
                .with(Diffusion.addNoise(disc(channels), SIGMA, noise), SIGMA);
    }

    /** The disc is bright in every second channel, and dark in the others. */
    private static FloatTensor disc(int channels) {
        return FloatTensor.generate(
                i -> (isInDisc(i % PLANE) ? 0.7 : -0.3) * (i / PLANE % 2 == 0 ? 1 : -1), 1, channels, SIDE, SIDE);
    }

    private static boolean isInDisc(int pixel) {
        return Math.hypot(Math.floorDiv(pixel, SIDE) - 15, pixel % SIDE - 17) < 9;
    }
}
