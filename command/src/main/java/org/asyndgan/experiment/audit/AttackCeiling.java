package org.asyndgan.experiment.audit;

import org.apache.commons.math3.analysis.solvers.BisectionSolver;
import org.apache.commons.math3.special.Erf;

/**
 * The upper bound on membership inference under Gaussian differential privacy, which many small steps approximate
 * (Dong, Roth and Su 2019, arXiv:1905.02383).
 *
 * <p>With μ such that δ(ε) = Φ(μ/2 - ε/μ) - e^ε Φ(-μ/2 - ε/μ): AUC = Φ(μ/√2), and the true positive rate is Φ(μ +
 * Φ⁻¹(f)) at a false positive rate f.
 *
 * @param mu μ, the distance between the two means, in standard deviations
 */
public record AttackCeiling(double mu) {

    private static final int BISECTION_STEPS = 200;

    /** A cap on ε that keeps e^ε finite. At this value all bounds are already 1. */
    private static final double MAX_EPSILON = 700;

    /** Returns the bound implied by an (ε, δ) guarantee. */
    public static AttackCeiling of(double epsilon, double delta) {
        if (!(epsilon > 0) || !(delta > 0 && delta < 1)) {
            throw new IllegalArgumentException(
                    "Epsilon " + epsilon + " must be above 0, delta " + delta + " between 0 and 1");
        }
        double bounded = Math.min(epsilon, MAX_EPSILON);

        double high = 1;
        while (delta(high, bounded) < delta) {
            high *= 2;
        }
        return new AttackCeiling(
                new BisectionSolver(1e-12).solve(BISECTION_STEPS, mu -> delta(mu, bounded) - delta, 0, high));
    }

    private static double delta(double mu, double epsilon) {
        return normal(mu / 2 - epsilon / mu) - Math.exp(epsilon) * normal(-mu / 2 - epsilon / mu);
    }

    /** Area under the ROC curve. */
    public double auc() {
        return normal(mu / Math.sqrt(2));
    }

    /** Returns the upper bound on the true positive rate at the given false positive rate. */
    public double truePositives(double falsePositives) {
        return normal(mu + Math.sqrt(2) * Erf.erfInv(2 * falsePositives - 1));
    }

    private static double normal(double z) {
        return 0.5 * Erf.erfc(-z / Math.sqrt(2));
    }
}
