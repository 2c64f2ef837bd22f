package org.asyndgan.nn.network;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.asyndgan.base.CounterRandom;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.base.method.DiscriminatorKind;
import org.asyndgan.base.method.GeneratorKind;
import org.asyndgan.nn.architecture.Architectures;
import org.asyndgan.nn.architecture.UNet;
import org.asyndgan.nn.architecture.Upscaler;
import org.asyndgan.nn.backend.BoundGraph;
import org.asyndgan.nn.diffusion.Denoiser;
import org.asyndgan.nn.graph.Graph;
import org.asyndgan.nn.graph.NamedTensors;
import org.asyndgan.nn.kernel.Workspace;
import org.asyndgan.nn.layer.BatchShape;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class PredictTest {

    static List<Architecture> architectures() {
        return List.of(
                new Denoiser(3, 2, 2),
                new UNet(1, 3, 8, 2, 2),
                new Upscaler(),
                ExampleRefiner.SMALL,
                Architectures.of(GeneratorKind.TRANSPOSED, 2, 0, 1, 4, 1, 0.5),
                Architectures.of(DiscriminatorKind.MULTI_SCALE, 2, 1, 8, 2));
    }

    @ParameterizedTest
    @MethodSource("architectures")
    void givesTheSameBitsAsAForwardPassEveryTime(Architecture architecture) {
        try (Network network = architecture.open(1)) {
            // Some layers start at 0, which would hide an overwritten operand.
            FloatTensor weights = FloatTensor.generate(
                    new CounterRandom(1, 0)::gaussian, network.parameters().count());
            network.parameters().assign(weights.times(0.05).toArray());
            NamedTensors inputs = ExampleTensors.inputs(architecture, 2, 32, 32);

            var expected = network.forward(inputs).byName();

            assertThat(expected.values()).allMatch(output -> output.isFinite() && output.norm() > 0);
            assertThat(network.predict(inputs).byName()).isEqualTo(expected);
            assertThat(network.predict(inputs).byName()).isEqualTo(expected);
        }
    }

    @Test
    void leavesNothingToBackpropagate() {
        try (Network network = new Upscaler().open(1)) {
            FloatTensor image = FloatTensor.zeros(1, 1, 8, 8);
            FloatTensor large = network.forward(image);

            network.predict(image);

            assertThatThrownBy(() -> network.accumulateGradients(large)).hasMessageContaining("no forward pass");
        }
    }

    @Test
    void needsLessThanAThirdOfTheMapsOfATrainingPass() {
        assertThat(heapBytes(Workspace.forwardOnly())).isLessThan(heapBytes(new Workspace()) / 3);
    }

    private static long heapBytes(Workspace workspace) {
        Graph graph = Graph.trace("denoiser", new Denoiser(1, 1, 1)::forward);
        try (var parameters = graph.parameters();
                workspace) {
            parameters.initialize(1);
            BoundGraph.bind(graph, workspace, new BatchShape(1, 32, 32));
            return workspace.heapBytes();
        }
    }
}
