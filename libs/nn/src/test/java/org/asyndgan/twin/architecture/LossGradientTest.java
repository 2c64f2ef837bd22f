package org.asyndgan.twin.architecture;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.List;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import org.asyndgan.base.CounterRandom;
import org.asyndgan.base.method.AdversarialLoss;
import org.asyndgan.base.method.DiscriminatorKind;
import org.asyndgan.base.method.GeneratorKind;
import org.asyndgan.twin.base.DoubleTensor;
import org.asyndgan.twin.graph.NamedTensors;
import org.asyndgan.twin.loss.DiscriminatorLoss;
import org.asyndgan.twin.loss.Loss;
import org.asyndgan.twin.loss.MarginalLoss;
import org.asyndgan.twin.loss.PatchLoss;
import org.asyndgan.twin.loss.ProjectionLoss;
import org.asyndgan.twin.network.Network;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Every loss against central differences, in the engine's double-precision twin. */
class LossGradientTest {

    private static final double STEP = 1e-6;
    private static final DoubleTensor NO_MASKS = DoubleTensor.zeros(0);

    @ParameterizedTest
    @EnumSource(AdversarialLoss.class)
    void ofEveryAdversarialLoss(AdversarialLoss adversarial) {
        var loss = new PatchLoss(adversarial);
        NamedTensors logits = NamedTensors.of(PatchLoss.PATCHES, logits(2, 1, 3, 4));

        compareEach(logits, z -> loss.ofDiscriminator(z, NO_MASKS, true));
        compareEach(logits, z -> loss.ofDiscriminator(z, NO_MASKS, false));
        compareEach(logits, z -> loss.ofGenerator(z, NO_MASKS));
    }

    @ParameterizedTest
    // log(1 + e^−0.5) = 0.474076984 and log(1 + e³) = 3.048587352.
    @CsvSource({
        "CROSS_ENTROPY, 0.5, 0.474076984, 0.974076984, 0.474076984",
        "CROSS_ENTROPY, -3, 3.048587352, 0.048587352, 3.048587352",
        "LEAST_SQUARES, 3, 4, 9, 4",
        "HINGE, 3, 0, 4, -3",
        "HINGE, -0.5, 1.5, 0.5, 0.5"
    })
    void adversarialLossesHaveTheirValues(
            AdversarialLoss adversarial, double logit, double real, double synthetic, double generator) {
        var loss = new PatchLoss(adversarial);
        var logits = NamedTensors.of(PatchLoss.PATCHES, DoubleTensor.generate(i -> logit, 2, 1, 1, 3));

        assertThat(loss.ofDiscriminator(logits, NO_MASKS, true).value()).isCloseTo(real, within(1e-8));
        assertThat(loss.ofDiscriminator(logits, NO_MASKS, false).value()).isCloseTo(synthetic, within(1e-8));
        assertThat(loss.ofGenerator(logits, NO_MASKS).value()).isCloseTo(generator, within(1e-8));
    }

    @Test
    void ofASegmentation() {
        DoubleTensor logits = logits(2, 3, 2, 3);
        int[] classes = {0, 1, 2, 2, 1, 0, 1, 1, 0, 0, 0, 2};

        compare(
                logits,
                MarginalLoss.evaluate(logits, classes, List.of()).gradient(),
                z -> MarginalLoss.evaluate(z, classes, List.of()).value());
    }

    @ParameterizedTest
    @EnumSource(DiscriminatorKind.class)
    void ofEveryDiscriminator(DiscriminatorKind kind) {
        DiscriminatorArchitecture architecture = Architectures.of(kind, 3, 1, 2, 1);
        DiscriminatorLoss loss = architecture.loss(AdversarialLoss.LEAST_SQUARES, new long[] {6, 3, 1});
        int side = architecture.minSize();
        int plane = side * side;
        // Pixel p of sample b has class (p + b) mod 3.
        DoubleTensor masks = DoubleTensor.generate(
                i -> (i % plane + i / (3 * plane)) % 3 == i / plane % 3 ? 1 : 0, 2, 3, side, side);

        try (Network network = architecture.open(1)) {
            NamedTensors shapes = network.forward(architecture.inputs().of(masks, logits(2, 1, side, side)));
            NamedTensors outputs = NamedTensors.generate(
                    shapes.names(), name -> logits(shapes.get(name).shape()));
            compareEach(outputs, z -> loss.ofDiscriminator(z, masks, true));
            compareEach(outputs, z -> loss.ofDiscriminator(z, masks, false));
            compareEach(outputs, z -> loss.ofGenerator(z, masks));
        }
    }

