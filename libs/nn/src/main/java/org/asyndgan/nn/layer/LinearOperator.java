package org.asyndgan.nn.layer;

import java.util.List;
import org.asyndgan.nn.kernel.FeatureMaps;

/** A linear or affine function without parameters. Its backward pass reads neither its operands nor its result. */
public sealed interface LinearOperator extends Operator
        permits Add,
                Affine,
                AveragePool,
                BatchSum,
                BinomialFilter,
                Concat,
                Constant,
                GlobalAveragePool,
                PixelShuffle,
                Slice,
                Upsample {

    /**
     * Returns the size of the result; by default that of the first operand.
     *
     * @throws IllegalArgumentException if the operands' sizes do not fit
     */
    default BatchShape shape(List<FeatureMaps> operands) {
        return BatchShape.of(operands.get(0));
    }

    void forward(List<FeatureMaps> operands, FeatureMaps y);

    /**
     * Computes the gradient of one operand, and leaves {@code dy} unchanged.
     *
     * @param accumulates whether to add to {@code dx} instead of replacing it
     */
    void backward(int operand, FeatureMaps dy, FeatureMaps dx, boolean accumulates);
}
