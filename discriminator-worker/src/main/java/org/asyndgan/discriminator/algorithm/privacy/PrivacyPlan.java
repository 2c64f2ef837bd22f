package org.asyndgan.discriminator.algorithm.privacy;

import java.util.OptionalDouble;
import java.util.function.LongPredicate;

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
        long tooLittle = lastTrue(
                Math.round(MIN_NOISE * 100),
                Math.round(MAX_NOISE * 100),
                hundredths -> !fits(hundredths / 100.0, steps));
        return OptionalDouble.of((tooLittle + 1) / 100.0);
    }

    /** The maximum number of steps with this noise that stay within ε, capped at 2⁴⁰. */
    public long stepsFor(double noise) {
        return lastTrue(0, MAX_STEPS, steps -> fits(noise, steps));
    }

    private boolean fits(double noise, long steps) {
        return spent(noise, steps) <= epsilon;
    }

    /** Bisects a monotonic test that is taken to be true at {@code low} and false at {@code high}. */
    private static long lastTrue(long low, long high, LongPredicate test) {
        if (high - low <= 1) {
            return low;
        }
        long middle = (low + high) / 2;
        return test.test(middle) ? lastTrue(middle, high, test) : lastTrue(low, middle, test);
    }
}
