package org.asyndgan.protocol;

import java.math.BigDecimal;
import java.util.Locale;
import java.util.Optional;

/**
 * A site's declared differential privacy guarantee. It depends on settings and step counts, not on the images.
 *
 * <p>Adjacency is zero-out: one unit's contribution is replaced by zero. Masks and the number of units are public.
 *
 * @param unit the unit of privacy, {@code image} or {@code patient}
 * @param units number of units at the site, at least 1
 * @param epsilon the site's limit on ε over all runs on its images; infinite if there is no limit
 * @param delta δ, in (0, 1)
 * @param noise σ, the noise multiplier (standard deviation divided by the clipping norm)
 * @param rate q, sampling probability per unit and step, in (0, 1]
 * @param spent total ε charged so far, by Rényi accounting
 */
public record PrivacyStatement(
        String unit, int units, double epsilon, double delta, double noise, double rate, double spent) {

    public static final String ADJACENCY = "zero-out";

    public PrivacyStatement {
        if (units < 1 || !(epsilon > 0) || !(delta > 0 && delta < 1) || !(noise > 0) || !(spent >= 0)) {
            throw new IllegalArgumentException("Invalid privacy statement: epsilon " + epsilon + ", delta " + delta
                    + ", noise " + noise + " and epsilon spent " + spent + " for " + units + " units");
        }
        if (!(rate > 0 && rate <= 1)) {
            throw new IllegalArgumentException("Sampling rate " + rate + " must be above 0 and at most 1");
        }
    }

    /** Returns the weaker bound, or empty if either is empty. A per-patient bound also holds per image. */
    public static Optional<PrivacyStatement> weaker(Optional<PrivacyStatement> one, Optional<PrivacyStatement> other) {
        return one.flatMap(a -> other.map(b -> a.epsilon > b.epsilon ? a.covering(b) : b.covering(a)));
    }

    /**
     * Returns the bound for training in two consecutive runs; empty if either run has no bound or δ reaches 1.
     *
     * <p>ε and δ add up (basic composition). The larger bound would suffice if each patient were in one ledger for both
     * runs, but only the sites know that. The sum holds in either case.
     */
    static Optional<PrivacyStatement> composed(Optional<PrivacyStatement> earlier, Optional<PrivacyStatement> later) {
        return earlier.flatMap(a -> later.filter(b -> sum(a.delta, b.delta) < 1)
                .map(b -> new PrivacyStatement(
                        b.covering(a).unit,
                        b.units,
                        sum(a.epsilon, b.epsilon),
                        sum(a.delta, b.delta),
                        b.noise,
                        b.rate,
                        a.spent + b.spent)));
    }

    /** Adds in decimal, so that 0.1 and 0.2 are printed as 0.3. */
    private static double sum(double a, double b) {
        return Double.isFinite(a + b)
                ? BigDecimal.valueOf(a).add(BigDecimal.valueOf(b)).doubleValue()
                : a + b;
    }

    private PrivacyStatement covering(PrivacyStatement other) {
        String common = unit.equals(other.unit) ? unit : "image";
        return new PrivacyStatement(
                common, units, epsilon, Math.max(delta, other.delta), noise, rate, Math.max(spent, other.spent));
    }

    /** A summary such as {@code epsilon 3 at delta 1.0E-5 by patient (zero-out), 0.52 spent}. */
    public String description() {
        return bound() + String.format(Locale.ROOT, ", %.2f spent", spent);
    }

    /** Returns the same text as {@link #description}, but without the spent ε. */
    public String bound() {
        String bound = Double.isInfinite(epsilon) ? "no bound on epsilon" : "epsilon " + trimmed(epsilon);
        return bound + " at delta " + delta + " by " + unit + " (" + ADJACENCY + ")";
    }

    private static String trimmed(double number) {
        return number == Math.rint(number) ? Long.toString((long) number) : Double.toString(number);
    }
}
