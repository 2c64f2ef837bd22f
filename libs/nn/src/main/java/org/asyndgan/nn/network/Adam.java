package org.asyndgan.nn.network;

import java.util.List;
import org.asyndgan.nn.backend.Weights;

/**
 * Adam (Kingma and Ba 2015, algorithm 1), computed in backend memory.
 *
 * <p>m ← β₁m + (1 − β₁)g, v ← β₂v + (1 − β₂)g², θ ← θ − lr · m̂ / (√v̂ + ε) with m̂ = m / (1 − β₁ᵗ) and v̂ = v / (1 −
 * β₂ᵗ): ε is added after bias correction, as in PyTorch.
 */
public final class Adam implements Optimizer {

    private final int count;
    private final AdamSettings settings;
    private final Weights.Moments moments;
    private long steps;

    public Adam(Parameters parameters, AdamSettings settings) {
        this(parameters.count(), parameters.moments(List.of()), settings);
    }

    Adam(int count, Weights.Moments moments, AdamSettings settings) {
        this.count = count;
        this.settings = settings;
        this.moments = moments;
    }

    @Override
    public void step(double learningRate) {
        steps++;
        double firstCorrection = 1 - Math.pow(settings.beta1(), (double) steps);
        double secondCorrection = 1 - Math.pow(settings.beta2(), (double) steps);
        moments.descend(new Weights.AdamStep(
                settings.beta1(),
                settings.beta2(),
                settings.epsilon(),
                learningRate / firstCorrection,
                1 / Math.sqrt(secondCorrection)));
    }

    @Override
    public AdamState state() {
        return new AdamState(steps, moments.first(), moments.second());
    }

    @Override
    public void restore(AdamState state) {
        if (state.firstMoment().length != count || state.secondMoment().length != count) {
            throw new IllegalArgumentException("Adam's state is for " + state.firstMoment().length
                    + " parameters, but the network has " + count + "; it belongs to other settings");
        }
        steps = state.steps();
        moments.restore(state.firstMoment(), state.secondMoment());
    }
}
