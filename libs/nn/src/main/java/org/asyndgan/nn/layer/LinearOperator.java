package org.asyndgan.nn.layer;

import java.util.List;
import org.asyndgan.nn.kernel.FeatureMaps;

/** A linear function without parameters. Its backward pass reads neither its operands nor its result. */
public sealed interface LinearOperator extends Operator permits Add, AveragePool, BinomialFilter, Concat, Upsample {

    /**
     * Returns the size of the result.
     *
     * @throws IllegalArgumentException if the operands' sizes do not fit
     */
    BatchShape shape(List<FeatureMaps> operands);

    void forward(List<FeatureMaps> operands, FeatureMaps y);

    /**
     * Computes the gradient of one operand, and leaves {@code dy} unchanged.
     *
     * @param accumulates whether to add to {@code dx} instead of replacing it
     */
    void backward(int operand, FeatureMaps dy, FeatureMaps dx, boolean accumulates);
}
