package org.asyndgan.nn.kernel;

import java.util.Optional;
import org.asyndgan.nn.kernel.ConvolutionKernel.Passes;
import org.nd4j.linalg.api.ndarray.INDArray;

/**
 * A convolution bound to one shape. Computes y = x ⋆ w + bias, and the gradients ∂L/∂x and ∂L/∂w from ∂L/∂y.
 *
 * <p>Operands are {@link NativeMaps}, which the caller copies from and to feature maps. The output and its
 * gradient share one buffer. Weights are [kH, kW, in, out], the layout for which oneDNN is fast.
 */
public final class Convolution {

    private final ParameterVector parameters;
    private final Parameter weight;
    private final Optional<ColumnsAsChannelsWeight> packed;
    private final ConvolutionKernel kernel;

    /**
     * Binds a convolution. If the shape's kernel is k × 1 and the weight's is k × k, the columns are packed as channels.
     *
     * @param isTransposed whether the layer's forward pass is this convolution's backward pass
     */
    public Convolution(
            Workspace workspace,
            ConvolutionShape shape,
            ParameterVector parameters,
            Parameter weight,
            Optional<Parameter> bias,
            boolean isTransposed) {
        this.parameters = parameters;
        this.weight = weight;
        this.packed = shape.kernel().across() < weight.shape().get(1)
                ? Optional.of(new ColumnsAsChannelsWeight(workspace, parameters, weight, shape))
                : Optional.empty();
        Passes passes = isTransposed ? Passes.ADJOINT : workspace.hasBackward() ? Passes.TRAINING : Passes.FORWARD;
        this.kernel =
                workspace.isMeasuring() ? measured(workspace, shape, passes) : kernel(workspace, shape, bias, passes);
    }

    private ConvolutionKernel kernel(
            Workspace workspace, ConvolutionShape shape, Optional<Parameter> bias, Passes passes) {
        INDArray w = packed.map(ColumnsAsChannelsWeight::value).orElseGet(() -> parameters.nativeValue(weight));
        INDArray dw = packed.map(ColumnsAsChannelsWeight::gradient).orElseGet(() -> parameters.nativeGradient(weight));
        var weights = new ConvolutionKernel.Weights(w, bias.map(parameters::nativeValue), dw);
        return BlockedConvolution.fits(shape) && !NativeLibrary.isOnGpu() && BlockedConvolution.isVectorised(shape)
                ? workspace.own(new BlockedConvolution(workspace, shape, weights, parameters::version, passes))
                : new Nd4jConvolution(workspace, shape, parameters, weight, packed.isPresent(), weights, passes);
    }

    private ConvolutionKernel measured(Workspace workspace, ConvolutionShape shape, Passes passes) {
        if (BlockedConvolution.fits(shape)) {
            BlockedConvolution.measure(workspace, shape, passes);
        } else {
            Nd4jConvolution.measure(workspace, shape, packed.isPresent(), passes);
        }
        return null;
    }

    /** The operand x. */
    public NativeMaps input() {
        return kernel.input();
    }

    /** The result y of the forward pass, and the operand ∂L/∂y of the backward pass. */
    public NativeMaps output() {
        return kernel.output();
    }

    /** The result ∂L/∂x. */
    public NativeMaps inputGradient() {
        return kernel.inputGradient();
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
