package org.asyndgan.discriminator.algorithm.denoiser;

import java.util.Arrays;

/** The mean of some measurements, with its standard error. */
public record Mean(double value, double standardError) {

    /** The standard error of a single value is taken to be 0. */
    static Mean of(double... values) {
        double mean = Arrays.stream(values).average().orElse(0);
        double squares =
                Arrays.stream(values).map(one -> (one - mean) * (one - mean)).sum();
        return new Mean(mean, values.length < 2 ? 0 : Math.sqrt(squares / (values.length - 1) / values.length));
    }

    /** The value plus its standard error. */
    double upperBound() {
        return value + standardError;
    }

    /** The midpoint of two independent means. */
    Mean averagedWith(Mean other) {
        return new Mean((value + other.value) / 2, Math.hypot(standardError, other.standardError) / 2);
    }
}
