package org.asyndgan.nn.kernel;

import java.util.Optional;
import org.nd4j.linalg.api.ndarray.INDArray;

/** An implementation of convolution on native operands. */
interface ConvolutionKernel {

    /** Computes y from x. */
    void forward();

    /** Computes ∂L/∂x, ∂L/∂w or both from x and ∂L/∂y. One that is not wanted may be overwritten. */
    void backward(boolean wantsInput, boolean wantsWeight);

    /**
     * The operands of a convolution, in native memory.
     *
     * @param weight [kH, kW, I, O]
     * @param output holds y in the forward pass and ∂L/∂y in the backward pass
     */
    record Operands(
            NativeArray input,
            INDArray weight,
            Optional<INDArray> bias,
            NativeArray output,
            NativeArray inputGradient,
            INDArray weightGradient) {

        boolean hasBackward() {
            return !inputGradient.equals(NativeArray.NONE);
        }
    }
}
