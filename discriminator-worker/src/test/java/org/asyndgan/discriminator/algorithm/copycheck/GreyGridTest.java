package org.asyndgan.discriminator.algorithm.copycheck;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.SplittableRandom;
import org.asyndgan.base.FloatTensor;
import org.junit.jupiter.api.Test;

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
}
