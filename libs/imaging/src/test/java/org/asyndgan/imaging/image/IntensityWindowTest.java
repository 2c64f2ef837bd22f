package org.asyndgan.imaging.image;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.Random;
import java.util.stream.IntStream;
import org.asyndgan.base.FloatTensor;
import org.junit.jupiter.api.Test;

class IntensityWindowTest {

    @Test
    void mapsTheWholeDepthLinearly() {
        assertThat(apply(new IntensityWindow(0, 255), image(8, 0, 51, 255)).toArray())
                .containsExactly(new float[] {-1, -0.6f, 1}, within(1e-6f));
        assertThat(apply(new IntensityWindow(0, 65_535), image(16, 0, 13_107, 65_535))
                        .toArray())
                .containsExactly(new float[] {-1, -0.6f, 1}, within(1e-6f));
    }

    @Test
    void stretchesBetweenThePercentilesAndClips() {
        // 1,000 samples: 4 of 0, 495 of 10, 496 of 30, 5 of 250. The 0.5th percentile is the 5th in order,
        // 10; the 99.5th the 995th, 30.
        char[] samples = new char[1000];
        for (int i = 0; i < 1000; i++) {
            samples[i] = (char) (i < 4 ? 0 : i < 499 ? 10 : i < 995 ? 30 : 250);
        }
        FloatTensor image = stretched(RawImage.grey(10, 100, 8, p -> samples[p]));

        assertThat(image.at(0)).isEqualTo(-1);
        assertThat(image.at(4)).isEqualTo(-1);
        assertThat(image.at(499)).isEqualTo(1);
        assertThat(image.at(999)).isEqualTo(1);
    }

    @Test
    void takesTheExtremesIfThePercentilesCoincide() {
        char[] samples = new char[1000];
        samples[0] = 100;
        samples[1] = 200;

        FloatTensor image = stretched(RawImage.grey(10, 100, 8, p -> samples[p]));

        assertThat(image.at(0)).isEqualTo(0);
        assertThat(image.at(1)).isEqualTo(1);
        assertThat(image.at(2)).isEqualTo(-1);
    }

    @Test
    void makesAnImageOfOneValueBlack() {
        assertThat(stretched(image(8, 7, 7, 7)).toArray()).containsExactly(-1, -1, -1);
    }

    private static RawImage image(int bits, int... samples) {
        char[] values = new char[samples.length];
        for (int i = 0; i < values.length; i++) {
            values[i] = (char) samples[i];
        }
        return RawImage.grey(1, samples.length, bits, p -> values[p]);
    }

    @Test
    void doesNotStretchAnEmptyNoisyPicture() {
        FloatTensor empty = stretched(noisy(0));
        FloatTensor withCells = stretched(noisy(100));

        for (int p = 0; p < empty.size(); p++) {
            assertThat(empty.at(p)).isLessThan(-0.1f);
        }
        assertThat(withCells.at(0)).isGreaterThan(0.7f);
    }

    /** A dark background with Gaussian noise, whose first tenth is brighter by {@code signal}. */
    private static RawImage noisy(int signal) {
        Random random = new Random(1);
        return image(
                8,
                IntStream.range(0, 4000)
                        .map(p -> (int) Math.round(12 + 2 * random.nextGaussian()) + (p < 400 ? signal : 0))
                        .toArray());
    }

    private static FloatTensor stretched(RawImage image) {
        return apply(IntensityWindow.of(image), image);
    }

    private static FloatTensor apply(IntensityWindow window, RawImage image) {
        float[] values = new float[image.size()];
        for (int p = 0; p < values.length; p++) {
            values[p] = window.of(image.at(p));
        }
        return FloatTensor.adopt(values, values.length);
    }
}
