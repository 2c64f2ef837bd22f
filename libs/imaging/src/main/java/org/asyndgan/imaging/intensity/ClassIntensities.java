package org.asyndgan.imaging.intensity;

import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;
import java.util.function.IntToDoubleFunction;
import java.util.function.IntUnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.asyndgan.base.EvenlySpaced;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.base.LazyList;
import org.asyndgan.base.Parallel;
import org.asyndgan.imaging.image.EightBit;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.imaging.image.Resize;
import org.asyndgan.imaging.image.TrainingSample;
import org.asyndgan.imaging.labels.ClassTable;
import org.asyndgan.imaging.labels.LabelReader;
import org.asyndgan.imaging.layout.SiteFolder;
import org.asyndgan.imaging.patients.CaseFiles;
import org.asyndgan.imaging.patients.Split;
import org.asyndgan.imaging.prepared.LoadedCase;
import org.asyndgan.imaging.scan.DatasetSettings;
import org.asyndgan.imaging.scan.IntensityCurve;
import org.asyndgan.imaging.scan.Scan;

/**
 * The intensities within each labelled class, for some real patients or synthetic cases. All of these count alike,
 * whatever the size of their structures.
 *
 * <p>A channel with a unit, such as HU, is measured in that. Any other is measured as it is exported: from 0 to 1000 in
 * volumes, and from 0 to 255 in pictures.
 */
public record ClassIntensities(List<Case> cases) {

    /** More would take long to read, and hardly change a median. */
    private static final int MAX_PATIENTS = 100;
    /** About as many unrelated slices are exported as one case. */
    private static final int SLICES_PER_CASE = 48;

    private static final int QUANTILES = 99;
    /** The fraction of a normal distribution that lies more than one standard deviation below its mean. */
    private static final double ONE_DEVIATION = 0.1587;

    public ClassIntensities {
        cases = List.copyOf(cases);
    }

    /**
     * Reads the files of a site's training patients, at most {@value #MAX_PATIENTS}. Their values are resampled to the run's
     * pixels in their own unit, so the run's mapping neither shifts nor clips them.
     *
     * @throws org.asyndgan.base.CodedException if a file is invalid or does not fit the run
     */
    public static ClassIntensities ofSite(SiteFolder site, ClassTable classes, DatasetSettings settings) {
        List<List<CaseFiles>> patients = List.copyOf(site.cases(Split.TRAIN).stream()
                .collect(Collectors.groupingBy(CaseFiles::group, LinkedHashMap::new, Collectors.toList()))
                .values());
        LabelReader reader = site.labelReader();
        return new ClassIntensities(Parallel.map(
                "patients of " + site.name() + " measured",
                EvenlySpaced.of(patients, MAX_PATIENTS),
                Parallel.threads(),
                patient -> {
                    var pixels = new Pixels(classes.classes(), settings);
                    for (CaseFiles files : patient) {
                        addReal(pixels, LoadedCase.read(site, files, reader, settings.reading()), classes, settings);
                    }
                    return pixels.toCase();
                }));
    }

    private static void addReal(Pixels pixels, LoadedCase loaded, ClassTable classes, DatasetSettings settings) {
        Scan scan = loaded.scan();
        Resize size = scan.scaled(settings);
        LabelMap stacked = loaded.classes(classes);
        // The pixels of such a class include those of one that was not annotated.
        IntPredicate isHost = loaded.unlabelled(classes).hosts()::containsValue;
        int[] positions = scan.positionsOf(settings);
        IntFunction<FloatTensor> normalized = scan.normalized(settings, size);
        List<Scale> scales = scales(settings);

        for (int z = 0; z < scan.slices(); z++) {
            LabelMap slice = stacked.slice(z, scan.height());
            if (slice.histogram()[0] == slice.size()) {
                continue;
            }
            LabelMap labels = size.of(slice);
            FloatTensor image = normalized.apply(z);
            for (int c = 0; c < positions.length; c++) {
                if (positions[c] >= 0) {
                    IntToDoubleFunction values = settings.channels().get(c).hasUnit()
                            ? scan.inOwnUnit(positions[c], z, size, settings.resampling())::at
                            : scales.get(c).of(image, c);
                    pixels.add(c, labels.size(), p -> isHost.test(labels.at(p)) ? 0 : labels.at(p), values);
                }
            }
        }
    }

    /** Measures synthetic cases. Each is a list of slices in [-1, 1], whose labels have no body class. */
    public static ClassIntensities ofCases(List<List<TrainingSample>> cases, DatasetSettings settings) {
        List<Scale> scales = scales(settings);
        return new ClassIntensities(cases.stream()
                .map(slices -> {
                    var pixels = new Pixels(slices.getFirst().labels().classes(), settings);
                    for (TrainingSample slice : slices) {
                        for (int c = 0; c < scales.size(); c++) {
                            LabelMap labels = slice.labels();
                            pixels.add(
                                    c, labels.size(), labels::at, scales.get(c).of(slice.image(), c));
                        }
                    }
                    return pixels.toCase();
                })
                .toList());
    }

