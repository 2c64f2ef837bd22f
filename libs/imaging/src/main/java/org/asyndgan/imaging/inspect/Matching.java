package org.asyndgan.imaging.inspect;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.ToDoubleBiFunction;
import java.util.stream.Stream;

/** Matches the classes or channels of two sites by their appearance. */
final class Matching {

    /** Smaller gains would only exchange keys that look alike. */
    private static final double MIN_GAIN = 1;

    /** The cost of a key that the other site lacks. A key moves onto one that its own site lacks only if it costs less. */
    private static final double UNMATCHED = 2;

    private static final int MAX_PASSES = 4;

    private Matching() {}

    /** Starts with equal keys, exchanges two partners whenever that lowers the cost, and returns the keys that moved. */
    static <K extends Comparable<K>> Map<K, K> moves(Set<K> own, Set<K> theirs, ToDoubleBiFunction<K, K> distance) {
        ToDoubleBiFunction<K, K> cost =
                (from, to) -> own.contains(from) && theirs.contains(to) ? distance.applyAsDouble(from, to) : UNMATCHED;
        Map<K, K> partners = new TreeMap<>();
        Stream.concat(own.stream(), theirs.stream()).forEach(key -> partners.put(key, key));
        List<K> keys = List.copyOf(partners.keySet());
        for (int pass = 0; pass < MAX_PASSES; pass++) {
            for (K a : keys) {
                for (int i = 0; i < keys.size() && cost.applyAsDouble(a, partners.get(a)) > MIN_GAIN; i++) {
                    K b = keys.get(i);
                    double kept = cost.applyAsDouble(a, partners.get(a)) + cost.applyAsDouble(b, partners.get(b));
                    double exchanged = cost.applyAsDouble(a, partners.get(b)) + cost.applyAsDouble(b, partners.get(a));
                    if (exchanged < kept - MIN_GAIN) {
                        partners.put(a, partners.put(b, partners.get(a)));
                    }
                }
            }
        }
        partners.entrySet().removeIf(move -> move.getKey().equals(move.getValue()) || !own.contains(move.getKey()));
        boolean isPlausible = partners.entrySet().stream()
                .allMatch(move -> theirs.contains(move.getValue())
                        && (own.contains(move.getValue())
                                || cost.applyAsDouble(move.getKey(), move.getValue()) < UNMATCHED));
        return isPlausible ? partners : Map.of();
    }
}
