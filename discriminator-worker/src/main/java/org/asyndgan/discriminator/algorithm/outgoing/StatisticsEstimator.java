package org.asyndgan.discriminator.algorithm.outgoing;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.imaging.dataset.TrainingSample;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.protocol.ClassStatistics;

/**
 * Estimates {@link ClassStatistics} from a site's patients, each with the same weight.
 *
 * <p>A patient's <i>level</i> in a channel is the average deviation of their class means from the site's. Each class
 * mean is regressed on it, which gives the common loadings; the residuals give the specific ones. Classes with fewer
 * than {@link ClassStatistics#MIN_PATIENTS} patients have no influence on the result. Not thread-safe.
 */
public final class StatisticsEstimator {

    /** A patient with fewer pixels of a class does not count as having it. */
    private static final int MIN_PIXELS = 4;

    private static final int LAGS_PER_SIDE = 16;
    private static final float STEPS_PER_UNIT = 500;
    private static final double MIN_VARIANCE = 1e-9;

    private final int channels;
    private final List<ClassSums> classes;
    private int patients;

    public StatisticsEstimator(int classes, int channels) {
        this.channels = channels;
        this.classes = IntStream.range(0, classes).mapToObj(ClassSums::new).toList();
    }

    /** Adds a patient. All of their samples, with images [C, H, W] in [-1, 1], are read twice. */
    public void addPatient(Supplier<Stream<TrainingSample>> samples) {
        long[] pixels = new long[classes.size()];
        double[][] means = new double[classes.size()][channels];
        samples.get().forEachOrdered(sample -> {
            LabelMap labels = sample.labels();
            for (int p = 0; p < labels.size(); p++) {
                if (sample.unlabelled().isUnknown(p)) {
                    continue;
                }
                pixels[labels.at(p)]++;
                for (int c = 0; c < channels; c++) {
                    means[labels.at(p)][c] += sample.image().at(c * labels.size() + p);
                }
            }
        });
        for (ClassSums one : classes) {
            if (pixels[one.index] >= MIN_PIXELS) {
                Arrays.setAll(means[one.index], c -> means[one.index][c] / pixels[one.index]);
                one.meansByPatient.put(patients, means[one.index]);
            }
        }
        samples.get().forEachOrdered(sample -> addTexture(sample, pixels, means));
        patients++;
    }

    private void addTexture(TrainingSample sample, long[] pixels, double[][] means) {
        FloatTensor image = sample.image();
        LabelMap labels = sample.labels();
        int plane = labels.size();
        int lag = Math.max(1, labels.width() / LAGS_PER_SIDE);
        double[] deviation = new double[channels];
        for (int p = 0; p < plane; p++) {
            int k = labels.at(p);
            if (pixels[k] < MIN_PIXELS || sample.unlabelled().isUnknown(p)) {
                continue;
            }
            ClassSums sums = classes.get(k);
            double weight = 1.0 / pixels[k];
            for (int c = 0; c < channels; c++) {
                deviation[c] = image.at(c * plane + p) - means[k][c];
            }
            sums.texture.add(weight, deviation);
            if (p % labels.width() >= lag
                    && labels.at(p - lag) == k
                    && !sample.unlabelled().isUnknown(p - lag)) {
                sums.laggedWeight += weight;
                sums.laggedPatients.set(patients);
                for (int c = 0; c < channels; c++) {
                    sums.laggedProducts[c] += weight * deviation[c] * (image.at(c * plane + p - lag) - means[k][c]);
                }
            }
        }
    }

    /** Returns the statistics of the channels that the site has, rounded to multiples of 0.002. */
    public ClassStatistics estimate(IntPredicate hasChannel) {
        List<ClassSums> published = classes.stream()
                .filter(one -> one.meansByPatient.size() >= ClassStatistics.MIN_PATIENTS)
                .toList();
        List<Map<Integer, double[]>> deviations =
                published.stream().map(ClassSums::deviations).toList();
        double[][] levels = new double[patients][];
        Arrays.setAll(
                levels,
                patient -> average(deviations.stream()
                        .flatMap(one -> Stream.ofNullable(one.get(patient)))
                        .toList()));
        return new ClassStatistics(published.stream()
                .flatMap(one -> one.entries(levels).stream())
                .filter(entry -> hasChannel.test(entry.channel()))
                .toList());
    }

    private double[] average(List<double[]> vectors) {
        return IntStream.range(0, channels)
                .mapToDouble(c -> vectors.stream()
                        .mapToDouble(vector -> vector[c])
                        .average()
                        .orElse(0))
                .toArray();
    }

    private static List<Float> loadings(double factor, double[] row) {
        return Arrays.stream(row)
                .mapToObj(value -> rounded(factor * value, ClassStatistics.MAX_LOADING))
                .toList();
    }

    private static float rounded(double value, double limit) {
        return (int) Math.round(Math.max(-limit, Math.min(limit, value)) * STEPS_PER_UNIT) / STEPS_PER_UNIT;
    }

    /** The sums of one class over the patients that have it. */
    private final class ClassSums {

        final int index;
        final Map<Integer, double[]> meansByPatient = new TreeMap<>();
        final Covariance texture = new Covariance(channels);
        final double[] laggedProducts = new double[channels];
        final BitSet laggedPatients = new BitSet();
        double laggedWeight;

        ClassSums(int index) {
            this.index = index;
        }

        double[] mean() {
            return average(List.copyOf(meansByPatient.values()));
        }

        Map<Integer, double[]> deviations() {
            double[] mean = mean();
            Map<Integer, double[]> deviations = new TreeMap<>(meansByPatient);
            deviations.replaceAll((patient, own) -> IntStream.range(0, channels)
                    .mapToDouble(c -> own[c] - mean[c])
                    .toArray());
            return deviations;
        }

        List<ClassStatistics.Entry> entries(double[][] levels) {
            Map<Integer, double[]> deviations = deviations();
            int count = deviations.size();
            double weight = 1.0 / (count - 1);
            var ofLevels = new Covariance(channels);
            deviations.keySet().forEach(patient -> ofLevels.add(weight, levels[patient]));
            double[] slopes = new double[channels];
            deviations.forEach((patient, own) -> Arrays.setAll(
                    slopes,
                    c -> slopes[c] + weight * own[c] * levels[patient][c] / (ofLevels.variance(c) + MIN_VARIANCE)));
            var ofResiduals = new Covariance(channels);
            deviations.forEach((patient, own) -> ofResiduals.add(
                    weight,
                    IntStream.range(0, channels)
                            .mapToDouble(c -> own[c] - slopes[c] * levels[patient][c])
                            .toArray()));

            double[] mean = mean();
            double[][] common = ofLevels.factor();
            double[][] specific = ofResiduals.factor();
            double[][] ofTexture = texture.factor();
            boolean hasCoarseness = laggedPatients.cardinality() >= ClassStatistics.MIN_PATIENTS;
            List<ClassStatistics.Entry> entries = new ArrayList<>();
            for (int c = 0; c < channels; c++) {
                // The 1 shrinks the correlation of a class that is mostly thinner than the lag.
                double correlation =
                        laggedProducts[c] / (laggedWeight + 1) / (texture.variance(c) / count + MIN_VARIANCE);
                entries.add(new ClassStatistics.Entry(
                        index,
                        c,
                        rounded(mean[c], 1),
                        loadings(slopes[c], common[c]),
                        loadings(1, specific[c]),
                        loadings(1 / Math.sqrt(count), ofTexture[c]),
                        hasCoarseness ? rounded(Math.max(0, correlation), 1) : 0));
            }
            return entries;
        }
    }
}
