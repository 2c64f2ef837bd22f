package org.asyndgan.nn.kernel;

import java.util.Optional;
import org.nd4j.linalg.api.ndarray.INDArray;

/**
 * A convolution bound to one shape. Computes y = x ⋆ w + bias, and the gradients ∂L/∂x and ∂L/∂w from ∂L/∂y.
 *
 * <p>Operands are native: {@code load…} and {@code store…} copy them from and to feature maps. The output and its
 * gradient share one buffer. Weights are [kH, kW, in, out] and maps [B, C, H, W], the layouts for which oneDNN is fast.
 */
public final class Convolution {

    private final ParameterVector parameters;
    private final Parameter weight;
    private final Optional<ColumnsAsChannelsWeight> packed;
    private final NativeArray input;
    private final NativeArray inputGradient;
    private final NativeArray output;
    private final ConvolutionKernel kernel;

    /** Binds a convolution; with {@code keepsInput} the input buffer stays valid until the backward pass. */
    public Convolution(
            Workspace workspace,
            ConvolutionShape shape,
            ParameterVector parameters,
            Parameter weight,
            Optional<Parameter> bias,
            boolean keepsInput) {
        this(workspace, shape, parameters, weight, Optional.empty(), bias, keepsInput);
    }

    /** A kH × 1 convolution whose kernel columns are packed into input or output channels. */
    public static Convolution packed(
            Workspace workspace,
            ConvolutionShape shape,
            ParameterVector parameters,
            Parameter weight,
            ColumnsAsChannels layout,
            Optional<Parameter> bias) {
        var packed = new ColumnsAsChannelsWeight(workspace, parameters, weight, layout);
        return new Convolution(workspace, shape, parameters, weight, Optional.of(packed), bias, true);
    }

    private Convolution(
            Workspace workspace,
            ConvolutionShape shape,
            ParameterVector parameters,
            Parameter weight,
            Optional<ColumnsAsChannelsWeight> packed,
            Optional<Parameter> bias,
            boolean keepsInput) {
        this.parameters = parameters;
        this.weight = weight;
        this.packed = packed;
        long[] in = {shape.batch(), shape.inputs(), shape.height(), shape.width()};
        long[] out = {shape.batch(), shape.outputs(), shape.outputHeight(), shape.outputWidth()};
        this.input = keepsInput ? workspace.array(in) : workspace.staging("input", in);
        this.inputGradient = workspace.staging("inputGradient", in);
        this.output = workspace.staging("output", out);
        this.kernel = workspace.isMeasuring() ? measured(workspace, shape) : kernel(workspace, shape, bias);
    }

    private ConvolutionKernel kernel(Workspace workspace, ConvolutionShape shape, Optional<Parameter> bias) {
        INDArray w = packed.map(ColumnsAsChannelsWeight::value).orElseGet(() -> parameters.nativeValue(weight));
        INDArray dw = packed.map(ColumnsAsChannelsWeight::gradient).orElseGet(() -> parameters.nativeGradient(weight));
        var operands =
                new ConvolutionKernel.Operands(input, w, bias.map(parameters::nativeValue), output, inputGradient, dw);
        return BlockedConvolution.fits(shape) && !NativeLibrary.isOnGpu()
                ? workspace.own(new BlockedConvolution(workspace, shape, operands))
                : new Nd4jConvolution(workspace, shape, parameters, weight, packed.isPresent(), operands);
    }

    private ConvolutionKernel measured(Workspace workspace, ConvolutionShape shape) {
        if (BlockedConvolution.fits(shape)) {
            BlockedConvolution.measure(workspace, shape);
        } else {
            Nd4jConvolution.measure(workspace, shape, packed.isPresent());
        }
        return null;
    }

    /** Copies x into the native input buffer. */
    public void loadInput(FeatureMaps x) {
        input.load(x.values());
    }

    /** Copies a range of x into the native input buffer, so that several threads can each load a part. */
    public void loadInput(int position, float[] source, int from, int length) {
        input.load(position, source, from, length);
    }

    /** Computes y from x. */
    public void forward() {
        packed.ifPresent(ColumnsAsChannelsWeight::refresh);
        kernel.forward();
    }

    /** Copies the native output buffer into y. */
    public void storeOutput(FeatureMaps y) {
        output.store(y.values());
    }

    /** Copies a range of the output y into {@code target}. */
    public void storeOutput(int position, float[] target, int from, int length) {
        output.store(position, target, from, length);
    }

    /** Copies y or ∂L/∂y into the native output buffer. */
    public void loadOutput(FeatureMaps y) {
        output.load(y.values());
    }

    /** Copies a range of y or ∂L/∂y from {@code source} into the native output buffer. */
    public void loadOutput(int position, float[] source, int from, int length) {
        output.load(position, source, from, length);
    }

    /** Computes ∂L/∂x, ∂L/∂w, both or neither from x and ∂L/∂y. One that is not wanted may be overwritten. */
    public void backward(boolean wantsInput, boolean wantsWeight) {
        if (wantsInput) {
            packed.ifPresent(ColumnsAsChannelsWeight::refresh);
        }
        if (wantsInput && wantsWeight) {
            kernel.backward();
        } else if (wantsInput) {
            kernel.backwardInput();
        } else if (wantsWeight) {
            kernel.backwardWeight();
        }
    }

    /** Copies the input gradient ∂L/∂x into {@code dx}. */
    public void storeInputGradient(FeatureMaps dx) {
        inputGradient.store(dx.values());
    }

    /** Copies a range of ∂L/∂x into {@code target}. */
    public void storeInputGradient(int position, float[] target, int from, int length) {
        inputGradient.store(position, target, from, length);
    }

    /** Adds ∂L/∂w of the last backward call to the network's gradient. */
    public void addWeightGradient() {
        packed.ifPresentOrElse(ColumnsAsChannelsWeight::addGradient, () -> parameters.collectGradient(weight));
    }
}
