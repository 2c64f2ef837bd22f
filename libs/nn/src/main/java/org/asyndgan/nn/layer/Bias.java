package org.asyndgan.nn.layer;

import java.util.Optional;
import org.asyndgan.nn.kernel.FeatureMaps;
import org.asyndgan.nn.kernel.Initializer;
import org.asyndgan.nn.kernel.ParallelFor;
import org.asyndgan.nn.kernel.Parameter;
import org.asyndgan.nn.kernel.ParameterVector;

/**
 * The optional per-channel bias of a convolution.
 *
 * @param parameter [O], if the convolution has a bias
 */
record Bias(ParameterVector parameters, Optional<Parameter> parameter) {

    /** Returns the initialiser of a bias that starts at 0, if there is a bias. */
    static Optional<Initializer> zeroIf(boolean biased) {
        return biased ? Optional.of(new Initializer.Constant(0)) : Optional.empty();
    }

    static Bias declare(ParameterVector parameters, String name, int outputs, Optional<Initializer> initializer) {
        return new Bias(parameters, initializer.map(values -> parameters.declare(name + ".bias", values, outputs)));
    }

    /** The bias of a channel; 0 if there is none. */
    float of(int channel) {
        return parameter.isPresent() ? parameters.values()[parameter.get().offset() + channel] : 0;
    }

    /** Accumulates the bias gradient, ∂L/∂bias[o] = Σ ∂L/∂y[b, o, i, j]. */
    void addGradient(FeatureMaps dy) {
        parameter.ifPresent(bias ->
                ParallelFor.share(dy.channels(), (long) dy.batch() * dy.channels() * dy.plane(), (from, to) -> {
                    for (int channel = from; channel < to; channel++) {
                        double sum = 0;
                        for (int row = 0; row < dy.batch(); row++) {
                            sum += Sums.sum(dy.values(), (row * dy.channels() + channel) * dy.plane(), dy.plane());
                        }
                        parameters.gradients()[bias.offset() + channel] += (float) sum;
                    }
                }));
    }
}
