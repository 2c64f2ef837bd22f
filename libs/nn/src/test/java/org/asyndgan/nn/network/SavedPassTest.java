package org.asyndgan.nn.network;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assumptions.assumeThat;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.base.method.DiscriminatorKind;
import org.asyndgan.base.method.GeneratorKind;
import org.asyndgan.nn.architecture.Architectures;
import org.asyndgan.nn.architecture.DiscriminatorArchitecture;
import org.asyndgan.nn.architecture.UNet;
import org.asyndgan.nn.backend.Engine;
import org.asyndgan.nn.backend.StoredVector;
import org.asyndgan.nn.graph.NamedTensors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Saved passes stay valid across later forward passes. */
class SavedPassTest {

    static Stream<Kind> kinds() {
        return Stream.of(
                new Kind("generator", SavedPassTest::generator),
                new Kind(
                        "default discriminator",
                        () -> Architectures.of(DiscriminatorKind.MULTI_SCALE, 2, 2, 16, 3)
                                .open(2)),
                new Kind(
                        "three heads",
                        () -> new ExampleDiscriminator(new DiscriminatorArchitecture.Options(2, 2, 4, 3)).open(1)),
                new Kind("U-Net", () -> new UNet(2, 3, 8, 2).open(3)));
    }

    @BeforeEach
    void requireKnownMemory() {
        assumeThat(Engine.backend().isOnHost()).isTrue();
    }

    /** Width 16, so that some convolutions are computed in blocks and others are not. */
    private static Network generator() {
        return Architectures.of(GeneratorKind.TRANSPOSED, 2, 0, 1, 16, 1, 0.5).open(1);
    }

    /** Three passes with other weights each, the second of another shape. */
    @ParameterizedTest
    @MethodSource("kinds")
    void givesTheSameGradientsAsAnImmediateBackwardPass(Kind kind) {
        try (Network atOnce = kind.network().get();
                Network later = kind.network().get()) {
            Adam first = new Adam(atOnce.parameters(), AdamSettings.GAN);
            Adam second = new Adam(later.parameters(), AdamSettings.GAN);
            List<float[]> expected = new ArrayList<>();
            List<NamedTensors> outputs = new ArrayList<>();
            List<StoredVector> weights = new ArrayList<>();
            List<SavedPass> passes = new ArrayList<>();
            for (int pass = 0; pass < 3; pass++) {
                FloatTensor input = input(1 + pass % 2, pass);
                long[] seeds = pass % 2 == 0 ? new long[] {pass} : new long[] {5, 6};
                expected.add(gradient(atOnce, forward(atOnce, input, seeds)));
                first.step(0.01);

                weights.add(later.parameters().stored());
                outputs.add(forward(later, input, seeds));
                passes.add(later.keep().orElseThrow());
                later.parameters().assignGradients(expected.get(pass));
                second.step(0.01);
            }

            for (int pass : new int[] {1, 2, 0}) {
                later.parameters().assign(weights.get(pass));
                passes.get(pass).resume().ifPresent(SavedPass::close);

                assertThat(gradient(later, outputs.get(pass)))
                        .as("pass %d", pass)
                        .isEqualTo(expected.get(pass));
            }
        }
    }

    private static NamedTensors forward(Network network, FloatTensor input, long... seeds) {
        return network.forward(NamedTensors.generate(network.inputNames(), name -> input), seeds);
    }

    private static float[] gradient(Network network, NamedTensors outputGradient) {
        network.parameters().zeroGradients();
        network.accumulateGradients(outputGradient);
        return network.parameters().gradients();
    }

    @Test
    void freesItsMemoryWhenClosed() {
        try (Network network = generator()) {
            NamedTensors first = forward(network, input(1, 0), 5);
            for (int pass = 0; pass < 50; pass++) {
                SavedPass kept = network.keep().orElseThrow();
                assertThat(forward(network, input(1, 1), 6)).isNotEqualTo(first);
                kept.close();
                kept.close();
                assertThat(forward(network, input(1, 0), 5)).isEqualTo(first);
            }
        }
    }

    @Test
    void swapsWithTheLatestPass() {
        try (Network network = generator()) {
            NamedTensors first = forward(network, input(1, 0), 5);
            float[] ofFirst = gradient(network, first);
            SavedPass kept = network.keep().orElseThrow();
            NamedTensors second = forward(network, input(1, 1), 6);
            float[] ofSecond = gradient(network, second);

            SavedPass other = kept.resume().orElseThrow();
            assertThat(gradient(network, first)).isEqualTo(ofFirst);
            forward(network, input(1, 2), 7);
            other.resume();

            assertThat(gradient(network, second)).isEqualTo(ofSecond);
        }
    }

    @Test
    void isEmptyWithoutAForwardPass() {
        try (Network network = generator()) {
            assertThat(network.keep()).isEmpty();
            forward(network, input(1, 0));

            assertThat(network.keep()).isPresent();
            assertThat(network.keep()).isEmpty();
        }
    }

    @Test
    void requiresItsOriginalWeights() {
        try (Network network = generator()) {
            NamedTensors y = forward(network, input(1, 0));
            SavedPass kept = network.keep().orElseThrow();
            network.parameters().assign(new float[network.parameters().count()]);

            kept.resume();

            assertThatThrownBy(() -> network.accumulateGradients(y))
                    .isInstanceOf(IllegalStateException.class)
                    .hasMessage("The generator has changed since its last forward pass; call forward before asking for"
                            + " gradients");
        }
    }

    @Test
    void isInvalidOnceClosedOrResumed() {
        try (Network network = generator()) {
            NamedTensors y = forward(network, input(1, 0));
            SavedPass closed = network.keep().orElseThrow();
            closed.close();
            forward(network, input(1, 0));
            SavedPass resumed = network.keep().orElseThrow();

            assertThatThrownBy(() -> network.accumulateGradients(y))
                    .isInstanceOf(IllegalStateException.class)
                    .hasMessage("The generator has no forward pass to backpropagate; call forward before"
                            + " asking for gradients");
            resumed.resume();
            resumed.close();
            network.accumulateGradients(y);
            for (SavedPass over : List.of(closed, resumed)) {
                assertThatThrownBy(over::resume)
                        .isInstanceOf(IllegalStateException.class)
                        .hasMessage("This pass of the generator was already resumed or closed");
            }
        }
    }

    private static FloatTensor input(int rows, int phase) {
        float[] values = new float[rows * 2 * 32 * 32];
        for (int i = 0; i < values.length; i++) {
            values[i] = (float) Math.sin(i * 0.37 + phase);
        }
        return FloatTensor.adopt(values, rows, 2, 32, 32);
    }

    record Kind(String name, Supplier<Network> network) {

        @Override
        public String toString() {
            return name;
        }
    }
}
