package org.asyndgan.nn.layer;

import java.util.Arrays;
import java.util.List;
import org.asyndgan.nn.kernel.FeatureMaps;

/** Selects the result's number of channels, starting at {@code firstChannel}. */
public record Slice(int firstChannel) implements LinearOperator {

    @Override
    public void forward(List<FeatureMaps> operands, FeatureMaps y) {
        operands.get(0).copyChannels(firstChannel, y, 0, y.channels());
    }

    @Override
    public void backward(int operand, FeatureMaps dy, FeatureMaps dx, boolean accumulates) {
        if (accumulates) {
            dy.addChannels(0, dx, firstChannel, dy.channels());
        } else {
            Arrays.fill(dx.values(), 0);
            dy.copyChannels(0, dx, firstChannel, dy.channels());
        }
    }
}
