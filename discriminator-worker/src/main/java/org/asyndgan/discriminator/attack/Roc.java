package org.asyndgan.discriminator.attack;

import java.util.Arrays;
import org.apache.commons.math3.distribution.BetaDistribution;
import org.apache.commons.math3.stat.StatUtils;
import org.asyndgan.unet.dice.Estimate;

/**
 * The ROC curve of a membership attack: a score above the threshold predicts a member.
 *
 * <p>Confidence intervals are at 95 %: DeLong's for the area (DeLong, DeLong and Clarke-Pearson 1988), Clopper and
 * Pearson's for the rate. Both assume independent scores, so score each patient once. Immutable.
 */
public final class Roc {

    private static final double NORMAL_QUANTILE = 1.959964;
    private static final double TAIL = 0.025;

    private final double[] members;
    private final double[] others;

    /** Computes the curve from at least 2 member scores and 2 non-member scores. */
    public Roc(double[] members, double[] others) {
        if (members.length < 2 || others.length < 2) {
            throw new IllegalArgumentException(members.length + " members and " + others.length
                    + " non-members are too few for a ROC curve; at least 2 of each are required");
        }
        this.members = Arrays.stream(members).sorted().toArray();
        this.others = Arrays.stream(others).sorted().toArray();
    }

    /** Returns the area under the curve: the probability that a member outscores a non-member. Ties count as half. */
    public Estimate auc() {
        double[] above = placements(members, others);
        double[] below = placements(others, members);
        double area = StatUtils.mean(above);
        double deviation =
                Math.sqrt(StatUtils.variance(above) / members.length + StatUtils.variance(below) / others.length);
        return new Estimate(
                area, Math.max(0, area - NORMAL_QUANTILE * deviation), Math.min(1, area + NORMAL_QUANTILE * deviation));
    }

    /** Returns, for each score, the fraction of {@code others} that are lower. */
    private static double[] placements(double[] scores, double[] others) {
        double[] shares = new double[scores.length];
        for (int i = 0; i < scores.length; i++) {
            double lower = 0;
            for (double other : others) {
                lower += other < scores[i] ? 1 : other == scores[i] ? 0.5 : 0;
            }
            shares[i] = lower / others.length;
        }
        return shares;
    }

    /** Returns the true positive rate at the lowest threshold that does not exceed this false positive rate. */
    public Estimate truePositives(double falsePositives) {
        int allowed = (int) Math.floor(falsePositives * others.length + 1e-9);
        double threshold = allowed >= others.length ? Double.NEGATIVE_INFINITY : others[others.length - 1 - allowed];
        long found = Arrays.stream(members).filter(score -> score > threshold).count();
        return new Estimate(
                (double) found / members.length,
                found == 0
                        ? 0
                        : new BetaDistribution(found, members.length - found + 1.0).inverseCumulativeProbability(TAIL),
                found == members.length
                        ? 1
                        : new BetaDistribution(found + 1.0, (double) members.length - found)
                                .inverseCumulativeProbability(1 - TAIL));
    }
}
