package org.asyndgan.generator.algorithm.mask;

import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.asyndgan.base.EvenlySpaced;
import org.asyndgan.base.Seed;

/** The real structures that have the same outermost class. Immutable. */
final class Donors {

    private static final int MAX_CANDIDATES = 400;
    private static final int SKETCH_SIDE = 16;
    private static final int MAX_COMPARED = 48;

    /** Structures are organs if turning them by 180° increases their difference from their neighbours this much. */
    private static final double ORIENTED = 1.3;

    private final List<Structure> all;
    private final boolean areOrgans;

    Donors(List<Structure> structures, boolean areBodies) {
        this.all = List.copyOf(structures);
        this.areOrgans = areBodies || haveOrientation();
    }

    private boolean haveOrientation() {
        Map<Integer, Structure> largest = new TreeMap<>();
        all.forEach(one -> largest.merge(one.source.index(), one, (a, b) -> a.volume >= b.volume ? a : b));
        List<byte[]> sketches = EvenlySpaced.of(List.copyOf(largest.values()), MAX_COMPARED).stream()
                .map(Donors::sketch)
                .toList();
        long[] differences = new long[2];
        for (byte[] one : sketches) {
            Arrays.setAll(
                    differences,
                    turned -> differences[turned]
                            + sketches.stream()
                                    .filter(other -> other != one)
                                    .mapToInt(other -> difference(one, other, turned == 1))
                                    .sorted()
                                    .limit(1 + sketches.size() / 4)
                                    .sum());
        }
        return differences[1] > ORIENTED * differences[0];
    }

    private static byte[] sketch(Structure structure) {
        return structure.aligned(SKETCH_SIDE, false).labels;
    }

    private static int difference(byte[] one, byte[] other, boolean isTurned) {
        int count = 0;
        for (int p = 0; p < one.length; p++) {
            count += one[p] == other[isTurned ? one.length - 1 - p : p] ? 0 : 1;
        }
        return count;
    }

    /** Whether they have a common form and orientation, unlike lesions and cells. */
    boolean areOrgans() {
        return areOrgans;
    }

    /** Samples up to {@code count} structures of other cases: those that match the slot, then the next best. */
    List<Structure> sample(int count, Slot slot, SplittableRandom random) {
        Map<Structure, Double> rated = new LinkedHashMap<>();
        int[] order = all.size() > MAX_CANDIDATES ? new int[0] : new Seed(random.nextLong()).permutation(all.size());
        int matches = 0;
        for (int i = 0; i < Math.min(MAX_CANDIDATES, all.size()) && matches < count; i++) {
            Structure next = all.get(order.length > 0 ? order[i] : random.nextInt(all.size()));
            if (next.source.index() != slot.old().source.index() && !rated.containsKey(next)) {
                rated.put(next, slot.mismatch(next));
                matches += rated.get(next) == 0 ? 1 : 0;
            }
        }
        double limit = 1 + rated.values().stream().min(Double::compare).orElse(0.0);
        return rated.entrySet().stream()
                .filter(entry -> entry.getValue() < limit)
                .sorted(Map.Entry.comparingByValue())
                .limit(count)
                .map(Map.Entry::getKey)
                .toList();
    }

    /** The structures that resemble the first most, with it last: hearts in different directions have no useful mean. */
    static List<Structure> mostAlike(List<Structure> structures, int count) {
        byte[] first = sketch(structures.get(0));
        int[] differences = structures.stream()
                .mapToInt(one -> difference(first, sketch(one), false))
                .toArray();
        return IntStream.range(0, differences.length)
                .boxed()
                .sorted(Comparator.comparingInt(i -> differences[i]))
                .limit(count)
                .sorted(Comparator.reverseOrder())
                .map(structures::get)
                .toList();
    }
}
