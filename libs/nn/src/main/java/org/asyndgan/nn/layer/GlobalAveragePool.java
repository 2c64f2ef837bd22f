package org.asyndgan.nn.layer;

import java.util.Arrays;
import java.util.List;
import org.asyndgan.nn.kernel.FeatureMaps;

/** The mean of each map: [B, C, H, W] → [B, C, 1, 1]. */
public record GlobalAveragePool() implements LinearOperator {

    @Override
    public BatchShape shape(List<FeatureMaps> operands) {
        return new BatchShape(operands.get(0).batch(), 1, 1);
    }

    @Override
    public void forward(List<FeatureMaps> operands, FeatureMaps y) {
        FeatureMaps x = operands.get(0);
        for (int map = 0; map < x.planes(); map++) {
            y.values()[map] = (float) (Sums.sum(x.values(), map * x.plane(), x.plane()) / x.plane());
        }
    }

    @Override
    public void backward(int operand, FeatureMaps dy, FeatureMaps dx, boolean accumulates) {
        if (!accumulates) {
            Arrays.fill(dx.values(), 0);
        }
        for (int map = 0; map < dx.planes(); map++) {
            dx.addToMap(map, dy.values()[map] / dx.plane());
        }
    }
}
