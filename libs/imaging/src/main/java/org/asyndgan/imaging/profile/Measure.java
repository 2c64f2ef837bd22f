package org.asyndgan.imaging.profile;

import java.math.BigDecimal;
import java.math.MathContext;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;

/** The mean of a quantity over patients, and its standard deviation between them. */
public record Measure(double mean, double deviation) {

    private static final MathContext DIGITS = new MathContext(2);

    public Measure {
        ProfileLimits.requireRange("a mean", mean, -1, Long.MAX_VALUE);
        ProfileLimits.requireRange("a deviation", deviation, 0, Long.MAX_VALUE);
    }

    /** Measures at least one patient, to two significant digits. */
    public static <T> Measure of(List<T> patients, ToDoubleFunction<T> quantity) {
        double[] values = patients.stream().mapToDouble(quantity).toArray();
        double mean = Arrays.stream(values).average().orElseThrow();
        double squares = Arrays.stream(values)
                .map(value -> (value - mean) * (value - mean))
                .sum();
        return new Measure(rounded(mean), rounded(Math.sqrt(squares / Math.max(1, values.length - 1))));
    }

    /** The mean and deviation of a patient from any of these equally likely sites. */
    static <T> Measure pooled(List<T> sites, Function<T, Measure> quantity) {
        List<Measure> all = sites.stream().map(quantity).toList();
        double mean = all.stream().mapToDouble(Measure::mean).average().orElseThrow();
        double variance = all.stream()
                .mapToDouble(one -> Math.pow(one.deviation, 2) + Math.pow(one.mean - mean, 2))
                .average()
                .orElseThrow();
        return new Measure(rounded(mean), rounded(Math.sqrt(variance)));
    }

    private static double rounded(double value) {
        return BigDecimal.valueOf(Math.rint(value * 1e9) / 1e9).round(DIGITS).doubleValue();
    }

    public static String format(double value) {
        return BigDecimal.valueOf(value)
                .round(new MathContext(3))
                .stripTrailingZeros()
                .toPlainString();
    }

    /** The squared difference of the means, in units of both variances and the square of a difference that is normal. */
    public double distance(Measure other, double tolerance) {
        double variance = deviation * deviation + other.deviation * other.deviation;
        return (mean - other.mean) * (mean - other.mean) / (variance + tolerance * tolerance);
    }

    /** The {@link #distance} of the logarithms, to first order. */
    double relativeDistance(Measure other, double tolerance) {
        double variance = Math.pow(deviation / mean, 2) + Math.pow(other.deviation / other.mean, 2);
        return Math.pow(Math.log(mean) - Math.log(other.mean), 2) / (variance + tolerance * tolerance);
    }

    /** Takes the deviation of another measure. */
    Measure varyingLike(Measure other) {
        return new Measure(mean, other.deviation);
    }

    public Measure times(double factor) {
        return new Measure(mean * factor, deviation * factor);
    }

    /** A position from the opposite edge. */
    public Measure mirrored() {
        return new Measure(1 - mean, deviation);
    }
}
