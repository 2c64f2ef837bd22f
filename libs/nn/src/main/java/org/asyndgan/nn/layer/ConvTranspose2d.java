package org.asyndgan.nn.layer;

import java.util.Optional;
import org.asyndgan.nn.kernel.Convolution;
import org.asyndgan.nn.kernel.ConvolutionShape;
import org.asyndgan.nn.kernel.FeatureMaps;
import org.asyndgan.nn.kernel.Initializer;
import org.asyndgan.nn.kernel.ParallelFor;
import org.asyndgan.nn.kernel.Parameter;
import org.asyndgan.nn.kernel.ParameterVector;
import org.asyndgan.nn.kernel.Workspace;

/**
 * Transposed 3 × 3 convolution of stride 2 that doubles height and width: [B, I, H, W] → [B, O, 2H, 2W] (PyTorch:
 * padding 1, output_padding 1).
 *
 * <p>Computed as the input gradient of the strided convolution from O to I channels; the library's own deconvolution
 * was measured an order of magnitude slower. The weight is that convolution's, [3, 3, O, I].
 */
public final class ConvTranspose2d implements Layer {

    public static final int KERNEL = 3;
    public static final int STRIDE = 2;
    public static final int PADDING = 1;

    private final int inputs;
    private final int outputs;
    private final ParameterVector parameters;
    private final Parameter weight;
    private final Bias bias;

    /** Declares {@code name.weight} and, if biased, {@code name.bias}. */
    public ConvTranspose2d(
            ParameterVector parameters, String name, int inputs, int outputs, boolean biased, Initializer weights) {
        this.inputs = inputs;
        this.outputs = outputs;
        this.parameters = parameters;
        this.weight = parameters.declare(name + ".weight", weights, KERNEL, KERNEL, outputs, inputs);
        this.bias = Bias.declare(parameters, name, outputs, Bias.zeroIf(biased));
    }

    /** The weight, [3, 3, O, I]. */
    public Parameter weight() {
        return weight;
    }

    /** The bias [O], if there is one. */
    public Optional<Parameter> bias() {
        return bias.parameter();
    }

    @Override
    public int outputChannels(int inputChannels) {
        return outputs;
    }

    @Override
    public boolean allowsInPlace(Operator next) {
        return true;
    }

    @Override
    public Stage bind(Workspace workspace, Signal input) {
        return new Bound(workspace, input);
    }

    private final class Bound implements Stage {

        private final Signal input;
        private final Signal output;
        private final Convolution adjoint;

        Bound(Workspace workspace, Signal input) {
            this.input = input;
            FeatureMaps x = input.value();
            Conv2d.requireChannels(inputs, x);
            var shape = new ConvolutionShape(
                    x.batch(),
                    /* inputs= */ outputs,
                    /* outputs= */ inputs,
                    2 * x.height(),
                    2 * x.width(),
                    KERNEL,
                    STRIDE,
                    PADDING);
            this.adjoint =
                    new Convolution(workspace, shape, parameters, weight, Optional.empty(), /* isTransposed= */ true);
            this.output = Signal.allocate(workspace, x.batch(), outputs, 2 * x.height(), 2 * x.width());
        }

        @Override
        public Signal output() {
            return output;
        }

        @Override
        public void forward(long[] sampleSeeds) {
            adjoint.output().load(input.value());
            adjoint.backward(true, false);
            adjoint.inputGradient().store(output.value());
            if (bias.parameter().isPresent()) {
                addBias(output.value());
            }
        }

        private void addBias(FeatureMaps y) {
            ParallelFor.share(y.planes(), y.size(), (from, to) -> {
                for (int p = from; p < to; p++) {
                    float term = bias.of(p % outputs);
                    int end = (p + 1) * y.plane();
                    float[] values = y.values();
                    for (int i = p * y.plane(); i < end; i++) {
                        values[i] += term;
                    }
                }
            });
        }

        @Override
        public void backward(Wanted wanted) {
            adjoint.input().load(output.gradient());
            if (wanted.parameters()) {
                adjoint.output().load(input.value());
                adjoint.backward(false, true);
                adjoint.addWeightGradient();
                bias.addGradient(output.gradient());
            }
            if (wanted.input()) {
                adjoint.forward();
                adjoint.output().store(input.gradient());
            }
        }
    }
}
