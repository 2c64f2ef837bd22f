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
        int plane = maps.plane();
        float gain = identity;
        int width = maps.width();
        float weight = blur / 16;
        ParallelFor.share(maps.planes(), maps.size(), (from, to) -> {
            // Separate arrays with equal indices let the JIT compiler vectorise the loops.
            float[] own = new float[plane];
            float[] before = new float[plane];
            float[] after = new float[plane];
            float[] sums = new float[plane];
            for (int at = from * plane; at < to * plane; at += plane) {
                System.arraycopy(source, at, own, 0, plane);
                neighbours(own, width, plane, before, after);
                for (int i = 0; i < plane; i++) {
                    sums[i] = before[i] + 2 * own[i] + after[i];
                }
                neighbours(sums, 1, width, before, after);
                for (int i = 0; i < plane; i++) {
                    sums[i] = gain * own[i] + weight * (before[i] + 2 * sums[i] + after[i]);
                }
                for (int i = 0; accumulates && i < plane; i++) {
                    sums[i] += target[at + i];
                }
                System.arraycopy(sums, 0, target, at, plane);
            }
        });
    }

    /** Shifts x by {@code step} in both directions. The ends of each segment of this length are replicated. */
    private static void neighbours(float[] x, int step, int length, float[] before, float[] after) {
        System.arraycopy(x, 0, before, step, x.length - step);
        System.arraycopy(x, step, after, 0, x.length - step);
        for (int i = 0; i < step; i++) {
            for (int first = i; first < x.length; first += length) {
                before[first] = x[first];
                after[first + length - step] = x[first + length - step];
            }
        }
    }
}
