package org.asyndgan.nn.network;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.function.UnaryOperator;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.base.method.AdversarialLoss;
import org.asyndgan.nn.architecture.DiscriminatorArchitecture;
import org.asyndgan.nn.architecture.GeneratorArchitecture;
import org.asyndgan.nn.graph.NamedTensors;
import org.asyndgan.nn.graph.Value;
import org.asyndgan.nn.layer.Activation;
import org.asyndgan.nn.loss.DiscriminatorLoss;
import org.junit.jupiter.api.Test;

/** Named inputs and outputs, on every engine. */
class ArchitectureTest {

    private static final NamedTensors INPUTS = ExampleTensors.inputs(ExampleRefiner.SMALL, 2, 8, 8);

    @Test
    void computesSumsAndConcatenationsWithoutOverwritingSharedValues() {
        Architecture architecture = graph -> {
            Value x = graph.input("x", 1).plus(graph.vectorInput("shift", 1));
            graph.output("joined", x.activate(Activation.RELU).plus(x).concat(x));
            graph.output("mean", x.averagePool());
        };
        var inputs = NamedTensors.of("x", FloatTensor.of(new float[] {-3, 0, 1, 6}, 1, 1, 2, 2))
                .with("shift", FloatTensor.of(new float[] {1}, 1, 1, 1, 1));

        try (Network network = architecture.open(1)) {
            NamedTensors outputs = network.forward(inputs);

            // After the shift, x = −2, 1, 2, 7.
            assertThat(outputs.get("joined").toArray()).containsExactly(-2, 2, 4, 14, -2, 1, 2, 7);
            assertThat(outputs.get("mean").toArray()).containsExactly(2);
        }
    }

    @Test
    void treatsAMissingOutputGradientAsZero() {
        try (Network network = ExampleRefiner.SMALL.open(1)) {
            NamedTensors all = ExampleTensors.gradients(network.forward(INPUTS));
            FloatTensor ofZero = network.inputGradient("site", all.with("residual", FloatTensor.zeros(2, 1, 8, 8)));
            FloatTensor ofAll = network.inputGradient("site", all);

            assertThat(network.inputGradient("site", NamedTensors.of("image", all.get("image"))))
                    .isEqualTo(ofZero)
                    .isNotEqualTo(ofAll);
        }
    }

    @Test
    void aNetworkMustNotMixSamples() {
        Architecture mixing = graph -> graph.output("y", graph.input("x", 2).sumPerChannel());

        assertThatThrownBy(() -> mixing.open(1)).hasMessageContaining("sums over the batch");
    }

    @Test
    void aGeneratorLearnsFromADiscriminatorThroughTheInterfaces() {
        GeneratorArchitecture generator = ExampleRefiner.SMALL;
        DiscriminatorArchitecture discriminator = ExampleDiscriminator.SMALL;
        DiscriminatorLoss loss = discriminator.loss(AdversarialLoss.LEAST_SQUARES, new long[] {1, 1, 1});
        FloatTensor mask = INPUTS.get("mask").rows(0, 1);
        NamedTensors inputs = generator.inputs(
                new GeneratorArchitecture.Condition(mask, INPUTS.get("site").rows(0, 1), 5));

        try (Network g = generator.open(1);
                Network d = discriminator.open(2)) {
            var adam = new Adam(g.parameters(), AdamSettings.GAN);
            double previous = Double.POSITIVE_INFINITY;
            for (int step = 0; step < 5; step++) {
                FloatTensor image = g.forward(inputs).get(GeneratorArchitecture.IMAGE);
                var result = loss.ofGenerator(d.forward(discriminator.inputs().of(mask, image)), mask);
                g.parameters().zeroGradients();
                g.accumulateGradients(NamedTensors.of(
                        GeneratorArchitecture.IMAGE,
                        discriminator.inputs().imageGradient(d, result.gradient(), mask.dim(1))));
                adam.step(1e-3);

                assertThat(result.value()).isLessThan(previous);
                previous = result.value();
            }
        }
    }

    @Test
    void rejectsTensorsThatDoNotMatchTheDeclaration() {
        try (Network network = ExampleRefiner.SMALL.open(1)) {
            FloatTensor image = INPUTS.get("draft");
            NamedTensors outputs = network.forward(INPUTS);

            assertThatThrownBy(() -> network.forward(image)).hasMessageContaining("by name");
            assertThatThrownBy(() -> network.forward(NamedTensors.of("draft", image)))
                    .hasMessageContaining("takes the inputs [draft, mask, site]");
            assertThatThrownBy(() -> network.forward(INPUTS.with("draft", image.rows(0, 1))))
                    .hasMessageContaining("must agree");
            assertThatThrownBy(() -> network.forward(INPUTS.with("site", FloatTensor.zeros(2, 2, 8, 8))))
                    .hasMessageContaining("[B, C, 1, 1]");
            assertThatThrownBy(() -> network.inputGradient("noise", outputs)).hasMessageContaining("not 'noise'");
            assertThatThrownBy(() -> network.accumulateGradients(outputs.with("depth", image)))
                    .hasMessageContaining("not 'depth'");
        }
    }

    @Test
    void rejectsMistakesInAForwardFunction() {
        assertRejected(x -> x.plus(x.concat(x)), "adds 2 channels to 1");
        assertRejected(x -> x.plus(x.upsample()), "Cannot add");
        assertRejected(x -> x.concat(x.upsample()), "Cannot concatenate");
        assertRejected(x -> x.averagePool().averagePool(), "cannot be halved");
        assertRejected(
                x -> ExampleRefiner.conv(ExampleRefiner.conv(x, "a", 1, 1, 1), "a", 1, 1, 1), "'a.weight' twice");
        assertRejected(
                x -> {
                    x.maxPool();
                    return x;
                },
                "does not use the result of MaxPool");
    }

    private static void assertRejected(UnaryOperator<Value> forward, String message) {
        Architecture architecture = graph -> graph.output("y", forward.apply(graph.input("x", 1)));

        assertThatThrownBy(() -> architecture.memory(1, 6, 6))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(message);
    }
}
