package org.asyndgan.lab.experiment;

import java.util.Arrays;
import java.util.List;
import org.apache.commons.math3.distribution.NormalDistribution;

/** An equally weighted mixture of normal distributions, one per site. */
record Mixture(List<NormalDistribution> parts) {

    /** The paper's mixture: N(-3, 2), N(1, 1), N(3, 0.5), assuming that the second parameter is the variance. */
    static final Mixture PAPER = new Mixture(List.of(
            new NormalDistribution(-3, Math.sqrt(2)),
            new NormalDistribution(1, 1),
            new NormalDistribution(3, Math.sqrt(0.5))));

    private static final double EDGE = 14;
    private static final int CELLS = 28_000;

    Mixture {
        parts = List.copyOf(parts);
    }

    double density(double y) {
        return parts.stream().mapToDouble(part -> part.density(y)).average().orElse(0);
    }

    /**
     * The Wasserstein-1 distance from samples to this mixture, ∫ |F_samples - F| dy over [-14, 14], in the unit of y.
     *
     * @param samples the values y; must not be empty
     */
    double wasserstein(double[] samples) {
        double[] sorted = samples.clone();
        Arrays.sort(sorted);
        double cell = 2 * EDGE / CELLS;
        double distribution = 0;
        double distance = 0;
        int below = 0;
        for (int i = 0; i < CELLS; i++) {
            double middle = -EDGE + (i + 0.5) * cell;
            distribution += density(middle) * cell / 2;
            while (below < sorted.length && sorted[below] <= middle) {
                below++;
            }
            distance += Math.abs((double) below / sorted.length - distribution) * cell;
            distribution += density(middle) * cell / 2;
        }
        return distance;
    }
}