    @Test
    void projectionWeighsEachLogitByItsClassesAreaAndRarity() {
        // Frequencies 0.001 and 0.999 give weights in the ratio 1 / √0.002 : 1.
        var loss = new ProjectionLoss(AdversarialLoss.LEAST_SQUARES, new long[] {999, 1, 0});
        double rare = Math.sqrt(500);
        DoubleTensor masks = DoubleTensor.of(new double[] {1, 1, 1, 0, 0, 0, 0, 1, 0, 0, 0, 0}, 1, 3, 2, 2);
        var logits = NamedTensors.of("cell", DoubleTensor.of(new double[] {0.2, 0.6, 9}, 1, 3, 1, 1));

        assertThat(loss.ofDiscriminator(logits, masks, false).value())
                .isCloseTo((0.75 * 0.04 + 0.25 * rare * 0.36) / (0.999 + 0.001 * rare), within(1e-12));
        assertThat(loss.realness(logits, masks)).isCloseTo(0.75 * 0.2 + 0.25 * 0.6, within(1e-12));
    }

    @ParameterizedTest
    @CsvSource({
        "LEAST_SQUARES, 1, 1", "LEAST_SQUARES, 0, 0", "LEAST_SQUARES, 0.5, 0.5", "LEAST_SQUARES, -2, 0",
        "HINGE, 1, 1", "HINGE, -1, 0", "HINGE, 0, 0.5", "HINGE, 3, 1",
        "CROSS_ENTROPY, 40, 1", "CROSS_ENTROPY, -40, 0", "CROSS_ENTROPY, 0, 0.5"
    })
    void patchRealnessFollowsTheTargetsOfTheLoss(AdversarialLoss loss, double logit, double expected) {
        DoubleTensor logits = DoubleTensor.of(new double[] {logit, logit}, 1, 1, 1, 2);

        assertThat(new PatchLoss(loss)
                        .realness(NamedTensors.of(PatchLoss.PATCHES, logits), DoubleTensor.zeros(1, 2, 8, 16)))
                .isCloseTo(expected, within(1e-8));
    }

    @Test
    void ofTheRefinersPenalty() {
        GeneratorArchitecture refiner = Architectures.of(GeneratorKind.REFINER, 2, 0, 2, 4, 1, 0);
        DoubleTensor residual = logits(1, 2, 1, 16);

        NamedTensors gradient = refiner.penaltyGradient(NamedTensors.of("residual", residual));

        // The image has one row, so its 32 values form four blocks of eight.
        compare(residual, gradient.get("residual"), r -> meanSquareOfBlocks(r, 1) + 3 * meanSquareOfBlocks(r, 8));
    }

    private static double meanSquareOfBlocks(DoubleTensor values, int length) {
        return IntStream.range(0, values.size() / length)
                .mapToDouble(block -> IntStream.range(block * length, (block + 1) * length)
                        .mapToDouble(values::at)
                        .sum())
                .map(sum -> Math.pow(sum / length, 2))
                .average()
                .orElseThrow();
    }

    @Test
    void crossEntropyOfExtremeLogitsIsFinite() {
        var logits = NamedTensors.of(PatchLoss.PATCHES, DoubleTensor.of(new double[] {1000, -1000}, 1, 1, 1, 2));

        Loss.Result result = new PatchLoss(AdversarialLoss.CROSS_ENTROPY).ofDiscriminator(logits, NO_MASKS, true);

        // log(1 + e⁻¹⁰⁰⁰) = 0 and log(1 + e¹⁰⁰⁰) = 1000, whose mean is 500
        assertThat(result.value()).isCloseTo(500, within(1e-8));
        assertThat(result.gradient().get(PatchLoss.PATCHES).toArray())
                .containsExactly(new double[] {0, -0.5}, within(1e-8));
    }

    private static void compareEach(NamedTensors outputs, Function<NamedTensors, Loss.Result> loss) {
        NamedTensors gradient = loss.apply(outputs).gradient();
        for (String name : outputs.names()) {
            compare(
                    outputs.get(name),
                    gradient.get(name),
                    z -> loss.apply(outputs.with(name, z)).value());
        }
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
