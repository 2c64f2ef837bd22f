package org.asyndgan.discriminator.algorithm.privacy;

import java.util.function.DoubleBinaryOperator;

/**
 * The spent privacy budget, as Rényi differential privacy at the integer orders 2 to 256.
 *
 * <p>For one step with rate q and noise σ, at order α (Mironov, Talwar and Zhang 2019, arXiv:1908.10530, section 3.3):
 *
 * <pre>
 * ρ(α) = 1/(α-1) · log Σₖ C(α,k) (1-q)^(α-k) q^k exp(k(k-1) / 2σ²),   k = 0 … α
 * </pre>
 *
 * This finite sum is exact. It is computed in log space, as 1 plus a remainder, which keeps small costs precise. Steps
 * compose by addition. Immutable.
 */
public final class RenyiBudget {

    private static final int MIN_ORDER = 2;
    private static final int MAX_ORDER = 256;

    /** The value at index k is log(k!). */
    private static final double[] LOG_FACTORIAL = logFactorials();

    public static final RenyiBudget NONE = new RenyiBudget(new double[MAX_ORDER - MIN_ORDER + 1]);

    private final double[] divergences;

    private RenyiBudget(double[] divergences) {
        this.divergences = divergences;
    }

    private static double[] logFactorials() {
        double[] logs = new double[MAX_ORDER + 1];
        for (int k = 1; k <= MAX_ORDER; k++) {
            logs[k] = logs[k - 1] + Math.log(k);
        }
        return logs;
    }

    /** Returns the budget spent after {@code steps} further steps. */
    public RenyiBudget plus(SubsampledGaussian step, long steps) {
        if (steps < 0) {
            throw new IllegalArgumentException("The number of steps must not be negative: " + steps);
        }
        double[] sum = divergences.clone();
        for (int order = MIN_ORDER; steps > 0 && order <= MAX_ORDER; order++) {
            sum[order - MIN_ORDER] += steps * divergence(step, order);
        }
        return new RenyiBudget(sum);
    }

    private static double divergence(SubsampledGaussian step, int order) {
        double q = step.rate();
        double variance = step.noise() * step.noise();
        if (q == 1) {
            return order / (2 * variance);
        }
        double[] terms = new double[order - 1];
        double max = Double.NEGATIVE_INFINITY;
        for (int k = 2; k <= order; k++) {
            double above = logOfExpMinusOne(k * (k - 1.0) / (2 * variance));
            terms[k - 2] = LOG_FACTORIAL[order]
                    - LOG_FACTORIAL[k]
                    - LOG_FACTORIAL[order - k]
                    + (order - k) * Math.log1p(-q)
                    + k * Math.log(q)
                    + above;
            max = Math.max(max, terms[k - 2]);
        }
        double sum = 0;
        for (double term : terms) {
            sum += Math.exp(term - max);
        }
        return logOfOnePlusExp(max + Math.log(sum)) / (order - 1);
    }

    private static double logOfExpMinusOne(double x) {
        return x < 1 ? Math.log(Math.expm1(x)) : x + Math.log1p(-Math.exp(-x));
    }

    private static double logOfOnePlusExp(double x) {
        return x < 0 ? Math.log1p(Math.exp(x)) : x + Math.log1p(Math.exp(-x));
    }

    /**
     * Returns ε for the given δ, using the improved conversion, ε = ρ(α) + log((α-1)/α) - (log δ + log α)/(α-1),
     * minimised over α (Balle, Barthe, Gaboardi, Hsu and Sato 2020, arXiv:1905.09982, theorem 21).
     *
     * @param delta in (0, 1)
     */
    public RenyiEpsilon epsilon(double delta) {
        return best(delta, (order, logDelta) -> Math.log1p(-1 / order) - (logDelta + Math.log(order)) / (order - 1));
    }

    /** Minimises ρ(α) + conversion(α, log δ) over the orders. */
    RenyiEpsilon best(double delta, DoubleBinaryOperator conversion) {
        if (!(delta > 0 && delta < 1)) {
            throw new IllegalArgumentException("Delta " + delta + " must lie between 0 and 1, such as 1e-5");
        }
        double min = Double.POSITIVE_INFINITY;
        int at = MAX_ORDER;
        for (int order = MIN_ORDER; order <= MAX_ORDER; order++) {
            double divergence = divergences[order - MIN_ORDER];
            double epsilon = divergence == 0 ? 0 : divergence + conversion.applyAsDouble(order, Math.log(delta));
            if (epsilon < min) {
                min = epsilon;
                at = order;
            }
        }
        return new RenyiEpsilon(Math.max(0, min), at);
    }
}
