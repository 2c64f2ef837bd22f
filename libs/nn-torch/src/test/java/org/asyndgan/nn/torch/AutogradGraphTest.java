package org.asyndgan.nn.torch;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.asyndgan.base.CounterRandom;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.nn.graph.Graph;
import org.asyndgan.nn.graph.NamedTensors;
import org.asyndgan.nn.graph.Value;
import org.asyndgan.nn.kernel.Initializer.Normal;
import org.asyndgan.nn.kernel.Parameter;
import org.asyndgan.nn.kernel.ParameterVector;
import org.asyndgan.nn.layer.Activation;
import org.asyndgan.nn.layer.BinaryLayer;
import org.asyndgan.nn.layer.Constant;
import org.asyndgan.nn.layer.Conv2d;
import org.asyndgan.nn.layer.Conv2d.Geometry;
import org.asyndgan.nn.layer.ConvTranspose2d;
import org.asyndgan.nn.layer.Dropout;
import org.asyndgan.nn.layer.InstanceNorm;
import org.asyndgan.nn.layer.Layer;
import org.asyndgan.nn.layer.LinearOperator;
import org.asyndgan.nn.layer.Padding;
import org.bytedeco.javacpp.DoublePointer;
import org.bytedeco.javacpp.PointerScope;
import org.bytedeco.pytorch.Tensor;
import org.bytedeco.pytorch.global.torch.ScalarType;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Checks each layer's input and parameter gradients against (L(x + h) − L(x − h)) / 2h in float64. L is a random linear
 * function of the output.
 */
class AutogradGraphTest {

    private static final Normal WEIGHTS = new Normal(0, 0.5);
    private static final Normal SCALES = new Normal(1, 0.3);
    private static final int CHANNELS = 3;
    static final long[] SEEDS = {5, 6};

    /**
     * Tries two step sizes: a small one suffers from rounding, a large one from kinks. A wrong derivative fails both.
     */
    private static final double[] STEPS = {1e-6, 6e-6};

    private static final double TOLERANCE = 1e-5;
    private static final double SMALL = 1e-3;
    private static final int TRIED = 100;

    static Stream<TestedLayer> cases() {
        return Stream.of(
                        convolutions(),
                        Stream.of(new TestedLayer(
                                "norm",
                                6,
                                x -> x.apply(
                                        new InstanceNorm(x.parameters(), "a", CHANNELS, Activation.TANH, SCALES)))),
                        Stream.of(Activation.values())
                                .map(activation -> new TestedLayer(
                                        "activation " + activation,
                                        6,
                                        x -> conv(x).activate(activation).activate(activation))),
                        joins(),
                        products(),
                        resizings())
                .flatMap(kinds -> kinds);
    }

    private static Stream<TestedLayer> convolutions() {
        return Stream.of(
                convolution(1, 1, 0, Padding.ZERO),
                convolution(3, 2, 1, Padding.ZERO),
                convolution(4, 2, 1, Padding.ZERO),
                convolution(4, 1, 1, Padding.ZERO),
                convolution(3, 1, 1, Padding.REFLECT),
                convolution(7, 1, 3, Padding.REFLECT),
                convolution(3, 2, 1, Padding.REFLECT),
                convolution(3, 1, 0, Padding.REFLECT),
                new TestedLayer(
                        "transposed convolution",
                        4,
                        x -> x.apply(new ConvTranspose2d(x.parameters(), "a", CHANNELS, 2, true, WEIGHTS))));
    }

    private static TestedLayer convolution(int kernel, int stride, int padding, Padding paddingMode) {
        return new TestedLayer(
                "convolution " + kernel + ", " + stride + ", " + padding + ", " + paddingMode,
                8,
                x -> x.apply(new Conv2d(
                        x.parameters(),
                        "a",
                        new Geometry(CHANNELS, 4, kernel, stride, padding, paddingMode),
                        true,
                        WEIGHTS)));
    }

