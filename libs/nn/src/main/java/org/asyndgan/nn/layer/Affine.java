package org.asyndgan.nn.layer;

import java.util.List;
import org.asyndgan.nn.kernel.FeatureMaps;
import org.asyndgan.nn.kernel.ParallelFor;

/** Multiplies by one number and adds another: y = factor · x + offset. */
public record Affine(float factor, float offset) implements LinearOperator {

    @Override
    public void forward(List<FeatureMaps> operands, FeatureMaps y) {
        write(operands.get(0).values(), offset, y.values());
    }

    @Override
    public void backward(int operand, FeatureMaps dy, FeatureMaps dx, boolean accumulates) {
        float[] source = dy.values();
        float[] target = dx.values();
        if (!accumulates) {
            write(source, 0, target);
            return;
        }
        ParallelFor.share(target.length, target.length, (from, to) -> {
            for (int i = from; i < to; i++) {
                target[i] += factor * source[i];
            }
        });
    }

    private void write(float[] source, float shift, float[] target) {
        ParallelFor.share(target.length, target.length, (from, to) -> {
            for (int i = from; i < to; i++) {
                target[i] = factor * source[i] + shift;
            }
        });
    }
}
