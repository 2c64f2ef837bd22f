package org.asyndgan.nn.network;

/**
 * A learning-rate schedule: constant, then polynomial decay to zero. AsynDGAN's code decays linearly; nnU-Net decays
 * from the first step with power 0.9 (Isensee et al. 2021).
 *
 * @param initial the initial learning rate, greater than 0
 * @param decayFrom fraction of the run at which decay starts, in [0, 1]; 1 for no decay
 * @param power the exponent of the decay, greater than 0; 1 gives linear decay
 */
public record LearningRate(double initial, double decayFrom, double power) {

    public LearningRate {
        if (!(initial > 0) || !(decayFrom >= 0 && decayFrom <= 1)) {
            throw new IllegalArgumentException(
                    "learning-rate " + initial + " must be above 0 and its decay-from " + decayFrom + " in [0, 1]");
        }
        if (!(power > 0)) {
            throw new IllegalArgumentException("The power " + power + " of a learning rate's decay must be above 0");
        }
    }

    /** Uses linear decay. */
    public LearningRate(double initial, double decayFrom) {
        this(initial, decayFrom, 1);
    }

    /** Returns the rate at zero-based {@code step} out of {@code steps}. It is positive throughout the run. */
    public double at(long step, long steps) {
        double start = decayFrom * steps;
        if (step < start) {
            return initial;
        }
        double span = Math.max(1.0, steps - start);
        return power == 1 ? initial * (steps - step) / span : initial * Math.pow((steps - step) / span, power);
    }
}
