package org.asyndgan.generator.algorithm.image;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.stream.IntStream;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.imaging.image.LabelMap;
import org.junit.jupiter.api.Test;

class ClassMeansTest {

    private static final int SIDE = 16;
    /** Class 1 is columns 6 to 9, and class 2 is absent. */
    private static final LabelMap MASK = LabelMap.generate(SIDE, SIDE, 3, p -> p % SIDE >= 6 && p % SIDE < 10 ? 1 : 0);

    private static final FloatTensor DRAFT = FloatTensor.zeros(2, SIDE, SIDE);

    @Test
    void removesTheShiftOfEachClassInEachChannel() {
        FloatTensor refined = FloatTensor.generate(i -> i < MASK.size() ? 0.3 * MASK.at(i) : -0.1, DRAFT.shape());

        FloatTensor restored = new ClassMeans(MASK).restored(refined, DRAFT);

        for (int k = 0; k < 2; k++) {
            assertThat(mean(restored, 0, k)).isCloseTo(0, within(1e-5));
            assertThat(mean(restored, 1, k)).isCloseTo(0, within(1e-5));
        }
    }

    @Test
    void keepsTexture() {
        FloatTensor grain = FloatTensor.generate(i -> i / SIDE % 2 == 0 ? 0.125 : -0.125, DRAFT.shape());

        assertThat(new ClassMeans(MASK).restored(grain, DRAFT).toArray())
                .containsExactly(grain.toArray(), within(1e-6f));
    }

    private static double mean(FloatTensor image, int channel, int k) {
        return IntStream.range(0, MASK.size())
                .filter(p -> MASK.at(p) == k)
                .mapToDouble(p -> image.at(channel * MASK.size() + p))
                .average()
                .orElseThrow();
    }
}