    private static Stream<TestedLayer> joins() {
        return Stream.of(
                new TestedLayer("residual", 5, x -> {
                    Value y = conv(x);
                    return conv(y).norm("n", Activation.NONE, SCALES).plus(y);
                }),
                new TestedLayer("skip", 6, x -> {
                    Value y = conv(x);
                    return y.concat(conv(y.maxPool()).upsample());
                }),
                new TestedLayer("one value as both operands", 4, x -> {
                    Value y = conv(x);
                    return y.plus(y).concat(y.concat(y)).upsample().concat(y.upsample());
                }),
                new TestedLayer("activation beside a skip", 4, x -> {
                    Value y = conv(x);
                    return y.activate(Activation.TANH).plus(y);
                }),
                new TestedLayer(
                        "activation after a norm",
                        4,
                        x -> x.norm("n", Activation.NONE, SCALES).activate(Activation.TANH)),
                new TestedLayer("input joined", 4, x -> conv(x).concat(x)),
                new TestedLayer(
                        "input joined to smaller maps",
                        8,
                        x -> conv(x).maxPool().maxPool().concat(x.averagePool().averagePool())));
    }

    private static Stream<TestedLayer> products() {
        return Stream.of(
                new TestedLayer("multiplication", 4, x -> conv(x).times(x).minus(x.times(0.5f))),
                new TestedLayer("softmax and log", 4, x -> conv(x).softmax().log()),
                new TestedLayer(
                        "division by softplus",
                        4,
                        x -> conv(x).dividedBy(x.softplus().plus(1))),
                new TestedLayer("sums", 4, x -> conv(x).sumPerChannel().concat(x.sum())),
                new TestedLayer("SiLU", 4, x -> conv(x).silu()),
                new TestedLayer("FiLM and SiLU", 4, x -> x.filmSilu(vector(x, 2 * CHANNELS))),
                new TestedLayer("channel mix", 4, x -> x.mixChannels(vector(x, 2 * CHANNELS))));
    }

    private static Value vector(Value x, int channels) {
        return x.conv("vector", channels, 3, 1).globalAveragePool();
    }

    private static Stream<TestedLayer> resizings() {
        return Stream.of(
                new TestedLayer("slice", 4, x -> conv(x).slice(1, 3)),
                new TestedLayer("pixel shuffle", 4, x -> x.conv("a", 8, 3, 1).pixelShuffle()),
                new TestedLayer("max pooling", 8, x -> conv(x).maxPool()),
                new TestedLayer("upsampling", 4, x -> conv(x).upsample()),
                new TestedLayer("binomial filters", 4, x -> conv(x).blur(0.5f).concat(x.highPass(2))),
                new TestedLayer("dropout", 6, x -> conv(x).apply(new Dropout(0.5, 3))));
    }

