package org.asyndgan.discriminator.algorithm.copycheck;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.SplittableRandom;
import org.asyndgan.base.FloatTensor;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class GreyGridTest {

    @Test
    void halvedProductsEqualShiftingThenHalvingThenMultiplying() {
        var random = new SplittableRandom(1);
        GreyGrid grid = GreyGrid.of(FloatTensor.generate(i -> random.nextInt(9), 1, 64, 64), 0, 1);
        float[] pattern =
                FloatTensor.generate(i -> random.nextInt(-4, 5), 32, 32).toArray();
        float[] expected = new float[9];
        for (int shift = 0; shift < 9; shift++) {
            float[] halved = GreyGrid.halved(grid.shifted(shift / 3 - 1, shift % 3 - 1), 64);
            for (int p = 0; p < halved.length; p++) {
                expected[shift] += 4 * pattern[p] * halved[p];
            }
        }

        assertThat(grid.halvedProducts(pattern)).containsExactly(expected);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void blurringAveragesASquareAndRepeatsTheEdges(int radius) {
        int side = 16;
        var random = new SplittableRandom(1);
        float[] pixels =
                FloatTensor.generate(i -> random.nextInt(9), side, side).toArray();
        float[] expected = new float[pixels.length];
        int window = 2 * radius + 1;
        for (int p = 0; p < pixels.length; p++) {
            for (int i = 0; i < window * window; i++) {
                int y = Math.max(0, Math.min(side - 1, p / side + i / window - radius));
                int x = Math.max(0, Math.min(side - 1, p % side + i % window - radius));
                expected[p] += pixels[y * side + x] / (window * window);
            }
        }

        assertThat(GreyGrid.blurred(pixels, side, radius)).containsExactly(expected, within(1e-4f));
    }
}
