package org.asyndgan.nn.layer;

import java.util.List;
import org.asyndgan.nn.kernel.FeatureMaps;
import org.asyndgan.nn.kernel.ParallelFor;

/** 2 × 2 average pooling: [B, C, H, W] → [B, C, H/2, W/2]. */
public record AveragePool() implements LinearOperator {

    @Override
    public BatchShape shape(List<FeatureMaps> operands) {
        FeatureMaps x = operands.get(0);
        MaxPool.requireEvenSides(x);
        return new BatchShape(x.batch(), x.height() / 2, x.width() / 2);
    }

    @Override
    public void forward(List<FeatureMaps> operands, FeatureMaps y) {
        float[] x = operands.get(0).values();
        float[] means = y.values();
        int width = y.width();
        ParallelFor.share(y.planes() * y.height(), x.length, (from, to) -> {
            for (int line = from; line < to; line++) {
                for (int i = 0; i < width; i++) {
                    int top = 4 * line * width + 2 * i;
                    int bottom = top + 2 * width;
                    means[line * width + i] = (x[top] + x[top + 1] + x[bottom] + x[bottom + 1]) / 4;
                }
            }
        });
    }

    @Override
    public void backward(int operand, FeatureMaps dy, FeatureMaps dx, boolean accumulates) {
        float[] target = dx.values();
        ParallelFor.share(dx.planes() * dx.height(), dx.size(), (from, to) -> {
            for (int line = from; line < to; line++) {
                for (int i = 0; i < dx.width(); i++) {
                    float share = dy.values()[line / 2 * dy.width() + i / 2] / 4;
                    int at = line * dx.width() + i;
                    target[at] = accumulates ? target[at] + share : share;
                }
            }
        });
    }
}
