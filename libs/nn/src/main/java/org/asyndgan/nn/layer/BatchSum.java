package org.asyndgan.nn.layer;

import java.util.Arrays;
import java.util.List;
import org.asyndgan.nn.kernel.FeatureMaps;

/** Sums over samples and pixels: [B, C, H, W] → [1, C, 1, 1]. If the result has one channel, it also sums over C. */
public record BatchSum() implements LinearOperator {

    @Override
    public boolean mixesSamples() {
        return true;
    }

    @Override
    public BatchShape shape(List<FeatureMaps> operands) {
        return new BatchShape(1, 1, 1);
    }

    @Override
    public void forward(List<FeatureMaps> operands, FeatureMaps y) {
        FeatureMaps x = operands.get(0);
        for (int channel = 0; channel < y.channels(); channel++) {
            double sum = 0;
            for (int map = channel; map < x.planes(); map += y.channels()) {
                sum += Sums.sum(x.values(), map * x.plane(), x.plane());
            }
            y.values()[channel] = (float) sum;
        }
    }

    @Override
    public void backward(int operand, FeatureMaps dy, FeatureMaps dx, boolean accumulates) {
        if (!accumulates) {
            Arrays.fill(dx.values(), 0);
        }
        for (int map = 0; map < dx.planes(); map++) {
            dx.addToMap(map, dy.values()[map % dy.channels()]);
        }
    }
}
