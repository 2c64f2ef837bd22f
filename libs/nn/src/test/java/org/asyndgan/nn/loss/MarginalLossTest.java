package org.asyndgan.nn.loss;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.List;
import java.util.Map;
import org.asyndgan.base.FloatTensor;
import org.junit.jupiter.api.Test;

class MarginalLossTest {

    private static final FloatTensor LOGITS = FloatTensor.generate(i -> (float) Math.sin(3 * i), 2, 4, 1, 3);
    private static final int[] CLASSES = {0, 1, DiceCeLoss.IGNORED, 3, 2, 0};
    private static final List<Map<Integer, Integer>> HOSTS = List.of(Map.of(2, 0, 3, 0), Map.of(1, 2));

    @Test
    void theGradientMatchesCentralDifferences() {
        FloatTensor gradient = MarginalLoss.evaluate(LOGITS, CLASSES, HOSTS).gradient();

        for (int i = 0; i < LOGITS.size(); i++) {
            assertThat((double) gradient.at(i))
                    .isCloseTo((shifted(i, 0.01f) - shifted(i, -0.01f)) / 0.02, within(1e-4));
        }
    }

    @Test
    void anIgnoredPixelChangesNothing() {
        assertThat(shifted(2, 5)).isEqualTo(shifted(2, 0));
    }

    @Test
    void findingAnUnlabelledClassInItsHostCostsNothing() {
        FloatTensor logits = FloatTensor.adopt(new float[] {0, 0, 30}, 1, 3, 1, 1);

        assertThat(MarginalLoss.evaluate(logits, new int[] {0}, List.of(Map.of(2, 0)))
                        .value())
                .isCloseTo(0, within(1e-6));
        // Cross-entropy 30, and a Dice of 1 / 2 for one of the two classes.
        assertThat(MarginalLoss.evaluate(logits, new int[] {0}, List.of(Map.of(2, 1)))
                        .value())
                .isCloseTo(30.25, within(1e-4));
    }

    private static double shifted(int position, float change) {
        return MarginalLoss.evaluate(
                        FloatTensor.generate(i -> LOGITS.at(i) + (i == position ? change : 0), LOGITS.shape()),
                        CLASSES,
                        HOSTS)
                .value();
    }
}
