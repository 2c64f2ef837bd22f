package org.asyndgan.twin.network;

import java.util.stream.Stream;
import org.asyndgan.twin.graph.Value;
import org.asyndgan.twin.kernel.Initializer.Normal;
import org.asyndgan.twin.layer.Activation;
import org.asyndgan.twin.layer.Conv2d.Geometry;
import org.asyndgan.twin.layer.Dropout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Every layer that overwrites a buffer, at every position where another layer may still need that buffer. */
class InPlaceGradientTest {

    private static final int CHANNELS = 2;

    static Stream<Arguments> combinations() {
        return Stream.of(Container.values())
                .flatMap(container -> Stream.of(Part.values())
                        .flatMap(first -> Stream.of(Part.values()).map(last -> Arguments.of(container, first, last))));
    }

    @ParameterizedTest(name = "{0} of {1} and {2}")
    @MethodSource("combinations")
    void matchesCentralDifferences(Container container, Part first, Part last) {
        Architecture architecture = graph -> {
            Value x = apply(Part.CONVOLUTION, graph.input("x", CHANNELS));
            Value inner = apply(first, x);
            Value y = apply(last, inner);
            graph.output(
                    "y",
                    switch (container) {
                        case SEQUENCE -> y;
                        case RESIDUAL -> y.plus(x);
                        case SKIP -> x.concat(y);
                        case BRANCHES -> y.plus(apply(last, inner));
                        case SECOND_OUTPUT -> {
                            graph.output("inner", inner);
                            yield y;
                        }
                    });
        };

        CentralDifferences.check(architecture, 7, new long[] {5, 6}, 2, 2);
    }

    private static Value apply(Part part, Value x) {
        String name = "layer" + x.parameters().tensors().size();
        var weights = new Normal(0.5, 0.3);
        return switch (part) {
            case CONVOLUTION -> x.conv(name, Geometry.same(CHANNELS, CHANNELS, 1), weights);
            case NORM_TANH -> x.norm(name, Activation.TANH, weights);
            case LEAKY_RELU -> x.activate(Activation.LEAKY_RELU);
            case TANH -> x.activate(Activation.TANH);
            case DROPOUT -> x.apply(new Dropout(0.25, 1));
            case RESIDUAL -> x.norm(name, Activation.NONE, weights).plus(x);
        };
    }

    enum Container {
        SEQUENCE,
        RESIDUAL,
        SKIP,
        BRANCHES,
        SECOND_OUTPUT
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
