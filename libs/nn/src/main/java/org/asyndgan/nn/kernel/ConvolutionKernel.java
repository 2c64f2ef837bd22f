package org.asyndgan.nn.kernel;

import java.util.Optional;
import org.nd4j.linalg.api.ndarray.INDArray;

/** An implementation of convolution on native operands. */
interface ConvolutionKernel {

    /** The operand x. */
    NativeMaps input();

    /** The result y of the forward pass, and the operand ∂L/∂y of the backward pass. */
    NativeMaps output();

    /** The result ∂L/∂x. */
    NativeMaps inputGradient();

    /** Computes y from x. */
    void forward();

    /** Computes ∂L/∂x, ∂L/∂w or both from x and ∂L/∂y. One that is not wanted may be overwritten. */
    void backward(boolean wantsInput, boolean wantsWeight);

    /**
     * The parameters of a convolution, in native memory.
     *
     * @param weight [kH, kW, I, O]
     */
    record Weights(INDArray weight, Optional<INDArray> bias, INDArray gradient) {}

    /** What a kernel must compute, and keep. */
    enum Passes {
        FORWARD,
        /** Also the backward pass, until which x must stay valid. */
        TRAINING,
        /** Either pass, directly after its operands are loaded. */
        ADJOINT
    }
}
