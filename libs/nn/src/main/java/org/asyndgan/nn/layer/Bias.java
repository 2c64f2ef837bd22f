package org.asyndgan.nn.layer;

import java.util.Optional;
import org.asyndgan.nn.kernel.FeatureMaps;
import org.asyndgan.nn.kernel.Initializer;
import org.asyndgan.nn.kernel.ParallelFor;
import org.asyndgan.nn.kernel.Parameter;
import org.asyndgan.nn.kernel.ParameterVector;

/**
 * The optional per-channel bias of a convolution, initialised to 0.
 *
 * @param parameter [O], if the convolution has a bias
 */
record Bias(ParameterVector parameters, Optional<Parameter> parameter) {

    static Bias declare(ParameterVector parameters, String name, int outputs, boolean biased) {
        return new Bias(
                parameters,
                biased
                        ? Optional.of(parameters.declare(name + ".bias", new Initializer.Constant(0), outputs))
                        : Optional.empty());
    }

    /** The bias of a channel; 0 if there is none. */
    float of(int channel) {
        return parameter.isPresent() ? parameters.values()[parameter.get().offset() + channel] : 0;
    }

    /** Accumulates the bias gradient, ∂L/∂bias[o] = Σ ∂L/∂y[b, o, i, j]. */
    void addGradient(FeatureMaps dy) {
        addGradient(dy, 0, dy.batch());
    }

    /** Adds one sample's gradient, Σ ∂L/∂y[row, o, i, j]. */
    void addSampleGradient(FeatureMaps dy, int row) {
        addGradient(dy, row, row + 1);
    }

    private void addGradient(FeatureMaps dy, int firstRow, int endRow) {
        parameter.ifPresent(bias -> ParallelFor.share(
                dy.channels(), (long) (endRow - firstRow) * dy.channels() * dy.plane(), (from, to) -> {
                    for (int channel = from; channel < to; channel++) {
                        double sum = 0;
                        for (int row = firstRow; row < endRow; row++) {
                            sum += Sums.sum(dy.values(), (row * dy.channels() + channel) * dy.plane(), dy.plane());
                        }
                        parameters.gradients()[bias.offset() + channel] += (float) sum;
                    }
                }));
    }
}
