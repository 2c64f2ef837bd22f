package org.asyndgan.nn.network;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.nn.architecture.DiscriminatorKind;
import org.asyndgan.nn.architecture.GeneratorKind;
import org.asyndgan.nn.graph.NamedTensors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Gradients row by row from one pass over a batch. */
class PerSampleGradientsTest {

    private static final int ROWS = 3;
    private static final int SIDE = 32;

    /** Each kind of layer, and each of the four ways to convolve, is in one of them. */
    static Stream<Architecture> networks() {
        return Stream.of(
                        Stream.of(GeneratorKind.values()).map(kind -> kind.architecture(2, 1, 1, 4, 1, 0.5)),
                        Stream.of(DiscriminatorKind.values()).map(kind -> kind.architecture(8, 2, 8, 2)),
                        Stream.<Architecture>of(
                                DiscriminatorKind.MULTI_SCALE.architecture(8, 2, 2, 2),
                                ExampleRefiner.SMALL,
                                ExampleDiscriminator.SMALL))
                .flatMap(some -> some);
    }

    @ParameterizedTest
    @MethodSource("networks")
    void matchSeparatePassesPerRow(Architecture architecture) {
        try (Network network = architecture.open(1)) {
            NamedTensors x = ExampleTensors.inputs(architecture, ROWS, SIDE, SIDE);
            long[] seeds = {5, 6, 7};
            NamedTensors y = network.forward(x, seeds);
            NamedTensors dy = ExampleTensors.gradients(y);
            List<float[]> rows = new ArrayList<>();
            network.perSampleGradients(dy, (row, gradient) -> {
                assertThat(row).isEqualTo(rows.size());
                rows.add(gradient.clone());
            });

            assertThat(rows).hasSize(ROWS);
            for (int row = 0; row < ROWS; row++) {
                network.parameters().zeroGradients();
                network.forward(x.rows(row, row + 1), seeds[row]);
                network.accumulateGradients(dy.rows(row, row + 1));
                assertClose(rows.get(row), network.parameters().gradients());
            }
        }
    }

    /** The next pass is not disturbed: the sum over the rows is the gradient of the batch, before and after. */
    @ParameterizedTest
    @MethodSource("networks")
    void addUpToTheGradientOfTheBatch(Architecture architecture) {
        try (Network network = architecture.open(1)) {
            NamedTensors x = ExampleTensors.inputs(architecture, ROWS, SIDE, SIDE);
            NamedTensors dy = ExampleTensors.gradients(network.forward(x, 5, 6, 7));
            float[] sum = new float[network.parameters().count()];
            network.perSampleGradients(dy, (row, gradient) -> {
                for (int i = 0; i < sum.length; i++) {
                    sum[i] += gradient[i];
                }
            });

            network.parameters().zeroGradients();
            network.forward(x, 5, 6, 7);
            network.accumulateGradients(dy);

            assertClose(sum, network.parameters().gradients());
        }
    }

    @Test
    void needANewForwardPassAfterwards() {
        try (Network network = ExampleRefiner.SMALL.open(1)) {
            NamedTensors y = network.forward(ExampleTensors.inputs(ExampleRefiner.SMALL, ROWS, SIDE, SIDE));
            network.perSampleGradients(y, (row, gradient) -> {});

            assertThatThrownBy(() -> network.accumulateGradients(y)).isInstanceOf(IllegalStateException.class);
        }
    }

    /** Within a hundred-thousandth of the whole gradient: rounding, and sums in another order. */
    private static void assertClose(float[] actual, float[] expected) {
        double scale = FloatTensor.of(expected, expected.length).norm();
        assertThat(scale).isPositive();
        for (int i = 0; i < expected.length; i++) {
            assertThat((double) actual[i]).isCloseTo(expected[i], within(1e-5 * scale));
        }
    }
}
