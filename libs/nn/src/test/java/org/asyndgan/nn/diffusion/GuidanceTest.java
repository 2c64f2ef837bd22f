package org.asyndgan.nn.diffusion;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import org.asyndgan.base.FloatTensor;
import org.asyndgan.base.method.GuidanceScope;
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
    void sparesTheLabelsAndTheirSurroundingsOnlyAtHighNoise() {
        FloatTensor denoised = FloatTensor.generate(_ -> 0.25, 2, 1, 1, 9);
        FloatTensor labels = FloatTensor.generate(i -> i % 18 == 9 ? 1 : 0, 2, 2, 1, 9);

        FloatTensor guided = new Guidance(2, GuidanceScope.SPARING_LABELS)
                .apply(denoised, new float[] {6, 0.4f}, labels, () -> FloatTensor.zeros(2, 1, 1, 9));

        // The second class has the first pixel.
        assertThat(guided.row(0).toArray())
                .containsExactly(new float[] {.25f, .25f, .3f, .35f, .4f, .45f, .5f, .5f, .5f}, within(1e-6f));
        assertThat(guided.row(1).toArray()).containsOnly(0.5f);
    }
}
