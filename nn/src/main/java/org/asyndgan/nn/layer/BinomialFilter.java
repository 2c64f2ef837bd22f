package org.asyndgan.nn.layer;

import java.util.List;
import org.asyndgan.nn.kernel.FeatureMaps;
import org.asyndgan.nn.kernel.ParallelFor;

/**
 * Computes y = identity · x + blur · B x in each channel, where B filters both axes with [1 2 1] / 4 and replicates the
 * border. B is symmetric, so the backward pass applies the same filter.
 */
public record BinomialFilter(float identity, float blur) implements LinearOperator {

    @Override
    public BatchShape shape(List<FeatureMaps> operands) {
        FeatureMaps x = operands.get(0);
        return new BatchShape(x.batch(), x.height(), x.width());
    }

    @Override
    public void forward(List<FeatureMaps> operands, FeatureMaps y) {
        filter(operands.get(0), y.values(), /* accumulates= */ false);
    }

    @Override
    public void backward(int operand, FeatureMaps dy, FeatureMaps dx, boolean accumulates) {
        filter(dy, dx.values(), accumulates);
    }

    private void filter(FeatureMaps maps, float[] target, boolean accumulates) {
        float[] source = maps.values();
        int height = maps.height();
        int width = maps.width();
        float weight = blur / 16;
        ParallelFor.share(maps.planes() * height, maps.size(), (from, to) -> {
            for (int line = from; line < to; line++) {
                int at = line * width;
                int above = line % height == 0 ? at : at - width;
                int below = line % height == height - 1 ? at : at + width;
                float centre = source[above] + 2 * source[at] + source[below];
                float left = centre;
                for (int i = 0; i < width; i++) {
                    int next = Math.min(i + 1, width - 1);
                    float right = source[above + next] + 2 * source[at + next] + source[below + next];
                    float value = identity * source[at + i] + weight * (left + 2 * centre + right);
                    target[at + i] = accumulates ? target[at + i] + value : value;
                    left = centre;
                    centre = right;
                }
            }
        });
    }
}
