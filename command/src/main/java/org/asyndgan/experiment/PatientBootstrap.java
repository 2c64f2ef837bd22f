package org.asyndgan.experiment;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.DoubleBinaryOperator;
import java.util.stream.IntStream;
import org.asyndgan.base.Seed;
import org.asyndgan.imaging.metric.PatientScore;
import org.asyndgan.imaging.metric.SegmentationScore;

/**
 * A statistic of some test patients, and its values on resamples of them (the percentile bootstrap).
 *
 * <p>The resamples depend only on the number of patients, so differences and ratios on the same patients are paired.
 * A patient is resampled with all classes and seeds: more seeds do not count as more patients.
 */
final class PatientBootstrap {

    /** Fewer patients give no interval, because it would be far too narrow and its ends would be single patients. */
    static final int MIN_PATIENTS = 5;

    private static final int RESAMPLES = 2000;
    private static final Seed SEED = new Seed(0).at("bootstrap");

    private final double value;
    private final double[] resampled;

    private PatientBootstrap(double value, double[] resampled) {
        this.value = value;
        this.resampled = resampled;
    }

    /**
     * Bootstraps {@link SegmentationScore#dice}, the mean over classes, averaged over seeds.
     *
     * @param seeds the same patients in the same order for each seed; the statistic is NaN without seeds or patients
     */
    static PatientBootstrap ofDice(List<List<PatientScore>> seeds) {
        int patients = seeds.isEmpty() ? 0 : seeds.get(0).size();
        if (patients == 0) {
            return new PatientBootstrap(Double.NaN, new double[0]);
        }
        List<ClassDice> classes = new ArrayList<>();
        for (List<PatientScore> seed : seeds) {
            for (int k = 0; k < seed.get(0).classes(); k++) {
                classes.add(new ClassDice(seed, k));
            }
        }
        SplittableRandom random = SEED.random();
        double[] resampled = new double[patients < MIN_PATIENTS ? 0 : RESAMPLES];
        Arrays.setAll(
                resampled, i -> mean(classes, random.ints(patients, 0, patients).toArray()));
        return new PatientBootstrap(mean(classes, IntStream.range(0, patients).toArray()), resampled);
    }

    private static double mean(List<ClassDice> classes, int[] patients) {
        return classes.stream()
                .mapToDouble(one -> one.mean(patients))
                .filter(Double::isFinite)
                .average()
                .orElse(Double.NaN);
    }

    PatientBootstrap minus(PatientBootstrap other) {
        return paired(other, (a, b) -> a - b);
    }

    PatientBootstrap dividedBy(PatientBootstrap other) {
        return paired(other, (a, b) -> b == 0 ? Double.NaN : a / b);
    }

    private PatientBootstrap paired(PatientBootstrap other, DoubleBinaryOperator operator) {
        double[] results = new double[Math.min(resampled.length, other.resampled.length)];
        Arrays.setAll(results, i -> operator.applyAsDouble(resampled[i], other.resampled[i]));
        return new PatientBootstrap(operator.applyAsDouble(value, other.value), results);
    }

    /** Gives no interval if the statistic is undefined in more resamples than one tail holds. */
    Estimate estimate() {
        double[] sorted =
                Arrays.stream(resampled).filter(Double::isFinite).sorted().toArray();
        int tail = RESAMPLES / 40;
        if (sorted.length < RESAMPLES - tail) {
            return new Estimate(value, Double.NaN, Double.NaN);
        }
        return new Estimate(value, sorted[tail], sorted[sorted.length - 1 - tail]);
    }

    /** The Dice of one class and seed, by patient. */
    private static final class ClassDice {

        private final double[] dice;
        private final boolean[] isAnnotated;

        ClassDice(List<PatientScore> patients, int k) {
            dice = new double[patients.size()];
            isAnnotated = new boolean[patients.size()];
            for (int p = 0; p < dice.length; p++) {
                PatientScore.Result result = patients.get(p).ofClasses().get(k);
                dice[p] = result.dice();
                isAnnotated[p] = result.hasGroundTruth();
            }
        }

        /** Returns NaN if none of these patients has the class. */
        double mean(int[] patients) {
            double sum = 0;
            int count = 0;
            boolean occurs = false;
            for (int p : patients) {
                if (!Double.isNaN(dice[p])) {
                    sum += dice[p];
                    count++;
                    occurs |= isAnnotated[p];
                }
            }
            return occurs ? sum / count : Double.NaN;
        }
    }
}
