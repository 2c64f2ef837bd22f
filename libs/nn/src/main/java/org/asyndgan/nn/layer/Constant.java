package org.asyndgan.nn.layer;

import java.util.List;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.nn.kernel.FeatureMaps;

/** A fixed tensor [B, C, H, W]. It has no operands. */
public record Constant(FloatTensor tensor) implements LinearOperator {

    @Override
    public BatchShape shape(List<FeatureMaps> operands) {
        return BatchShape.of(tensor);
    }

    @Override
    public void forward(List<FeatureMaps> operands, FeatureMaps y) {
        tensor.copyTo(0, y.values(), 0, y.size());
    }

    @Override
    public void backward(int operand, FeatureMaps dy, FeatureMaps dx, boolean accumulates) {
        throw new IllegalArgumentException("A constant has no operand " + operand);
    }
}
