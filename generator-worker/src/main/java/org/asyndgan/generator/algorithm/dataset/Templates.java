package org.asyndgan.generator.algorithm.dataset;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.asyndgan.base.Seed;
import org.asyndgan.imaging.image.CaseMask;
import org.asyndgan.imaging.image.PackedLabels;

/** Chooses the cases that new masks follow, so that each class is as frequent among them as among all cases. */
final class Templates {

    private final List<CaseMask> masks;

    /** The classes of each case. Equal sets are one object. */
    private final List<BitSet> classes = new ArrayList<>();

    /** The compressed size of each case, which grows with the number and the sizes of its structures. */
    private final long[] bytes;

    /** The list may read from disk. Cases are identified by their index in it. */
    Templates(List<CaseMask> masks) {
        this.masks = masks;
        this.bytes = new long[masks.size()];
        Map<BitSet, BitSet> distinct = new HashMap<>();
        for (int i = 0; i < bytes.length; i++) {
            CaseMask mask = masks.get(i);
            classes.add(distinct.computeIfAbsent(mask.foregroundClasses(), first -> first));
            bytes[i] = mask.packed().stream().mapToLong(PackedLabels::bytes).sum();
        }
    }

    CaseMask mask(int index) {
        return masks.get(index);
    }

    /** The foreground classes of a case. Do not change them. */
    BitSet classes(int index) {
        return classes.get(index);
    }

    /** Takes the candidates in a random order, each once per round. An incomplete last round is a stratified sample. */
    List<Integer> choose(List<Integer> candidates, int count, Seed seed) {
        List<Integer> chosen = new ArrayList<>();
        for (int round = 0; chosen.size() < count; round++) {
            List<Integer> shuffled = IntStream.of(seed.at(round).permutation(candidates.size()))
                    .mapToObj(candidates::get)
                    .toList();
            int missing = count - chosen.size();
            chosen.addAll(missing < shuffled.size() ? stratified(shuffled, missing, seed.at("strata")) : shuffled);
        }
        return chosen;
    }

    /** Takes evenly spaced cases in the order of their classes and sizes. */
    private List<Integer> stratified(List<Integer> candidates, int count, Seed seed) {
        Map<BitSet, String> names = new HashMap<>();
        List<Integer> sorted = candidates.stream()
                .sorted(Comparator.comparing((Integer i) -> names.computeIfAbsent(classes(i), BitSet::toString))
                        .thenComparingLong(i -> bytes[i]))
                .toList();
        int start = seed.random().nextInt(sorted.size());
        Set<Integer> taken = new HashSet<>();
        for (long i = 0; i < count; i++) {
            taken.add(sorted.get((int) ((start + i * sorted.size()) / count)));
        }
        return candidates.stream().filter(taken::contains).toList();
    }

    /**
     * Returns the chosen cases, of which a few are replaced if a rare class would otherwise be missing. A class can
     * still be missing if there are very few cases.
     */
    List<Integer> withEveryClass(List<Integer> chosen, List<Integer> candidates) {
        List<Integer> result = new ArrayList<>(chosen);
        BitSet covered = classesOf(result);
        for (int candidate : candidates) {
            if (classes(candidate).stream().allMatch(covered::get)) {
                continue;
            }
            IntStream.range(0, result.size())
                    .filter(at -> classes(result.get(at)).stream()
                            .allMatch(k -> has(k).test(candidate)
                                    || result.stream().filter(has(k)).limit(2).count() > 1))
                    .findFirst()
                    .ifPresent(at -> result.set(at, candidate));
            covered.or(classesOf(result));
        }
        return result;
    }

    private Predicate<Integer> has(int k) {
        return index -> classes(index).get(k);
    }

    /** The foreground classes that any of these cases has. */
    BitSet classesOf(List<Integer> cases) {
        BitSet all = new BitSet();
        cases.forEach(index -> all.or(classes(index)));
        return all;
    }
}
