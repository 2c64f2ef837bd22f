package org.asyndgan.generator.algorithm.shape;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import org.asyndgan.base.LazyList;
import org.asyndgan.imaging.image.CaseMask;
import org.asyndgan.imaging.image.LabelMap;

/** Chooses the real cases to learn from, so that time and memory are bounded for any number of them. */
final class CaseChoice {

    /** Each class is learnt from at least this many cases, if it occurs in as many. */
    private static final int MIN_CASES_PER_CLASS = 10;

    private static final int MIN_GROUP = 10;
    private static final int MAX_SPLITS = 4;

    /** A group is split if its cases differ this much from its medoid, and two medoids leave at most this share of that. */
    private static final double UNLIKE = 0.12;

    private static final double REMAINING = 0.88;

    private static final double OUTLIER = 0.7;

    private CaseChoice() {}

    /** Like {@link #covering(List, int)}, for the cases with these indices in this order. */
    static List<Integer> covering(List<CaseMask> cases, List<Integer> indices, int count) {
        return covering(new LazyList<>(indices.size(), i -> cases.get(indices.get(i))), count).stream()
                .map(indices::get)
                .toList();
    }

    /** The indices of the first {@code count} cases, and of further ones with classes that few of those have. */
    static List<Integer> covering(List<CaseMask> cases, int count) {
        int[] seen = new int[cases.get(0).slice(0).classes()];
        List<Integer> chosen = new ArrayList<>();
        for (int i = 0; i < cases.size(); i++) {
            int[] scarce = IntStream.range(1, seen.length)
                    .filter(k -> seen[k] < MIN_CASES_PER_CLASS)
                    .toArray();
            if (i >= count && scarce.length == 0) {
                break;
            }
            int[] found = IntStream.of(scarce).filter(cases.get(i)::contains).toArray();
            IntStream.of(found).forEach(k -> seen[k]++);
            if (i < count || found.length > 0) {
                chosen.add(i);
            }
        }
        return chosen;
    }

    /** Divides cases into groups of similar sketches by repeated 2-medoids, and returns each group's indices by its medoid. */
    static Map<Integer, List<Integer>> groups(List<byte[]> sketches) {
        double[][] distances = new double[sketches.size()][sketches.size()];
        for (int i = 0; i < distances.length; i++) {
            for (int j = 0; j < i; j++) {
                distances[i][j] = distance(sketches.get(i), sketches.get(j));
                distances[j][i] = distances[i][j];
            }
        }
        Map<Integer, List<Integer>> groups = new TreeMap<>();
        if (!sketches.isEmpty()) {
            split(IntStream.range(0, distances.length).toArray(), distances, MAX_SPLITS, groups);
        }
        return groups;
    }

    private static void split(int[] group, double[][] distances, int splits, Map<Integer, List<Integer>> groups) {
        int medoid = IntStream.of(group)
                .boxed()
                .min(Comparator.comparingDouble(i -> cost(group, distances[i], distances[i], 0)))
                .orElseThrow();
        double whole = cost(group, distances[medoid], distances[medoid], 0);
        double lowest = REMAINING * whole;
        int[] best = {};
        for (int i = 0; i < group.length && splits > 0 && whole > UNLIKE * group.length; i++) {
            for (int j = 0; j < i; j++) {
                double cost = cost(group, distances[group[i]], distances[group[j]], MIN_GROUP);
                if (cost < lowest) {
                    lowest = cost;
                    best = new int[] {group[i], group[j]};
                }
            }
        }
        if (best.length == 0) {
            groups.put(medoid, IntStream.of(group).boxed().toList());
            return;
        }
        double[] one = distances[best[0]];
        double[] other = distances[best[1]];
        split(IntStream.of(group).filter(i -> one[i] < other[i]).toArray(), distances, splits - 1, groups);
        split(IntStream.of(group).filter(i -> one[i] >= other[i]).toArray(), distances, splits - 1, groups);
    }

    /** The sum of the distances to the nearer of two medoids; infinite if one gets fewer than {@code min} cases. */
    private static double cost(int[] group, double[] one, double[] other, int min) {
        double sum = 0;
        int first = 0;
        for (int i : group) {
            sum += Math.min(one[i], other[i]);
            first += one[i] < other[i] ? 1 : 0;
        }
        return Math.min(first, group.length - first) < min ? Double.POSITIVE_INFINITY : sum;
    }

    /** Leaves out the cases whose organs are unlike the medoid's, such as faulty masks. They would distort every new mask. */
    static List<Integer> typical(List<Integer> group, byte[] medoid, List<byte[]> sketches) {
        ToDoubleFunction<Integer> distance = i -> distance(medoid, sketches.get(i), /* countsMissing= */ false);
        double limit = Math.max(OUTLIER, 2 * Statistics.median(group, distance));
        List<Integer> typical =
                group.stream().filter(i -> distance.applyAsDouble(i) <= limit).toList();
        return typical.size() < MIN_GROUP ? group : typical;
    }

    /** One minus the mean Dice of the classes that either sketch has. */
    static double distance(byte[] one, byte[] other) {
        return distance(one, other, /* countsMissing= */ true);
    }

    private static double distance(byte[] one, byte[] other, boolean countsMissing) {
        int[] own = new int[LabelMap.MAX_CLASSES];
        int[] theirs = new int[own.length];
        int[] shared = new int[own.length];
        for (int p = 0; p < one.length; p++) {
            own[one[p]]++;
            theirs[other[p]]++;
            shared[one[p]] += one[p] == other[p] ? 2 : 0;
        }
        double sum = 0;
        int classes = 0;
        for (int k = 1; k < own.length; k++) {
            if (countsMissing ? own[k] + theirs[k] > 0 : own[k] > 0 && theirs[k] > 0) {
                sum += 1 - (double) shared[k] / (own[k] + theirs[k]);
                classes++;
            }
        }
        return sum / Math.max(1, classes);
    }
}