    private static Value conv(Value x) {
        return x.conv("c" + x.parameters().tensors().size(), Geometry.same(x.channels(), CHANNELS, 3), WEIGHTS);
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("cases")
    @SuppressWarnings("try") // the scope frees its tensors
    void isTheDerivative(TestedLayer kind) {
        try (var scope = new PointerScope();
                var checked = new DifferenceCheck(kind)) {
            checked.check();
        }
    }

    @Test
    void maxPoolingGivesATieToTheFirstAndPassesNanOn() {
        var pooling = trace(1, Value::maxPool);
        float[] squares = {5, 5, 5, 5, 1, 7, 7, 2, Float.NaN, 1, 2, 3, 1, 2, 3, Float.NaN};
        try (var execution = new TorchExecution(Libtorch.load("cpu", ScalarType.Float), pooling, 1)) {
            NamedTensors y =
                    execution.forward(NamedTensors.of("x", FloatTensor.adopt(squares, 4, 1, 2, 2)), new long[0]);

            assertThat(y.get("y").toArray()).containsExactly(5, 7, Float.NaN, Float.NaN);
            assertThat(execution.inputGradient("x", y).toArray()).startsWith(5, 0, 0, 0, 0, 7, 0, 0);
        }
    }

    @Test
    void coversEveryKindOfLayer() {
        // A constant has no gradient; DeviceTrainingTest uses it.
        Set<Class<?>> tried = new HashSet<>(Set.of(Constant.class));
        cases().flatMap(kind -> trace(CHANNELS, kind.layer()).nodes().stream())
                .forEach(node -> tried.add(node.operator().getClass()));

        assertThat(tried)
                .contains(BinaryLayer.class.getPermittedSubclasses())
                .contains(Layer.class.getPermittedSubclasses())
                .contains(LinearOperator.class.getPermittedSubclasses());
    }

    private static Graph trace(int channels, UnaryOperator<Value> layer) {
        return Graph.trace("layer", graph -> graph.output("y", layer.apply(graph.input("x", channels))));
    }

    /** One layer in double precision. */
    private static final class DifferenceCheck implements AutoCloseable {

        private final Libtorch libtorch;
        private final Graph layer;
        private final TorchWeights weights;
        private final ParameterVector vector;
        private final ForwardPass pass;
        private final Tensor x;
        private final Tensor slopes;

        DifferenceCheck(TestedLayer kind) {
            libtorch = Libtorch.load("cpu", ScalarType.Double);
            layer = trace(CHANNELS, kind.layer());
            vector = layer.parameters();
            weights = new TorchWeights(libtorch, vector.tensors(), vector.initialValues(7));
            pass = new ForwardPass(libtorch, weights, SEEDS);
            x = random(11, 2, CHANNELS, kind.size(), kind.size() + 4);
            Tensor y = forward();
            slopes = random(12, y.size(0), y.size(1), y.size(2), y.size(3));
        }

        void check() {
            var graph = new AutogradGraph(pass, layer, name -> x);
            Tensor dx = graph.inputGradient("x", name -> slopes).contiguous();
            graph.accumulateGradients(name -> slopes, weights);
            graph.release();

            compare("input", x, dx);
            for (Parameter parameter : vector.tensors()) {
                Tensor leaf = weights.leaf(parameter);
                compare(parameter.name(), leaf, leaf.grad());
            }
        }

        private Tensor forward() {
            return pass.run(layer, Map.of("x", x)).get("y");
        }

        private void compare(String what, Tensor point, Tensor gradient) {
            DoublePointer at = point.data_ptr_double();
            DoublePointer expected = gradient.data_ptr_double();
            long size = point.numel();
            assertThat(gradient.numel()).isEqualTo(size);
            for (long i = 0; i < size; i += Math.max(1, size / TRIED)) {
                double given = expected.get(i);
                double error = Double.POSITIVE_INFINITY;
                double found = Double.NaN;
                for (int tried = 0; tried < STEPS.length && error >= TOLERANCE; tried++) {
                    found = difference(at, i, STEPS[tried]);
                    error = Math.abs(given - found) / Math.max(SMALL, Math.max(Math.abs(given), Math.abs(found)));
                }
                assertThat(error)
                        .as("relative error of the gradient of %s[%s]: %s, by differences %s", what, i, given, found)
                        .isLessThan(TOLERANCE);
            }
        }

        @SuppressWarnings("try") // the scope frees its tensors
        private double difference(DoublePointer at, long i, double step) {
            double kept = at.get(i);
            try (var scope = new PointerScope()) {
                at.put(i, kept + step);
                Tensor above = forward();
                at.put(i, kept - step);
                Tensor below = forward();
                return above.sub(below).mul(slopes).sum().item_double() / (2 * step);
            } finally {
                at.put(i, kept);
            }
        }

        private Tensor random(long seed, long... shape) {
            var random = new CounterRandom(seed, 0);
            Tensor initial = libtorch.empty(shape);
            DoublePointer data = initial.data_ptr_double();
            for (long i = 0; i < initial.numel(); i++) {
                data.put(i, random.gaussian(i));
            }
            return initial;
        }

        @Override
        public void close() {
            weights.close();
        }
    }

    /**
     * A layer.
     *
     * @param size height of its input, which is 4 wider
     * @param layer declares and makes it
     */
    record TestedLayer(String name, int size, UnaryOperator<Value> layer) {

        @Override
        public String toString() {
            return name;
        }
    }
}
