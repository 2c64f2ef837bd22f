package org.asyndgan.nn.kernel;

import java.util.Optional;
import org.nd4j.linalg.api.ndarray.INDArray;

/**
 * A convolution bound to one shape. Computes y = x ⋆ w + bias, and the gradients ∂L/∂x and ∂L/∂w from ∂L/∂y.
 *
 * <p>Operands are {@link NativeArray}s, which the caller copies from and to feature maps. The output and its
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

    /**
     * Binds a convolution. If the shape's kernel is k × 1 and the weight's is k × k, the columns are packed as channels.
     *
     * @param keepsInput whether the input buffer stays valid until the backward pass. It does not for a transposed
     *     convolution, whose forward pass is this one's backward pass
     */
    public Convolution(
            Workspace workspace,
            ConvolutionShape shape,
            ParameterVector parameters,
            Parameter weight,
            Optional<Parameter> bias,
            boolean keepsInput) {
        this.parameters = parameters;
        this.weight = weight;
        this.packed = shape.kernel().across() < weight.shape().get(1)
                ? Optional.of(new ColumnsAsChannelsWeight(workspace, parameters, weight, shape))
                : Optional.empty();
        long[] in = {shape.batch(), shape.inputs(), shape.height(), shape.width()};
        long[] out = {shape.batch(), shape.outputs(), shape.outputHeight(), shape.outputWidth()};
        this.input = keepsInput && workspace.hasBackward() ? workspace.array(in) : workspace.staging("input", in);
        this.inputGradient =
                workspace.hasBackward() || !keepsInput ? workspace.staging("inputGradient", in) : NativeArray.NONE;
        this.output = workspace.staging("output", out);
        this.kernel = workspace.isMeasuring() ? measured(workspace, shape) : kernel(workspace, shape, bias);
    }

    private ConvolutionKernel kernel(Workspace workspace, ConvolutionShape shape, Optional<Parameter> bias) {
        INDArray w = packed.map(ColumnsAsChannelsWeight::value).orElseGet(() -> parameters.nativeValue(weight));
        INDArray dw = packed.map(ColumnsAsChannelsWeight::gradient).orElseGet(() -> parameters.nativeGradient(weight));
        var operands =
                new ConvolutionKernel.Operands(input, w, bias.map(parameters::nativeValue), output, inputGradient, dw);
        return BlockedConvolution.fits(shape) && !NativeLibrary.isOnGpu() && BlockedConvolution.isVectorised(shape)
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

    /** The operand x. */
    public NativeArray input() {
        return input;
    }

    /** The result y of the forward pass, and the operand ∂L/∂y of the backward pass. */
    public NativeArray output() {
        return output;
    }

    /** The result ∂L/∂x. */
    public NativeArray inputGradient() {
        return inputGradient;
    }

    /** Computes y from x. */
    public void forward() {
        packed.ifPresent(ColumnsAsChannelsWeight::refresh);
        kernel.forward();
    }

    /** Computes ∂L/∂x, ∂L/∂w, both or neither from x and ∂L/∂y. One that is not wanted may be overwritten. */
    public void backward(boolean wantsInput, boolean wantsWeight) {
        if (wantsInput) {
            packed.ifPresent(ColumnsAsChannelsWeight::refresh);
        }
        if (wantsInput || wantsWeight) {
            kernel.backward(wantsInput, wantsWeight);
        }
    }

    /** Adds ∂L/∂w of the last backward call to the network's gradient. */
    public void addWeightGradient() {
        packed.ifPresentOrElse(ColumnsAsChannelsWeight::addGradient, () -> parameters.collectGradient(weight));
    }
}
