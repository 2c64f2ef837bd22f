package org.asyndgan.lab.experiment;

import java.util.List;

/**
 * Unbiased squared maximum mean discrepancy (MMD) with the kernel (x · y / d + 1)³, as in KID (Bińkowski et al. 2018).
 * It is about 0, possibly negative, for equal distributions.
 *
 * <p>Features are standardised by the mean and standard deviation of the first set.
 */
final class KernelDistance {

    private KernelDistance() {}

    /** Computes the distance between two sets of at least two feature vectors, all of the same length. */
    static double of(List<double[]> real, List<double[]> synthetic) {
        if (real.size() < 2 || synthetic.size() < 2) {
            throw new IllegalArgumentException(
                    "A kernel distance needs two images on each side, not " + real.size() + " and " + synthetic.size());
        }
        List<double[]> x = standardised(real, real);
        List<double[]> y = standardised(synthetic, real);
        return within(x) + within(y) - 2 * between(x, y);
    }

    /** Standardises each feature by its mean and deviation in the real images; one that is constant there becomes 0. */
    static List<double[]> standardised(List<double[]> all, List<double[]> real) {
        List<double[]> scaled = all.stream().map(double[]::clone).toList();
        for (int i = 0; i < real.get(0).length; i++) {
            int at = i;
            double mean = real.stream().mapToDouble(one -> one[at]).average().orElseThrow();
            double variance = real.stream()
                    .mapToDouble(one -> (one[at] - mean) * (one[at] - mean))
                    .average()
                    .orElseThrow();
            double scale = variance > 0 ? 1 / Math.sqrt(variance) : 0;
            scaled.forEach(one -> one[at] = (one[at] - mean) * scale);
        }
        return scaled;
    }

    private static double within(List<double[]> x) {
        double sum = 0;
        for (int i = 0; i < x.size(); i++) {
            for (int j = 0; j < i; j++) {
                sum += 2 * kernel(x.get(i), x.get(j));
            }
        }
        return sum / ((double) x.size() * (x.size() - 1));
    }

    private static double between(List<double[]> x, List<double[]> y) {
        double sum = 0;
        for (double[] one : x) {
            for (double[] other : y) {
                sum += kernel(one, other);
            }
        }
        return sum / ((double) x.size() * y.size());
    }

    private static double kernel(double[] x, double[] y) {
        double dot = 0;
        for (int i = 0; i < x.length; i++) {
            dot += x[i] * y[i];
        }
        double base = dot / x.length + 1;
        return base * base * base;
    }
}
