package org.asyndgan.nn.layer;

import java.util.List;
import org.asyndgan.nn.kernel.FeatureMaps;
import org.asyndgan.nn.kernel.ParallelFor;

/** Nearest-neighbour upsampling by a factor of 2: [B, C, H, W] → [B, C, 2H, 2W]. */
public record Upsample() implements LinearOperator {

    @Override
    public BatchShape shape(List<FeatureMaps> operands) {
        FeatureMaps x = operands.get(0);
        return new BatchShape(x.batch(), 2 * x.height(), 2 * x.width());
    }

    @Override
    public void forward(List<FeatureMaps> operands, FeatureMaps y) {
        FeatureMaps x = operands.get(0);
        float[] source = x.values();
        float[] target = y.values();
        int width = x.width();
        ParallelFor.share(x.planes() * x.height(), y.size(), (from, to) -> {
            for (int line = from; line < to; line++) {
                int at = 4 * line * width;
                for (int i = 0; i < width; i++) {
                    float value = source[line * width + i];
                    target[at + 2 * i] = value;
                    target[at + 2 * i + 1] = value;
                }
                System.arraycopy(target, at, target, at + 2 * width, 2 * width);
            }
        });
    }

    /** Computes each element of ∂L/∂x as the sum of ∂L/∂y over the corresponding 2 × 2 block. */
    @Override
    public void backward(int operand, FeatureMaps dy, FeatureMaps dx, boolean accumulates) {
        float[] source = dy.values();
        float[] target = dx.values();
        int width = dx.width();
        ParallelFor.share(dx.planes() * dx.height(), dy.size(), (from, to) -> {
            for (int line = from; line < to; line++) {
                for (int i = 0; i < width; i++) {
                    int top = 4 * line * width + 2 * i;
                    int bottom = top + 2 * width;
                    float sum = (source[top] + source[top + 1]) + (source[bottom] + source[bottom + 1]);
                    int at = line * width + i;
                    target[at] = accumulates ? target[at] + sum : sum;
                }
            }
        });
    }
}
