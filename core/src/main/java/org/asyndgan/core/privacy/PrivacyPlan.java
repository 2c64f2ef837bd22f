package org.asyndgan.core.privacy;

import java.util.OptionalDouble;

/**
 * Finds the noise or the number of steps that fits a budget, using the same {@link RenyiBudget} as the ledger.
 *
 * @param rate q, sampling probability per unit and step, in (0, 1]
 * @param epsilon above 0
 * @param delta in (0, 1)
 * @param before the part of the budget that other runs have spent
 */
public record PrivacyPlan(double rate, double epsilon, double delta, RenyiBudget before) {

    private static final double MIN_NOISE = 0.1;
    private static final double MAX_NOISE = 10_000;
    private static final long MAX_STEPS = 1L << 40;

    public PrivacyPlan {
        if (!(rate > 0 && rate <= 1) || !(epsilon > 0) || !(delta > 0 && delta < 1)) {
            throw new IllegalArgumentException("Rate " + rate + " must be above 0 and at most 1, epsilon " + epsilon
                    + " above 0, delta " + delta + " between 0 and 1");
        }
    }

    /** Creates a plan for an unspent budget. */
    public PrivacyPlan(double rate, double epsilon, double delta) {
        this(rate, epsilon, delta, RenyiBudget.NONE);
    }

    /** The total ε after {@code steps} further steps with this noise. */
    public double spent(double noise, long steps) {
        return before.plus(new SubsampledGaussian(rate, noise), steps)
                .epsilon(delta)
                .value();
    }

    /**
     * The minimum noise, rounded up to two decimals, that keeps {@code steps} steps within ε.
     *
     * @return empty if even σ = 10,000 is not enough
     */
    public OptionalDouble noiseFor(long steps) {
        if (spent(MAX_NOISE, steps) > epsilon) {
            return OptionalDouble.empty();
        }
        long enough = Math.round(MAX_NOISE * 100);
        long tooLittle = Math.round(MIN_NOISE * 100);
        while (enough - tooLittle > 1) {
            long middle = (enough + tooLittle) / 2;
            if (spent(middle / 100.0, steps) <= epsilon) {
                enough = middle;
            } else {
                tooLittle = middle;
            }
        }
        return OptionalDouble.of(enough / 100.0);
    }

    /** The maximum number of steps with this noise that stay within ε, capped at 2⁴⁰. */
    public long stepsFor(double noise) {
        long within = 0;
        long beyond = MAX_STEPS;
        while (beyond - within > 1) {
            long middle = (within + beyond) / 2;
            if (spent(noise, middle) <= epsilon) {
                within = middle;
            } else {
                beyond = middle;
            }
        }
        return within;
    }
}
