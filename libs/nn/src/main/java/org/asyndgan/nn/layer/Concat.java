package org.asyndgan.nn.layer;

import java.util.List;
import org.asyndgan.nn.kernel.FeatureMaps;

/** Channel concatenation y = [a, b]: [B, C, H, W] and [B, F, H, W] → [B, C + F, H, W]. */
public record Concat() implements LinearOperator {

    @Override
    public BatchShape shape(List<FeatureMaps> operands) {
        FeatureMaps a = operands.get(0);
        FeatureMaps b = operands.get(1);
        if (!BatchShape.of(a).equals(BatchShape.of(b))) {
            throw new IllegalArgumentException("Cannot concatenate " + a + " and " + b
                    + "; height and width must agree, so they must be divisible by 2 at every level");
        }
        return BatchShape.of(a);
    }

    @Override
    public void forward(List<FeatureMaps> operands, FeatureMaps y) {
        FeatureMaps a = operands.get(0);
        FeatureMaps b = operands.get(1);
        a.copyChannels(0, y, 0, a.channels());
        b.copyChannels(0, y, a.channels(), b.channels());
    }

    @Override
    public void backward(int operand, FeatureMaps dy, FeatureMaps dx, boolean accumulates) {
        int firstChannel = operand == 0 ? 0 : dy.channels() - dx.channels();
        if (accumulates) {
            dy.addChannels(firstChannel, dx, 0, dx.channels());
        } else {
            dy.copyChannels(firstChannel, dx, 0, dx.channels());
        }
    }
}
