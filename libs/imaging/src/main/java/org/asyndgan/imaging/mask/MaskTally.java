package org.asyndgan.imaging.mask;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;
import java.util.function.ToDoubleBiFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.asyndgan.imaging.mask.MaskComparison.Summary;

/**
 * Sums the measures of a set of masks, to check a new set against a real one. Not thread-safe.
 *
 * <p>Every class is checked for how often it occurs. A class of separate structures, such as lesions, nuclei or vessels,
 * is checked for their number and size, and if they are thin, for their thickness and for what they enclose. A class that is one region of a
 * larger structure, such as a tumour's necrosis, is checked for its volume instead, because its fragments are not
 * lesions. Cells within a border class are such a region too, but a crowd of similar pieces, so they are also counted.
 * A single structure that keeps its distance from the nearest class, such as a vertebra, must keep it in the new masks.
 */
public final class MaskTally {

    /** A statistic within this factor of the real one needs no improvement. */
    private static final double GOOD_RATIO = 1.15;

    /** A statistic fails beyond this factor, times an allowance for chance that shrinks with the number of cases. */
    private static final double MAX_RATIO = 1.2;

    /** A class is a region if this fraction of its surface touches classes that are not far larger, as a host organ is. */
    private static final double MIN_REGION_CONTACT = 0.1;

    private static final double MAX_REGION_RATIO = 10;

    /** A region is a crowd if its largest piece has, on average, at most this share of its volume. */
    private static final double MAX_CROWD_SHARE = 0.25;

    /** In pixels. Above it, the thickness says more about the roughness of an outline than about a width. */
    private static final double MAX_THIN = 5;

    /** The thickness of smaller pieces is an artefact of the grid. */
    private static final int MIN_SHAPED_VOXELS = 20;

    /** Lines are closed, like membranes, if they enclose this many times their own volume. */
    private static final double MIN_ENCLOSED = 0.5;

    /** Vessels that cross enclose something too, and new ones less. Only a loss beyond this factor fails. */
    private static final double MAX_ENCLOSED_RATIO = 3;

    /** In pixels. Even a thin structure may shift this far. */
    private static final double MIN_PLAY = 5;

    /** With fewer different cases that have two classes, their usual distance is unknown. */
    private static final int MIN_PAIRS = 5;

    /** A class with at most this many pieces per case is a single structure. */
    private static final double MAX_SINGLE = 1.5;

    private static final Statistic FREQUENCY = new Statistic(
            "occurs in %s %% of the cases", (set, k) -> 100 * set.summary(k).present(), 0);
    private static final Statistic VOLUME = new Statistic("has %s voxels per case", MaskTally::meanVolume, 4);
    private static final Statistic NUMBER =
            new Statistic("has %s pieces per case", (set, k) -> set.summary(k).pieces(), 0);
    private static final Statistic SIZE =
            new Statistic("has %s voxels per piece", (set, k) -> set.summary(k).size(), 4);
    private static final Statistic THICKNESS =
            new Statistic("is %s pixels thick", (set, k) -> set.summary(k).thickness(), 0.2);
    private static final Statistic ENCLOSED =
            new Statistic("encloses %s voxels per case", (set, k) -> (double) set.enclosed[k] / set.present[k], 4);

    private final int[] present;
    private final long[] volumes;
    private final long[] enclosed;
    private final long[] pieces;
    private final double[] largestShares;
    private final double[] logSizes;
    private final double[] thicknesses;
    private final double[][] contacts;
    private final Distances[][] distances;
    private int cases;

    /** Creates an empty tally for masks with this many classes, including the background. */
    public MaskTally(int classes) {
        this.present = new int[classes];
        this.volumes = new long[classes];
        this.enclosed = new long[classes];
        this.pieces = new long[classes];
        this.largestShares = new double[classes];
        this.logSizes = new double[classes];
        this.thicknesses = new double[classes];
        this.contacts = new double[classes][classes];
        this.distances = new Distances[classes][classes];
        for (Distances[] row : distances) {
            Arrays.setAll(row, other -> new Distances());
        }
    }

    public void add(MaskMeasures mask) {
        count(mask, 1);
    }

    /** Exchanges a mask that was added for another. */
    public void replace(MaskMeasures old, MaskMeasures replacement) {
        count(old, -1);
        count(replacement, 1);
    }

    private void count(MaskMeasures mask, int sign) {
        cases += sign;
        for (int k = 1; k < present.length; k++) {
            present[k] += mask.has(k) ? sign : 0;
            pieces[k] += sign * mask.pieces(k).count();
            largestShares[k] += sign * mask.pieces(k).max().orElse(0) / Math.max(1.0, (double) mask.volume(k));
            logSizes[k] += sign * mask.pieces(k).mapToDouble(StrictMath::log).sum();
            thicknesses[k] += sign * mask.thickness(k);
            volumes[k] += sign * mask.volume(k);
            enclosed[k] += sign * mask.enclosed(k);
            for (int other = 1; other < present.length; other++) {
                contacts[k][other] += sign * mask.contact(k, other);
                if (other != k && mask.has(k) && mask.has(other)) {
                    distances[k][other].add(mask.distance(k, other), sign);
                }
            }
        }
    }

    /** Sums the logarithms of the factors by which the statistics miss a good match; 0 if none does. */
    public double distanceFrom(MaskTally real) {
        double distance = 0;
        for (int k : real.classes().toArray()) {
            for (Statistic statistic : statistics(k, real)) {
                distance += Math.max(0, statistic.logRatio(this, real, k) - StrictMath.log(GOOD_RATIO));
            }
        }
        return distance;
    }

