package org.asyndgan.imaging.metric;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.List;
import java.util.SplittableRandom;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;
import org.asyndgan.base.FloatTensor;
import org.junit.jupiter.api.Test;

class GridPatternTest {

    private static final int SIDE = 32;

    @Test
    void isOneForAChequerboardAlone() {
        assertThat(GridPattern.of(List.of(image(GridPatternTest::chequered)))).isCloseTo(1, within(1e-6));
    }

    @Test
    void isOneForLinesEveryFourPixels() {
        assertThat(GridPattern.of(List.of(image(p -> p % 4 == 0 ? 1 : 0)))).isCloseTo(1, within(1e-6));
    }

    @Test
    void isTheShareOfTheGridBesideOtherDetail() {
        // Noise of variance 1 and a chequerboard of ±1: the grid has half of the variance, but for the 1/16 of the
        // noise
        // that the means of 4 x 4 pixels take along. √(1 / (1 + 15/16)) = 0.718.
        assertThat(GridPattern.of(noisyImages(1))).isCloseTo(0.718, within(0.02));
    }

    @Test
    void isNearZeroForNoise() {
        // 100 images of 7 x 7 cells: 1 / √4900 = 0.014.
        assertThat(GridPattern.of(noisyImages(0))).isLessThan(0.03);
    }

    @Test
    void isZeroWithoutDetail() {
        assertThat(GridPattern.of(List.of(image(p -> 0.5)))).isZero();
    }

    private static List<FloatTensor> noisyImages(double grid) {
        SplittableRandom random = new SplittableRandom(1);
        return IntStream.range(0, 100)
                .mapToObj(i -> image(p -> random.nextGaussian() + grid * chequered(p)))
                .toList();
    }

    private static double chequered(int p) {
        return (p / SIDE + p % SIDE) % 2 == 0 ? 1 : -1;
    }

    private static FloatTensor image(IntToDoubleFunction value) {
        float[] pixels = new float[SIDE * SIDE];
        for (int p = 0; p < pixels.length; p++) {
            pixels[p] = (float) value.applyAsDouble(p);
        }
        return FloatTensor.of(pixels, 1, SIDE, SIDE);
    }
}
