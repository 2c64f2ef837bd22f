package org.asyndgan.segmentation.algorithm.dice;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import org.junit.jupiter.api.Test;

class ObjectMetricsTest {

    @Test
    void isOneForEqualMasksAndUndefinedWithoutObjects() {
        boolean[] mask = Masks.mask("11..1");

        assertThat(ObjectMetrics.of(mask, mask, 1, 5)).isEqualTo(new ObjectMetrics(1, 1));
        assertThat(ObjectMetrics.of(new boolean[5], new boolean[5], 1, 5))
                .isEqualTo(new ObjectMetrics(Double.NaN, Double.NaN));
    }

    @Test
    void countsUnmatchedObjectsOnBothSides() {
        // Truth: A of 4 pixels, B of 2. Prediction: P covers 3 of A and 1 beyond, Q of 2 covers nothing.
        boolean[] truth = Masks.mask("1111...11....");
        boolean[] found = Masks.mask(".1111......11");

        ObjectMetrics agreement = ObjectMetrics.of(truth, found, 1, 13);

        // Dice(A, P) = 2 · 3 / (4 + 4) = 0.75. Truth side 4/6 · 0.75 = 0.5, prediction side alike.
        assertThat(agreement.objectDice()).isCloseTo(0.5, within(1e-12));
        // Intersection 3; union |A ∪ P| = 5, plus B alone 2, plus Q unused 2.
        assertThat(agreement.aggregatedJaccard()).isCloseTo(3.0 / 9, within(1e-12));
    }

    @Test
    void isZeroIfNothingWasFound() {
        assertThat(ObjectMetrics.of(Masks.mask("11.."), new boolean[4], 1, 4)).isEqualTo(new ObjectMetrics(0, 0));
    }
}