    /** Like {@link #ofCases}, for pictures, and for slices whose volumes are not known. */
    public static ClassIntensities ofSamples(List<TrainingSample> samples, DatasetSettings settings) {
        return ofCases(LazyList.partition(samples, settings.hasVolumes() ? SLICES_PER_CASE : 1), settings);
    }

    private static List<Scale> scales(DatasetSettings settings) {
        return settings.channels().stream()
                .<Scale>map(channel -> {
                    IntensityCurve curve = settings.mapping().of(channel);
                    return channel.hasUnit() || settings.hasVolumes() ? curve::exported : EightBit::level;
                })
                .toList();
    }

    /** Summarises each class and channel that any case has. */
    public SortedMap<ClassChannel, Summary> summaries() {
        return cases.stream()
                .flatMap(one -> one.quantiles.entrySet().stream())
                .collect(Collectors.groupingBy(
                        Map.Entry::getKey,
                        TreeMap::new,
                        Collectors.mapping(
                                Map.Entry::getValue,
                                Collectors.collectingAndThen(Collectors.toList(), ClassIntensities::summary))));
    }

    private static Summary summary(List<double[]> byCase) {
        double[] all = byCase.stream().flatMapToDouble(Arrays::stream).sorted().toArray();
        double[] medians =
                byCase.stream().mapToDouble(one -> quantile(one, 0.5)).toArray();
        double mean = Arrays.stream(medians).average().orElseThrow();
        double squares =
                Arrays.stream(medians).map(one -> (one - mean) * (one - mean)).sum();
        return new Summary(
                quantile(all, 0.5),
                (quantile(all, 1 - ONE_DEVIATION) - quantile(all, ONE_DEVIATION)) / 2,
                Math.sqrt(squares / Math.max(1, medians.length - 1)),
                medians.length);
    }

    private static double quantile(double[] sorted, double share) {
        double position = share * (sorted.length - 1);
        double below = sorted[(int) position];
        return below + position % 1 * (sorted[(int) Math.ceil(position)] - below);
    }

    /**
     * One class in one channel.
     *
     * @param spread half the distance between the 16th and the 84th percentile of the pixels, which is the standard
     *     deviation if they are normally distributed
     * @param betweenCases the standard deviation of the cases' own medians
     * @param cases the number of patients or cases that have the class
     */
    public record Summary(double median, double spread, double betweenCases, int cases) {}

    /** The values of one patient or synthetic case, as evenly spaced quantiles. */
    public static final class Case {

        private final Map<ClassChannel, double[]> quantiles = new TreeMap<>();

        private Case() {}
    }

    /** Converts a value in [-1, 1] to the measured one. */
    private interface Scale {

        double measured(float value);

        default IntToDoubleFunction of(FloatTensor image, int channel) {
            int first = channel * image.dim(1) * image.dim(2);
            return p -> measured(image.at(first + p));
        }
    }

    /** A uniform sample of one case's pixels for each class and channel, by reservoir sampling with a fixed seed. */
    private static final class Pixels {

        private static final int CAPACITY = 4096;

        private final SplittableRandom random = new SplittableRandom(0);
        /** By channel and class. */
        private final double[][][] kept;

        private final long[][] seen;

        Pixels(int classes, DatasetSettings settings) {
            kept = new double[settings.channels().size()][classes][];
            seen = new long[kept.length][classes];
        }

        /** Skips the background, and missing values (NaN). */
        void add(int channel, int area, IntUnaryOperator labels, IntToDoubleFunction values) {
            for (int p = 0; p < area; p++) {
                int k = labels.applyAsInt(p);
                double value = k == 0 ? Double.NaN : values.applyAsDouble(p);
                if (Double.isFinite(value)) {
                    long count = seen[channel][k]++;
                    if (count == 0) {
                        kept[channel][k] = new double[CAPACITY];
                    }
                    long slot = count < CAPACITY ? count : random.nextLong(count + 1);
                    if (slot < CAPACITY) {
                        kept[channel][k][(int) slot] = value;
                    }
                }
            }
        }

        Case toCase() {
            var result = new Case();
            for (int c = 0; c < kept.length; c++) {
                for (int k = 1; k < kept[c].length; k++) {
                    if (seen[c][k] > 0) {
                        double[] sorted = Arrays.copyOf(kept[c][k], (int) Math.min(CAPACITY, seen[c][k]));
                        Arrays.sort(sorted);
                        result.quantiles.put(
                                new ClassChannel(k, c),
                                IntStream.range(0, QUANTILES)
                                        .mapToDouble(i -> quantile(sorted, (i + 0.5) / QUANTILES))
                                        .toArray());
                    }
                }
            }
            return result;
        }
    }
}
