package org.asyndgan.generator.algorithm.shape;

import java.util.List;
import java.util.SplittableRandom;
import java.util.function.ToDoubleFunction;

/** Summaries and random numbers that are the same in every JDK, so that a replay gives the same masks. */
final class Statistics {

    private Statistics() {}

    /** A nearly normal number between -3 and 3. */
    static double normal(SplittableRandom random) {
        return 2 * (random.nextDouble() + random.nextDouble() + random.nextDouble()) - 3;
    }

    /** 0 if there are no items. */
    static <T> double mean(List<T> items, ToDoubleFunction<T> value) {
        return items.stream().mapToDouble(value).reduce(0, Double::sum) / Math.max(1, items.size());
    }

    static <T> double deviation(List<T> items, ToDoubleFunction<T> value) {
        double mean = mean(items, value);
        return Math.sqrt(mean(items, item -> square(value.applyAsDouble(item) - mean)));
    }

    static <T> double median(List<T> items, ToDoubleFunction<T> value) {
        return items.stream().mapToDouble(value).sorted().toArray()[items.size() / 2];
    }

    /**
     * The weight of one of n ≥ 2 deviations from a mean, such that their sum has the variance of a single one. The first half
     * is added and the second subtracted. With unequal halves, the sum could equal a single deviation.
     */
    static double balancedWeight(int rank, int n) {
        return Integer.signum(n - 1 - 2 * rank) / Math.sqrt(n - n % 2);
    }

    static double square(double value) {
        return value * value;
    }

    /** The absolute logarithm of the ratio of two positive numbers. */
    static double logRatio(double one, double other) {
        return Math.abs(StrictMath.log(one / other));
    }
}
