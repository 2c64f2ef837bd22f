package org.asyndgan.nn.network;

import org.asyndgan.nn.backend.Weights;

/**
 * Muon for a network's inner convolutions and {@link Adam} for its other tensors, computed in backend memory.
 *
 * <p>{@link Weights.MuonStep} has the formula. In the {@link #state()}, Muon's momentum takes the place of Adam's first
 * moment.
 */
public final class Muon implements Optimizer {

    private static final AdamSettings ADVERSARIAL_ADAM = new AdamSettings(0.5, 0.99, 1e-8);
    private static final double ADVERSARIAL_DECAY = 0.02;

    private final MuonSettings settings;
    private final Weights.Moments moments;
    private final Adam adam;

    public Muon(Parameters parameters, MuonSettings settings, AdamSettings ofOtherTensors) {
        this.settings = settings;
        this.moments = parameters.moments(parameters.layout().stream()
                .filter(tensor -> tensor.name().matches(settings.tensors()))
                .toList());
        this.adam = new Adam(parameters.count(), moments, ofOtherTensors);
    }

    /** Returns the optimiser of the refiner or its discriminators. Its momentum is only 0.5, because the opponent keeps changing. */
    public static Muon adversarial(Parameters parameters, String tensors, double relativeRate) {
        var settings = new MuonSettings(
                tensors, relativeRate, ADVERSARIAL_ADAM.beta1(), /* isNesterov= */ false, ADVERSARIAL_DECAY);
        return new Muon(parameters, settings, ADVERSARIAL_ADAM);
    }

    /** Takes one step with Adam's learning rate, of which Muon's is a multiple. */
    @Override
    public void step(double learningRate) {
        double rate = settings.relativeRate() * learningRate;
        double lookAhead = settings.isNesterov() ? 1 - settings.momentum() : 0;
        moments.descend(new Weights.MuonStep(settings.momentum(), lookAhead, 1 - settings.weightDecay() * rate, rate));
        adam.step(learningRate);
    }

    @Override
    public AdamState state() {
        return adam.state();
    }

    @Override
    public void restore(AdamState state) {
        adam.restore(state);
    }
}
