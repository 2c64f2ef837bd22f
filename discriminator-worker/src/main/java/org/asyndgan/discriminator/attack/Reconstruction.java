package org.asyndgan.discriminator.attack;

import java.util.List;
import java.util.Locale;

/**
 * The result of one reconstruction attack, as correlations of the detail that the mask does not explain.
 *
 * @param members one correlation per attacked training image
 * @param heldOut the null baseline: the same attack on held-out images; empty for a positive control
 */
public record Reconstruction(String name, List<Double> members, List<Double> heldOut) {

    /** By how much the mean correlation of the training images exceeds that of the held-out ones. */
    public double gap() {
        return mean(members) - mean(heldOut);
    }

    /** Formats the difference of the means with its standard error. */
    public String difference() {
        double error = Math.sqrt(varianceOfMean(members) + varianceOfMean(heldOut));
        return format("%+.2f", gap()) + (Double.isNaN(error) ? "" : format(" ± %.2f", error));
    }

    public static double mean(List<Double> values) {
        return values.stream().mapToDouble(value -> value).average().orElse(Double.NaN);
    }

    private static double varianceOfMean(List<Double> values) {
        double mean = mean(values);
        return mean(values.stream().map(value -> Math.pow(value - mean, 2)).toList()) / (values.size() - 1);
    }

    private static String format(String pattern, double value) {
        return String.format(Locale.ROOT, pattern, value);
    }
}
