package org.asyndgan.nn.diffusion;

import java.util.Map;
import java.util.function.Function;
import org.asyndgan.nn.backend.StoredVector;
import org.asyndgan.nn.network.AdamSettings;
import org.asyndgan.nn.network.AdamState;
import org.asyndgan.nn.network.Muon;
import org.asyndgan.nn.network.MuonSettings;
import org.asyndgan.nn.network.Parameters;

/**
 * Optimises a denoiser with {@link Muon} for the inner convolutions and Adam for the rest, and averages its weights.
 *
 * <p>The gradient is clipped to norm 1. The learning rates rise linearly at first, and fall linearly to
 * 0 over the last two thirds of the training. Not thread-safe.
 */
public final class DenoiserTrainer {

    /** The weights of the convolutions on feature maps, other than the output layer. */
    private static final String INNER_CONVOLUTIONS = "(stem|down\\.\\d|up\\.\\d|.*\\.first|.*\\.second)\\.weight";

    private static final AdamSettings ADAM = new AdamSettings(0.9, 0.99, 1e-8);

    /** The share of the steps so far that the average spans. Early weights change too fast to be averaged for longer. */
    private static final double AVERAGED_SHARE = 0.125;

    private static final double MAX_AVERAGED_STEPS = 50;

    private static final String WEIGHTS = "weights";
    private static final String AVERAGE = "average";
    private static final String FIRST_MOMENT = "adam.first-moment";
    private static final String SECOND_MOMENT = "adam.second-moment";

    private final Parameters parameters;
    private final Rates rates;
    private final Muon optimizer;
    private StoredVector average;
    private long steps;

    /** Trains a network that stays open; the caller closes it. */
    public DenoiserTrainer(DenoisingNetwork network, Rates rates) {
        this.parameters = network.parameters();
        this.rates = rates;
        var muon = new MuonSettings(
                INNER_CONVOLUTIONS,
                rates.muon() / rates.adam(),
                ADAM.beta1(),
                /* isNesterov= */ true,
                rates.weightDecay());
        this.optimizer = new Muon(parameters, muon, ADAM);
        this.average = parameters.stored();
    }

    /**
     * Takes one step with the network's accumulated gradient, and zeroes that gradient.
     *
     * @param progress the fraction of the training that was done before this step, in [0, 1]
     * @return the gradient's norm before clipping. If it is not finite, training has diverged and nothing was changed
     */
    public double step(double progress) {
        if (!(progress >= 0 && progress <= 1)) {
            throw new IllegalArgumentException("The progress " + progress + " must be in [0, 1]");
        }
        double norm = parameters.clipGradients();
        if (!Double.isFinite(norm)) {
            return norm;
        }
        steps++;
        double schedule = Math.min(1, Math.min((double) steps / rates.warmUpSteps(), 1.5 * (1 - progress)));
        optimizer.step(schedule * rates.adam());
        try (StoredVector latest = parameters.stored()) {
            average.updateAverage(latest, 1 - 1 / Math.min(1 + AVERAGED_SHARE * (steps - 1), MAX_AVERAGED_STEPS));
        }
        parameters.zeroGradients();
        return norm;
    }

    /** The number of steps taken so far. */
    public long steps() {
        return steps;
    }

    /** Returns a copy of the averaged weights, to be assigned to a network for inference. */
    public float[] averagedWeights() {
        return average.asArray().clone();
    }

    /** Returns a copy of the weights and of all optimiser state. With {@link #steps()} it resumes training exactly. */
    public Map<String, float[]> state() {
        AdamState moments = optimizer.state();
        return Map.of(
                WEIGHTS, parameters.values(),
                AVERAGE, averagedWeights(),
                FIRST_MOMENT, moments.firstMoment(),
                SECOND_MOMENT, moments.secondMoment());
    }

    /** Restores {@link #steps()} and the tensors of {@link #state()} from a denoiser with the same settings. */
    public void restore(long savedSteps, Function<String, float[]> tensors) {
        parameters.assign(tensors.apply(WEIGHTS));
        parameters.zeroGradients();
        optimizer.restore(new AdamState(savedSteps, tensors.apply(FIRST_MOMENT), tensors.apply(SECOND_MOMENT)));

        average.close();
        average = parameters.store(tensors.apply(AVERAGE).clone());
        steps = savedSteps;
    }

    /**
     * The peak learning rates of a training.
     *
     * @param warmUpSteps the steps until the peak, at least 1
     * @param weightDecay of the tensors that Muon trains; see {@link MuonSettings}
     */
    public record Rates(double muon, double adam, int warmUpSteps, double weightDecay) {

        /** For drawn images, from random weights. */
        public static final Rates PRETRAINING = new Rates(0.01, 2e-3, 30, 0.03);

        /** For a site's images and for its answers, from the {@link PretrainedWeights}. */
        public static final Rates FINE_TUNING = new Rates(0.01, 2e-3, 8, 0);
    }
}
