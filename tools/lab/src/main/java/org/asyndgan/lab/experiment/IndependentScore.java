package org.asyndgan.lab.experiment;

import java.util.List;

/**
 * What {@link Monai}'s U-Nets reach on a run's test patients.
 *
 * @param dimensions 2 or 3
 * @param synthetic the Dice from the exported files, by seed
 * @param real the Dice from the run's real training cases, by seed
 */
record IndependentScore(int dimensions, List<Double> synthetic, List<Double> real) {

    /** As in {@code infra/monai/train.py}. Below it, a ratio compares two networks that guess. */
    private static final double MIN_REAL_DICE = 0.1;

    IndependentScore {
        synthetic = List.copyOf(synthetic);
        real = List.copyOf(real);
    }

    String name() {
        return "MONAI " + dimensions + "-D";
    }

    double syntheticDice() {
        return mean(synthetic);
    }

    double realDice() {
        return mean(real);
    }

    /** NaN if the real cases have taught too little. */
    double ratio() {
        return realDice() >= MIN_REAL_DICE ? syntheticDice() / realDice() : Double.NaN;
    }

    private static double mean(List<Double> dice) {
        return dice.stream().mapToDouble(Double::doubleValue).average().orElse(Double.NaN);
    }
}
