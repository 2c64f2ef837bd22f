package org.asyndgan.twin.architecture;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.function.ToDoubleFunction;
import org.asyndgan.twin.base.DoubleTensor;
import org.asyndgan.twin.kernel.CounterRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Every loss against central differences, in the engine's double-precision twin. */
class LossGradientTest {

    private static final double STEP = 1e-6;

    @ParameterizedTest
    @EnumSource(AdversarialLoss.class)
    void ofADiscriminator(AdversarialLoss loss) {
        DoubleTensor logits = logits(2, 1, 3, 4);

        compare(logits, loss.gradient(logits, true), z -> loss.value(z, true));
        compare(logits, loss.gradient(logits, false), z -> loss.value(z, false));
    }

    @ParameterizedTest
    @EnumSource(AdversarialLoss.class)
    void ofAGenerator(AdversarialLoss loss) {
        DoubleTensor logits = logits(2, 1, 3, 4);

        compare(logits, loss.generatorGradient(logits), loss::generatorValue);
    }

    @Test
    void ofASegmentation() {
        DoubleTensor logits = logits(2, 3, 2, 3);
        int[] classes = {0, 1, 2, 2, 1, 0, 1, 1, 0, 0, 0, 2};

        compare(logits, DiceCeLoss.evaluate(logits, classes).gradient(), z -> DiceCeLoss.evaluate(z, classes)
                .value());
    }

    @ParameterizedTest
    @EnumSource(value = DiscriminatorKind.class, mode = EnumSource.Mode.EXCLUDE, names = "PATCH")
    void ofADiscriminatorThatSegments(DiscriminatorKind kind) {
        var loss = new OasisLoss(kind, new long[] {6, 3, 1}, AdversarialLoss.LEAST_SQUARES);
        DoubleTensor logits = logits(2, kind.classMaps(3) + 1, 2, 2);
        double[] oneHot = new double[2 * 3 * 4];
        int[] classes = {0, 1, 2, 2, 1, 0, 1, 1};
        for (int pixel = 0; pixel < classes.length; pixel++) {
            oneHot[(pixel / 4 * 3 + classes[pixel]) * 4 + pixel % 4] = 1;
        }
        DoubleTensor masks = DoubleTensor.adopt(oneHot, 2, 3, 2, 2);

        for (boolean real : new boolean[] {true, false}) {
            compare(logits, loss.ofDiscriminator(logits, masks, real).gradient(), z -> loss.ofDiscriminator(
                            z, masks, real)
                    .value());
        }
        compare(logits, loss.ofGenerator(logits, masks).gradient(), z -> loss.ofGenerator(z, masks)
                .value());
    }

    @Test
    void rareClassesWeighMoreButAtMostTwenty() {
        var loss = new OasisLoss(
                DiscriminatorKind.SEGMENTING_PATCH, new long[] {960, 39, 1, 0}, AdversarialLoss.LEAST_SQUARES);

        // 1000 / (3 · count): 0.347, and 8.547 and 333 capped at 5; the last class does not occur.
        assertThat(loss.weights()).containsExactly(new double[] {1000 / 2880.0, 5, 5, 1}, within(1e-12));
    }

    @ParameterizedTest
    @CsvSource({
        "LEAST_SQUARES, 1, 1", "LEAST_SQUARES, 0, 0", "LEAST_SQUARES, 0.5, 0.5", "LEAST_SQUARES, -2, 0",
        "HINGE, 1, 1", "HINGE, -1, 0", "HINGE, 0, 0.5", "HINGE, 3, 1",
        "CROSS_ENTROPY, 40, 1", "CROSS_ENTROPY, -40, 0", "CROSS_ENTROPY, 0, 0.5"
    })
    void patchRealnessFollowsTheTargetsOfTheLoss(AdversarialLoss loss, double logit, double expected) {
        DoubleTensor logits = DoubleTensor.of(new double[] {logit, logit}, 1, 1, 1, 2);

        assertThat(new PatchLoss(loss).realness(logits)).isCloseTo(expected, within(1e-12));
    }

