package org.asyndgan.nn.layer;

import java.util.List;
import org.asyndgan.nn.kernel.FeatureMaps;
import org.asyndgan.nn.kernel.ParallelFor;

/**
 * Rearranges channels into pixels (Shi et al. 2016): [B, 4C, H, W] → [B, C, 2H, 2W], with y[c, 2i + u, 2j + v] = x[4c +
 * 2u + v, i, j] as in PyTorch.
 */
public record PixelShuffle() implements LinearOperator {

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
        ParallelFor.share(x.planes() * x.height(), x.size(), (from, to) -> {
            for (int line = from; line < to; line++) {
                int at = shuffledStart(x, line);
                for (int j = 0; j < width; j++) {
                    target[at + 2 * j] = source[line * width + j];
                }
            }
        });
    }

    @Override
    public void backward(int operand, FeatureMaps dy, FeatureMaps dx, boolean accumulates) {
        float[] source = dy.values();
        float[] target = dx.values();
        int width = dx.width();
        ParallelFor.share(dx.planes() * dx.height(), dx.size(), (from, to) -> {
            for (int line = from; line < to; line++) {
                int at = shuffledStart(dx, line);
                for (int j = 0; j < width; j++) {
                    float term = source[at + 2 * j];
                    target[line * width + j] = accumulates ? target[line * width + j] + term : term;
                }
            }
        });
    }

    /** Returns the position in y of the first pixel of a line of x. */
    private static int shuffledStart(FeatureMaps x, int line) {
        int map = line / x.height();
        int shuffledLine = 2 * (map / 4 * x.height() + line % x.height()) + map % 4 / 2;
        return shuffledLine * 2 * x.width() + map % 2;
    }
}
