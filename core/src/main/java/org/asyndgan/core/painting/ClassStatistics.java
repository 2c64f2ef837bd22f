package org.asyndgan.core.painting;

import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.imaging.dataset.TrainingSample;
import org.asyndgan.imaging.image.LabelMap;

/**
 * The intensities of each class at one site: how they vary between patients, and within a patient.
 *
 * <p>A patient's <i>appearance</i> is the mean of each of the C channels in each of the K classes, at index k · C + c.
 * Its mean and covariance are taken over the patients that have the class, each with the same weight. With n patients
 * the sample covariance has rank below n, so the entries between different classes are shrunk by n / (n + K). Those
 * within a class are kept, so that grey pictures stay grey. Shrinkage is not a privacy guarantee. Immutable.
 */
public final class ClassStatistics {

    private final int[] patients;
    private final double[] mean;
    private final Covariance betweenPatients;
    private final List<Covariance> withinClasses;

    private ClassStatistics(int[] patients, double[] mean, Covariance betweenPatients, List<Covariance> withinClasses) {
        this.patients = patients;
        this.mean = mean;
        this.betweenPatients = betweenPatients;
        this.withinClasses = withinClasses;
    }

    /** Returns statistics in which no class is known. */
    public static ClassStatistics withheld(int classes, int channels) {
        return new Accumulator(classes, channels).statistics();
    }

    public boolean isKnown(int k, int channel) {
        return patients[k] > 0;
    }

    public int classes() {
        return patients.length;
    }

    public int channels() {
        return mean.length / patients.length;
    }

    /** The number of patients that have class k. If it is 0, so are all statistics of the class. */
    public int patients(int k) {
        return patients[k];
    }

    public double mean(int k, int channel) {
        return mean[k * channels() + channel];
    }

    /** The shrunk covariance of the appearance, [K · C, K · C]. */
    public Covariance betweenPatients() {
        return betweenPatients;
    }

    /** The covariance of the pixels of class k around their patient's mean, [C, C]. */
    public Covariance withinClass(int k) {
        return withinClasses.get(k);
    }

    /** Takes the classes that no patient has from another site's statistics of the same shape. */
    public ClassStatistics completedBy(ClassStatistics other) {
        List<ClassStatistics> sources = Arrays.stream(patients)
                .mapToObj(count -> count > 0 ? this : other)
                .toList();
        double[] means = new double[mean.length];
        double[][] between = new double[mean.length][mean.length];
        for (int i = 0; i < mean.length; i++) {
            ClassStatistics source = sources.get(i / channels());
            means[i] = source.mean[i];
            for (int j = 0; j < mean.length; j++) {
                between[i][j] = source.equals(sources.get(j / channels())) ? source.betweenPatients.at(i, j) : 0;
            }
        }
        return new ClassStatistics(
                IntStream.range(0, classes())
                        .map(k -> sources.get(k).patients(k))
                        .toArray(),
                means,
                new Covariance(between),
                IntStream.range(0, classes())
                        .mapToObj(k -> sources.get(k).withinClass(k))
                        .toList());
    }

    /** Measures the statistics one sample at a time, in any order of patients. Not thread-safe. */
    public static final class Accumulator {

        private final int classes;
        private final int channels;
        private final Map<String, PatientSums> byPatient = new LinkedHashMap<>();
        /** Σ y yᵀ over the pixels of each class, [K, C, C]. */
        private final double[][][] products;

        public Accumulator(int classes, int channels) {
            this.classes = classes;
            this.channels = channels;
            this.products = new double[classes][channels][channels];
        }

        /** Adds a sample; throws {@link IllegalArgumentException} if its classes or channels differ. */
        public void add(String patient, TrainingSample sample) {
            LabelMap labels = sample.labels();
            FloatTensor image = sample.image();
            if (labels.classes() != classes || image.dim(0) != channels) {
                throw new IllegalArgumentException(
                        "Expected " + classes + " classes and " + channels + " channels, but got " + sample);
            }
            PatientSums own = byPatient.computeIfAbsent(patient, key -> new PatientSums());
            for (int p = 0; p < labels.size(); p++) {
                int k = labels.at(p);
                own.pixels[k]++;
                for (int c = 0; c < channels; c++) {
                    double value = image.at(c * labels.size() + p);
                    own.sums[k * channels + c] += value;
                    for (int d = 0; d < channels; d++) {
                        products[k][c][d] += value * image.at(d * labels.size() + p);
                    }
                }
            }
        }

        public ClassStatistics statistics() {
            int[] patients = new int[classes];
            Arrays.setAll(patients, k -> having(k).size());
            double[] mean = new double[classes * channels];
            Arrays.setAll(mean, i -> having(i / channels).stream()
                    .mapToDouble(one -> one.mean(i))
                    .average()
                    .orElse(0));
            return new ClassStatistics(
                    patients,
                    mean,
                    between(patients, mean),
                    IntStream.range(0, classes).mapToObj(this::within).toList());
        }

        private List<PatientSums> having(int k) {
            return byPatient.values().stream().filter(one -> one.pixels[k] > 0).toList();
        }

        /** Scales each deviation by its class's own count, which keeps the variances unbiased and Σ semi-definite. */
        private Covariance between(int[] patients, double[] mean) {
            double shrinkage = (double) byPatient.size() / (byPatient.size() + classes);
            double[][] matrix = new double[mean.length][mean.length];
            double[] deviation = new double[mean.length];
            for (PatientSums one : byPatient.values()) {
                for (int i = 0; i < mean.length; i++) {
                    int k = i / channels;
                    deviation[i] =
                            one.pixels[k] == 0 ? 0 : (one.mean(i) - mean[i]) / Math.sqrt(Math.max(1, patients[k] - 1));
                }
                for (int i = 0; i < mean.length; i++) {
                    for (int j = 0; j < mean.length; j++) {
                        matrix[i][j] += deviation[i] * deviation[j] * (i / channels == j / channels ? 1 : shrinkage);
                    }
                }
            }
            return new Covariance(matrix);
        }

        private Covariance within(int k) {
            List<PatientSums> patients = having(k);
            long pixels = patients.stream().mapToLong(one -> one.pixels[k]).sum();
            double[][] matrix = new double[channels][channels];
            for (int c = 0; c < channels; c++) {
                for (int d = 0; d < channels; d++) {
                    double scatter = products[k][c][d];
                    for (PatientSums one : patients) {
                        scatter -= one.sums[k * channels + c] * one.mean(k * channels + d);
                    }
                    matrix[c][d] = scatter / Math.max(1, pixels);
                }
            }
            return new Covariance(matrix);
        }

        private final class PatientSums {
            final long[] pixels = new long[classes];
            final double[] sums = new double[classes * channels];

            double mean(int index) {
                return sums[index] / pixels[index / channels];
            }
        }
    }
}
