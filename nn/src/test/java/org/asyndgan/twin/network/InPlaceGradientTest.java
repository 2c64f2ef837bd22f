package org.asyndgan.twin.network;

import java.util.function.Function;
import java.util.stream.Stream;
import org.asyndgan.twin.kernel.Initializer.Normal;
import org.asyndgan.twin.kernel.ParameterVector;
import org.asyndgan.twin.layer.Activation;
import org.asyndgan.twin.layer.ChannelBypass;
import org.asyndgan.twin.layer.ConcatInput;
import org.asyndgan.twin.layer.Conv2d;
import org.asyndgan.twin.layer.Conv2d.Geometry;
import org.asyndgan.twin.layer.Dropout;
import org.asyndgan.twin.layer.InstanceNorm;
import org.asyndgan.twin.layer.Layer;
import org.asyndgan.twin.layer.Pointwise;
import org.asyndgan.twin.layer.Residual;
import org.asyndgan.twin.layer.Sequential;
import org.asyndgan.twin.layer.Skip;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Every layer that overwrites a buffer, at every position where another layer may still need that buffer. */
class InPlaceGradientTest {

    private static final int CHANNELS = 2;

    static Stream<Arguments> combinations() {
        return Stream.of(Container.values()).flatMap(container -> Stream.of(Part.values())
                .flatMap(first -> Stream.of(Part.values()).map(last -> Arguments.of(container, first, last))));
    }

    @ParameterizedTest(name = "{0} of {1} and {2}")
    @MethodSource("combinations")
    void matchesCentralDifferences(Container container, Part first, Part last) {
        Function<ParameterVector, Layer> layer = v -> wrap(container, Sequential.of(part(first, v), part(last, v)), v);

        try (var network = new LayeredNetwork("block", CHANNELS, layer, 7)) {
            CentralDifferences.check(network, new long[] {5, 6}, 2, CHANNELS, 2, 2);
        }
    }

    private static Layer wrap(Container container, Layer inner, ParameterVector vector) {
        Layer before = part(Part.NORM_TANH, vector);
        return switch (container) {
            case SEQUENCE -> Sequential.of(before, inner);
            case RESIDUAL -> Sequential.of(before, new Residual(inner));
            case SKIP -> Sequential.of(before, new Skip(inner));
            case CONCAT_INPUT -> Sequential.of(before, new ConcatInput(inner));
            case BYPASS -> Sequential.of(new Skip(before), new ChannelBypass(inner, CHANNELS));
        };
    }

    private static Layer part(Part part, ParameterVector vector) {
        String name = "layer" + vector.tensors().size();
        var weights = new Normal(0.5, 0.3);
        return switch (part) {
            case CONVOLUTION -> new Conv2d(vector, name, Geometry.same(CHANNELS, CHANNELS, 1), true, weights);
            case NORM_TANH -> new InstanceNorm(vector, name, CHANNELS, Activation.TANH, weights);
            case LEAKY_RELU -> new Pointwise(Activation.LEAKY_RELU);
            case TANH -> new Pointwise(Activation.TANH);
            case DROPOUT -> new Dropout(0.25, 1);
            case RESIDUAL -> new Residual(new InstanceNorm(vector, name, CHANNELS, Activation.NONE, weights));
        };
    }

    enum Container {
        SEQUENCE,
        RESIDUAL,
        SKIP,
        CONCAT_INPUT,
        BYPASS
    }

    enum Part {
        CONVOLUTION,
        NORM_TANH,
        LEAKY_RELU,
        TANH,
        DROPOUT,
        RESIDUAL
    }
}
