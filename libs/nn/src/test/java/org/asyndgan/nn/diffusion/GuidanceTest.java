package org.asyndgan.nn.diffusion;

import static org.assertj.core.api.Assertions.assertThat;

import org.asyndgan.base.FloatTensor;
import org.junit.jupiter.api.Test;

class GuidanceTest {

    @Test
    void movesAwayFromThePretrainedAnswerWithinTheRangeOfAnImage() {
        FloatTensor denoised = FloatTensor.of(new float[] {0.25f, 0.75f, -1, Float.NaN}, 4);
        FloatTensor pretrained = FloatTensor.of(new float[] {0.125f, 0, -3, 0}, 4);

        // 0.125 + 2 · 0.125; 0 + 2 · 0.75, clipped; both are black; the site knows nothing.
        assertThat(new Guidance(2).apply(denoised, () -> pretrained).toArray())
                .containsExactly(0.375f, 1, -1, Float.NaN);
    }

    @Test
    void leavesAnswersAtHighNoiseAsTheyAre() {
        FloatTensor denoised = FloatTensor.of(new float[] {0.25f, 0.25f, 2}, 3, 1, 1, 1);
        float[] sigmas = {0.4f, 0.6f, 6};

        assertThat(new Guidance(2, GuidanceScope.LOW_NOISE)
                        .apply(denoised, sigmas, () -> FloatTensor.zeros(3, 1, 1, 1))
                        .toArray())
                .containsExactly(0.5f, 0.25f, 1);
    }
}
