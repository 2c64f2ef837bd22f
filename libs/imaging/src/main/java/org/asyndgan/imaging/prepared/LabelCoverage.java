package org.asyndgan.imaging.prepared;

import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.asyndgan.imaging.image.RawImage;
import org.asyndgan.imaging.labels.LabelledSlices;

/**
 * How completely one case is annotated.
 *
 * @param sizes the size of each label value above 0 that occurs, in mm³ or pixels
 * @param sparse the values that seem to be labelled on only some slices, although the others count as annotated
 * @param filling the values that fill a whole slice of a volume that also has background and another class
 * @param shares the fraction of the pixels of each value above 0; empty unless there are several, and background
 * @param focal the values that are tiny, or lie mostly within one larger class, as lesions do
 * @param unlabelled the values that are declared as not annotated in this case
 * @param annotatedSlices the number of slices with any known pixel
 * @param unknown the fraction of unknown pixels in those slices
 */
public record LabelCoverage(
        Map<Integer, Double> sizes,
        Set<Integer> sparse,
        Set<Integer> filling,
        Map<Integer, Double> shares,
        Set<Integer> focal,
        Set<Integer> unlabelled,
        int annotatedSlices,
        double unknown) {

    /** A structure that is this many slice distances wide, and this many pixels, would reach the next slice. */
    private static final int WIDE_IN_SLICES = 4;

    private static final int WIDE_IN_PIXELS = 8;

    /** No organ has as few voxels, and nobody skips slices of a structure with as few pixels per slice. */
    private static final int TINY_VOXELS = 64;

    private static final int TINY_PIXELS = 9;

    public LabelCoverage {
        sizes = Map.copyOf(sizes);
        sparse = Set.copyOf(sparse);
        filling = Set.copyOf(filling);
        shares = Map.copyOf(shares);
        focal = Set.copyOf(focal);
        unlabelled = Set.copyOf(unlabelled);
    }

    public static LabelCoverage of(LoadedCase loaded) {
        RawImage label = loaded.label();
        int slices = loaded.scan().slices();
        int area = label.size() / slices;
        double[] spacing = loaded.scan().spacing();
        int[] histogram = label.histogram();
        List<LabelledSlices> unknown = LabelledSlices.axes(label, slices);
        loaded.ignored().stream().forEach(p -> unknown.forEach(axis -> axis.add(p)));
        Map<Integer, Double> sizes = new TreeMap<>();
        Set<Integer> sparse = new TreeSet<>();
        labelledByValue(label, slices).forEach((value, axes) -> {
            sizes.put(value, histogram[value] * spacing[0] * spacing[1] * spacing[2]);
            for (int a = 0; a < axes.size(); a++) {
                LabelledSlices axis = axes.get(a);
                int labelled = axis.labelled().cardinality();
                boolean isWide = Math.sqrt(sizes.get(value) / labelled / spacing[a]) >= WIDE_IN_SLICES * spacing[a];
                boolean isLarge = histogram[value] >= labelled * WIDE_IN_PIXELS * WIDE_IN_PIXELS;
                BitSet open = unknown.get(a).labelled();
                boolean isSkippable = isLarge || (a == 0 && histogram[value] > labelled * TINY_PIXELS);
                if ((isWide && isLarge && axis.areIsolated(open)) || (isSkippable && axis.hasPattern(open))) {
                    sparse.add(value);
                }
            }
        });
        Set<Integer> filling = new TreeSet<>();
        for (int z = 0; z < slices && histogram[0] > 0 && sizes.size() > 1; z++) {
            int first = label.at(z * area);
            if (first > 0 && IntStream.range(z * area, (z + 1) * area).allMatch(p -> label.at(p) == first)) {
                filling.add(first);
            }
        }
        Map<Integer, Double> shares = new TreeMap<>();
        if (histogram[0] > 0 && sizes.size() > 1) {
            sizes.keySet().forEach(value -> shares.put(value, (double) histogram[value] / label.size()));
        }
        int annotated = (int) IntStream.range(0, slices)
                .filter(z -> loaded.ignored().nextClearBit(z * area) < (z + 1) * area)
                .count();
        double known = label.size() - loaded.ignored().cardinality();
        return new LabelCoverage(
                sizes,
                sparse,
                filling,
                shares,
                focal(label, histogram),
                loaded.hosts().keySet(),
                annotated,
                annotated == 0 ? 0 : 1 - known / annotated / area);
    }

    private static Set<Integer> focal(RawImage label, int[] histogram) {
        // The length of the border between each value and each other, along the rows.
        Map<Integer, Map<Integer, Integer>> borders = new TreeMap<>();
        for (int p = 1; p < label.size(); p++) {
            int left = label.at(p - 1);
            int right = label.at(p);
            if (left != right && p % label.width() > 0) {
                borders.computeIfAbsent(left, first -> new HashMap<>()).merge(right, 1, Integer::sum);
                borders.computeIfAbsent(right, first -> new HashMap<>()).merge(left, 1, Integer::sum);
            }
        }
        Set<Integer> focal = new TreeSet<>();
        borders.forEach((value, lengths) -> {
            int total = lengths.values().stream().mapToInt(Integer::intValue).sum();
            boolean isEnclosed = lengths.keySet().stream()
                    .anyMatch(host -> host > 0 && histogram[host] > histogram[value] && 2 * lengths.get(host) > total);
            if (value > 0 && (isEnclosed || histogram[value] <= TINY_VOXELS)) {
                focal.add(value);
            }
        });
        return focal;
    }

    private static Map<Integer, List<LabelledSlices>> labelledByValue(RawImage label, int slices) {
        Map<Integer, List<LabelledSlices>> labelled = new HashMap<>();
        IntStream.range(0, label.size())
                .filter(p -> label.at(p) > 0)
                .forEach(p -> labelled.computeIfAbsent(label.at(p), first -> LabelledSlices.axes(label, slices))
                        .forEach(axis -> axis.add(p)));
        return labelled;
    }
}
