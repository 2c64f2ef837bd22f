package org.asyndgan.nn.layer;

import java.util.Optional;
import org.asyndgan.nn.kernel.Convolution;
import org.asyndgan.nn.kernel.ConvolutionShape;
import org.asyndgan.nn.kernel.FeatureMaps;
import org.asyndgan.nn.kernel.Initializer;
import org.asyndgan.nn.kernel.Parameter;
import org.asyndgan.nn.kernel.ParameterVector;
import org.asyndgan.nn.kernel.Workspace;

/**
 * Square convolution [B, I, H, W] → [B, O, H', W'], H' = ⌊(H + 2p − k) / s⌋ + 1.
 *
 * <p>y[b, o, i, j] = bias[o] + Σ w[u, v, c, o] · x[b, c, s·i + u − p, s·j + v − p], a
 * cross-correlation as in PyTorch.
 */
public final class Conv2d implements Layer {

    private final Geometry geometry;
    private final ParameterVector parameters;
    private final Parameter weight;
    private final Bias bias;

    /**
     * Declares {@code name.weight} and, if biased, {@code name.bias}.
     *
     * @param weights the weight initialiser; biases are 0
     */
    public Conv2d(ParameterVector parameters, String name, Geometry geometry, boolean biased, Initializer weights) {
        this(parameters, name, geometry, weights, Bias.zeroIf(biased));
    }

    /** Declares {@code name.weight} and, if it has an initialiser, {@code name.bias}. */
    public Conv2d(
            ParameterVector parameters,
            String name,
            Geometry geometry,
            Initializer weights,
            Optional<Initializer> biases) {
        this.parameters = parameters;
        this.geometry = geometry;
        int k = geometry.kernel();
        this.weight = parameters.declare(name + ".weight", weights, k, k, geometry.inputs(), geometry.outputs());
        this.bias = Bias.declare(parameters, name, geometry.outputs(), biases);
    }

    public Geometry geometry() {
        return geometry;
    }

    /** The weight, [kH, kW, I, O]. */
    public Parameter weight() {
        return weight;
    }

    /** The bias [O], if there is one. */
    public Optional<Parameter> bias() {
        return bias.parameter();
    }

    /**
     * Sizes of a convolution.
     *
     * @param inputs channels I
     * @param outputs channels O
     * @param padding padding width p on each side
     */
    public record Geometry(int inputs, int outputs, int kernel, int stride, int padding, Padding paddingMode) {

        /** Stride 1 with zero padding that preserves height and width. */
        public static Geometry same(int inputs, int outputs, int kernel) {
            return new Geometry(inputs, outputs, kernel, 1, kernel / 2, Padding.ZERO);
        }

        /** Stride 1 with reflection padding that preserves height and width. */
        public static Geometry reflected(int inputs, int outputs, int kernel) {
            return new Geometry(inputs, outputs, kernel, 1, kernel / 2, Padding.REFLECT);
        }

        /** The convolution's shape for an input, with {@code zeros} pixels of implicit zero padding. */
        ConvolutionShape over(FeatureMaps maps, int zeros) {
            return new ConvolutionShape(
                    maps.batch(), inputs, outputs, maps.height(), maps.width(), kernel, stride, zeros);
        }

        /** Creates a strided convolution's geometry with zero padding. */
        public static Geometry strided(int inputs, int outputs, int kernel, int stride, int padding) {
            return new Geometry(inputs, outputs, kernel, stride, padding, Padding.ZERO);
        }
    }

    @Override
    public int outputChannels(int inputChannels) {
        return geometry.outputs();
    }

    @Override
    public boolean allowsInPlace(Operator next) {
        return true;
    }

    @Override
    public Stage bind(Workspace workspace, Signal input) {
        requireChannels(geometry.inputs(), input.value());
        if (geometry.paddingMode() == Padding.REFLECT) {
            requireMirror(input.value());
        }
        if (geometry.kernel() > 1 && geometry.inputs() <= FewChannelInput.MAX_CHANNELS) {
            return new FewChannelInput(workspace, input, this, bias);
        }
        if (geometry.kernel() > 1 && geometry.stride() == 1 && geometry.outputs() <= FewChannelOutput.MAX_CHANNELS) {
            return new FewChannelOutput(workspace, input, this, bias);
        }
        return new Bound(workspace, input);
    }

    static void requireChannels(int expected, FeatureMaps x) {
        if (x.channels() != expected) {
            throw new IllegalArgumentException(
                    "A convolution of " + expected + " channels was given " + x + "; axis 1 (C) must agree");
        }
    }

    private void requireMirror(FeatureMaps x) {
        int padding = geometry.padding();
        if (x.height() <= padding || x.width() <= padding) {
            throw new IllegalArgumentException("A map of " + x.height() + " × " + x.width()
                    + " pixels is too small for reflection padding of " + padding + " pixels; use larger images");
        }
    }

    Convolution convolution(Workspace workspace, ConvolutionShape shape, Optional<Parameter> nativeBias) {
        return new Convolution(workspace, shape, parameters, weight, nativeBias, /* isTransposed= */ false);
    }

    private final class Bound implements Stage {

        private final Signal input;
        private final Signal output;
        /** Applies reflection padding. Empty for zero padding, which the native convolution handles itself. */
        private final Optional<Padder> border;

        private final Convolution convolution;

        Bound(Workspace workspace, Signal input) {
            this.input = input;
            FeatureMaps x = input.value();
            this.border = geometry.paddingMode() == Padding.REFLECT && geometry.padding() > 0
                    ? Optional.of(Padder.around(workspace, geometry, x, x.batch()))
                    : Optional.empty();
            ConvolutionShape shape = border.map(mirrored -> geometry.over(mirrored.padded(), 0))
                    .orElseGet(() -> geometry.over(x, geometry.padding()));
            this.convolution = convolution(workspace, shape, bias.parameter());
            this.output = Signal.allocate(
                    workspace, x.batch(), geometry.outputs(), shape.outputHeight(), shape.outputWidth());
        }

        @Override
        public Signal output() {
            return output;
        }

        @Override
        public void forward(long[] sampleSeeds) {
            border.ifPresentOrElse(
                    mirrored -> mirrored.load(input.value(), convolution),
                    () -> convolution.input().load(input.value()));
            convolution.forward();
            convolution.output().store(output.value());
        }

        @Override
        public void backward(Wanted wanted) {
            convolution.output().load(output.gradient());
            convolution.backward(wanted.input(), wanted.parameters());
            if (wanted.input()) {
                border.ifPresentOrElse(
                        mirrored -> mirrored.store(convolution, input.gradient()),
                        () -> convolution.inputGradient().store(input.gradient()));
            }
            if (wanted.parameters()) {
                convolution.addWeightGradient();
                bias.addGradient(output.gradient());
            }
        }
    }
}