    @Test
    void realnessIsTheProbabilityOfNotBeingSynthetic() {
        var ofOneClass =
                new OasisLoss(DiscriminatorKind.SEGMENTING_PATCH, new long[] {1, 1}, AdversarialLoss.LEAST_SQUARES);
        var ofEach = new OasisLoss(DiscriminatorKind.CLASSWISE_PATCH, new long[] {1, 1}, AdversarialLoss.LEAST_SQUARES);

        // Odds 1 : 1 : 2, and 1 : 1 : 2 : 4. The last logit is the patch head's, which does not count.
        assertThat(ofOneClass.realness(DoubleTensor.of(new double[] {0, 0, Math.log(2), 9}, 1, 4, 1, 1)))
                .isCloseTo(0.5, within(1e-12));
        assertThat(ofEach.realness(DoubleTensor.of(new double[] {0, 0, Math.log(2), Math.log(4), 9}, 1, 5, 1, 1)))
                .isCloseTo(0.25, within(1e-12));
    }

    /** If a class looks the same in real and synthetic images, the optimal discriminator has equal logits for both. */
    @Test
    void classByClassAsksForNoMoreThanRealImagesHave() {
        var loss = new OasisLoss(DiscriminatorKind.CLASSWISE_PATCH, new long[] {1, 3}, AdversarialLoss.LEAST_SQUARES);
        DoubleTensor second = DoubleTensor.of(new double[] {0, 1}, 1, 2, 1, 1);

        // Real and synthetic have odds 1 : 1 however sure the class is; the second's weight is 4 / (2 · 3).
        // The patch logit is at its target of 1, so it adds nothing.
        for (double sureness : new double[] {-3, 0, 5}) {
            DoubleTensor logits = DoubleTensor.of(new double[] {0.3, sureness, -0.7, sureness, 1}, 1, 5, 1, 1);
            DiscriminatorLoss.Result result = loss.ofGenerator(logits, second);

            assertThat(result.value()).isCloseTo(2 / 3.0 * Math.log(2), within(1e-12));
            assertThat(result.gradient().toArray())
                    .containsExactly(new double[] {0, -1 / 3.0, 0, 1 / 3.0, 0}, within(1e-12));
        }
    }

    @Test
    void crossEntropyOfLogitsFarOutIsFinite() {
        DoubleTensor logits = DoubleTensor.of(new double[] {1000, -1000}, 2);

        // log(1 + e⁻¹⁰⁰⁰) = 0 and log(1 + e¹⁰⁰⁰) = 1000, whose mean is 500
        assertThat(AdversarialLoss.CROSS_ENTROPY.value(logits, true)).isEqualTo(500);
        assertThat(AdversarialLoss.CROSS_ENTROPY.gradient(logits, true).toArray())
                .containsExactly(new double[] {0, -0.5}, within(0.0));
    }

    private static void compare(DoubleTensor point, DoubleTensor gradient, ToDoubleFunction<DoubleTensor> loss) {
        for (int i = 0; i < point.size(); i++) {
            double expected = (loss.applyAsDouble(moved(point, i, STEP)) - loss.applyAsDouble(moved(point, i, -STEP)))
                    / (2 * STEP);
            assertThat(gradient.at(i)).isCloseTo(expected, within(1e-8));
        }
    }

    private static DoubleTensor moved(DoubleTensor point, int position, double by) {
        double[] values = point.toArray();
        values[position] += by;
        return DoubleTensor.adopt(values, point.shape());
    }

    private static DoubleTensor logits(int... shape) {
        var random = new CounterRandom(4, 0);
        double[] values = new double[Math.toIntExact(DoubleTensor.elements(shape))];
        for (int i = 0; i < values.length; i++) {
            values[i] = 2 * random.gaussian(i);
        }
        return DoubleTensor.adopt(values, shape);
    }
}
