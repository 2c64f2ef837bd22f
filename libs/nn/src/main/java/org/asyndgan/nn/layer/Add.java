package org.asyndgan.nn.layer;

import java.util.List;
import org.asyndgan.nn.kernel.FeatureMaps;

/** The sum y = a + b. If b is [B, C, 1, 1], it is broadcast over the pixels of a. */
public record Add() implements LinearOperator {

    @Override
    public boolean worksInPlace() {
        return true;
    }

    @Override
    public BatchShape shape(List<FeatureMaps> operands) {
        FeatureMaps a = operands.get(0);
        FeatureMaps b = operands.get(1);
        if (b.plane() != 1 && !BatchShape.of(a).equals(BatchShape.of(b))) {
            throw new IllegalArgumentException("Cannot add " + b + " to " + a + "; height and width must agree");
        }
        return BatchShape.of(a);
    }

    @Override
    public void forward(List<FeatureMaps> operands, FeatureMaps y) {
        operands.get(0).writeTo(y, /* accumulates= */ false);
        FeatureMaps b = operands.get(1);
        if (b.plane() == y.plane()) {
            b.writeTo(y, /* accumulates= */ true);
            return;
        }
        for (int map = 0; map < y.planes(); map++) {
            y.addToMap(map, b.values()[map]);
        }
    }

    @Override
    public void backward(int operand, FeatureMaps dy, FeatureMaps dx, boolean accumulates) {
        if (dx.plane() == dy.plane()) {
            dy.writeTo(dx, accumulates);
            return;
        }
        for (int map = 0; map < dy.planes(); map++) {
            float sum = (float) Sums.sum(dy.values(), map * dy.plane(), dy.plane());
            dx.values()[map] = accumulates ? dx.values()[map] + sum : sum;
        }
    }
}
