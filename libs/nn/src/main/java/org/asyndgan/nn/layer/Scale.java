package org.asyndgan.nn.layer;

import java.util.List;
import org.asyndgan.nn.kernel.FeatureMaps;
import org.asyndgan.nn.kernel.ParallelFor;

/** Multiplication by a constant, y = factor · x. */
public record Scale(float factor) implements LinearOperator {

    @Override
    public void forward(List<FeatureMaps> operands, FeatureMaps y) {
        backward(0, operands.get(0), y, /* accumulates= */ false);
    }

    @Override
    public void backward(int operand, FeatureMaps dy, FeatureMaps dx, boolean accumulates) {
        float[] source = dy.values();
        float[] target = dx.values();
        ParallelFor.share(target.length, target.length, (from, to) -> {
            if (accumulates) {
                for (int i = from; i < to; i++) {
                    target[i] += factor * source[i];
                }
            } else {
                for (int i = from; i < to; i++) {
                    target[i] = factor * source[i];
                }
            }
        });
    }
}