    /** Describes each statistic that is too far from the real one; empty if the set passes. */
    public List<String> faults(MaskTally real, IntFunction<String> className) {
        List<String> faults = new ArrayList<>();
        for (int k : real.classes().toArray()) {
            long samples = real.isCrowdedRegion(k) ? real.pieces[k] : real.present[k];
            double tolerance = StrictMath.log(MAX_RATIO) + 1 / Math.sqrt((double) samples);
            statistics(k, real).stream()
                    .filter(statistic -> statistic.logRatio(this, real, k) > tolerance)
                    .forEach(statistic -> faults.add(className.apply(k) + " " + statistic.describe(this, real, k)));
            if (hasOpened(k, real)) {
                faults.add(className.apply(k) + " " + ENCLOSED.describe(this, real, k));
            }
        }
        return faults;
    }

    private List<Statistic> statistics(int k, MaskTally real) {
        return Stream.concat(shapeStatistics(k, real).stream(), displacement(k, real).stream())
                .toList();
    }

    /** Empty unless the real class keeps its distance to within its own thickness, and twice as well as the new one. */
    private Optional<Statistic> displacement(int k, MaskTally real) {
        Summary own = real.summary(k);
        return real.classes()
                .filter(other -> own.pieces() <= MAX_SINGLE && real.distances[k][other].isKnown())
                .boxed()
                .min(Comparator.comparingDouble(other -> real.distances[k][other].mean()))
                .map(nearest -> new Statistic(
                        "misses its usual distance from the nearest class by %s pixels",
                        (set, unused) -> set.distances[k][nearest].deviationFrom(real.distances[k][nearest].mean()),
                        Math.max(MIN_PLAY, own.thickness())))
                .filter(miss -> miss.value.applyAsDouble(real, k)
                        < Math.min(miss.noise, miss.value.applyAsDouble(this, k) / 2));
    }

    private List<Statistic> shapeStatistics(int k, MaskTally real) {
        if (present[k] == 0) {
            return List.of(FREQUENCY);
        }
        if (real.isRegion(k)) {
            return real.isCrowdedRegion(k) ? List.of(FREQUENCY, VOLUME, NUMBER) : List.of(FREQUENCY, VOLUME);
        }
        return real.isThin(k) ? List.of(FREQUENCY, NUMBER, SIZE, THICKNESS) : List.of(FREQUENCY, NUMBER, SIZE);
    }

    private boolean isThin(int k) {
        return summary(k).thickness() <= MAX_THIN && summary(k).size() >= MIN_SHAPED_VOXELS;
    }

    /** It is left out of the distance, because an exchange would only favour lines that cross by chance. */
    private boolean hasOpened(int k, MaskTally real) {
        boolean isClosed = real.isThin(k) && !real.isRegion(k) && real.enclosed[k] >= MIN_ENCLOSED * real.volumes[k];
        return isClosed && present[k] > 0 && ENCLOSED.logRatio(this, real, k) > StrictMath.log(MAX_ENCLOSED_RATIO);
    }

    private boolean isCrowdedRegion(int k) {
        return largestShares[k] <= MAX_CROWD_SHARE * present[k] && isRegion(k);
    }

    private boolean isRegion(int k) {
        double contact = classes()
                .filter(other -> meanVolume(other) <= MAX_REGION_RATIO * meanVolume(k))
                .mapToDouble(other -> contacts[k][other] / present[k])
                .sum();
        return contact >= MIN_REGION_CONTACT;
    }

    /** Returns the rounded statistics of this set and the real one, for the classes that may be published. */
    public List<MaskComparison.Row> comparedWith(MaskTally real, IntPredicate isPublished) {
        return real.classes()
                .filter(isPublished)
                .mapToObj(k -> new MaskComparison.Row(
                        k, real.summary(k).rounded(), summary(k).rounded()))
                .toList();
    }

    private IntStream classes() {
        return IntStream.range(1, present.length).filter(k -> present[k] > 0);
    }

    private double meanVolume(int k) {
        return (double) volumes[k] / present[k];
    }

    private Summary summary(int k) {
        if (present[k] == 0) {
            return new Summary(0, 0, 0, 0);
        }
        return new Summary(
                (double) present[k] / cases,
                (double) pieces[k] / present[k],
                StrictMath.exp(logSizes[k] / pieces[k]),
                thicknesses[k] / present[k]);
    }

    /** The distances between two classes, in the cases that have both. */
    private static final class Distances {

        /** A few different values, because one case can be added many times. */
        private final Set<Double> examples = new HashSet<>();

        private int count;
        private double sum;
        private double squares;

        void add(double distance, int sign) {
            count += sign;
            sum += sign * distance;
            squares += sign * distance * distance;
            if (!isKnown()) {
                examples.add(distance);
            }
        }

        boolean isKnown() {
            return examples.size() >= MIN_PAIRS;
        }

        double mean() {
            return sum / count;
        }

        /** The root mean square of their differences from a value; 0 if there are none. */
        double deviationFrom(double usual) {
            return count == 0 ? 0 : Math.sqrt(Math.max(0, squares / count - 2 * usual * mean() + usual * usual));
        }
    }

    /** The {@code noise} of the pixel grid is added to both values, so that it does not dominate the ratio of tiny ones. */
    private record Statistic(String phrase, ToDoubleBiFunction<MaskTally, Integer> value, double noise) {

        double logRatio(MaskTally own, MaskTally real, int k) {
            double ratio = (value.applyAsDouble(own, k) + noise) / (value.applyAsDouble(real, k) + noise);
            return Math.abs(StrictMath.log(ratio));
        }

        String describe(MaskTally own, MaskTally real, int k) {
            return phrase.formatted(text(own, k)) + " (real: " + text(real, k) + ")";
        }

        private String text(MaskTally set, int k) {
            return MaskComparison.twoDigits(value.applyAsDouble(set, k)).toPlainString();
        }
    }
}
