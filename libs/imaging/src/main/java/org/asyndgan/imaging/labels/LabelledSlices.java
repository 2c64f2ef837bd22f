package org.asyndgan.imaging.labels;

import java.util.BitSet;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.asyndgan.imaging.image.RawImage;

/**
 * The slices along one axis of a volume that have a label.
 *
 * @param stride the distance between neighbouring slices, in row-major positions
 * @param length the number of slices
 */
public record LabelledSlices(BitSet labelled, int stride, int length) {

    /** Fewer isolated slices can be small lesions, and show no pattern. */
    private static final int MIN_PATTERN = 3;

    /** Returns an empty set for each axis of a label [slices · H, W], beginning with the axis of the stacked slices. */
    public static List<LabelledSlices> axes(RawImage label, int slices) {
        var stacked = new LabelledSlices(new BitSet(), label.size() / slices, slices);
        return slices == 1
                ? List.of(stacked)
                : List.of(
                        stacked,
                        new LabelledSlices(new BitSet(), label.width(), label.height() / slices),
                        new LabelledSlices(new BitSet(), 1, label.width()));
    }

    /** Returns the positions in the slices that were skipped, along the axis on which the annotator seems to have worked. */
    static BitSet skipped(RawImage label, int slices, PartialLabels.Kind kind) {
        List<LabelledSlices> axes = axes(label, slices);
        IntStream.range(0, label.size()).filter(p -> label.at(p) > 0).forEach(p -> axes.forEach(axis -> axis.add(p)));
        LabelledSlices axis = axes.stream()
                .filter(one -> one.hasPattern(new BitSet()))
                .findFirst()
                .orElse(axes.get(0));
        if (kind == PartialLabels.Kind.GAPS && (axis.labelled.isEmpty() || !axis.areIsolated(new BitSet()))) {
            return new BitSet();
        }
        BitSet skipped = axis.skipped(kind);
        BitSet positions = new BitSet(label.size());
        IntStream.range(0, label.size())
                .filter(p -> skipped.get(axis.sliceOf(p)))
                .forEach(positions::set);
        return positions;
    }

    /** If every nth slice is labelled, the structures end less than n slices beyond the last. Otherwise any empty slice may have them. */
    private BitSet skipped(PartialLabels.Kind kind) {
        int[] numbers = labelled.stream().toArray();
        int[] steps = IntStream.range(1, numbers.length)
                .map(i -> numbers[i] - numbers[i - 1])
                .distinct()
                .toArray();
        BitSet skipped = new BitSet();
        if (kind == PartialLabels.Kind.GAPS && numbers.length >= MIN_PATTERN && steps.length == 1 && steps[0] > 1) {
            skipped.set(Math.max(0, numbers[0] - steps[0] + 1), numbers[numbers.length - 1] + steps[0]);
        } else {
            skipped.set(0, length);
        }
        skipped.andNot(labelled);
        return skipped;
    }

    public void add(int position) {
        labelled.set(sliceOf(position));
    }

    private int sliceOf(int position) {
        return position / stride % length;
    }

    public boolean hasPattern(BitSet unknown) {
        return labelled.cardinality() >= MIN_PATTERN && areIsolated(unknown);
    }

    /** Whether most labelled slices have neighbours that are neither labelled nor unknown, or all lie in evenly spaced pairs. */
    public boolean areIsolated(BitSet unknown) {
        IntPredicate isEmpty = z -> z < 0 || !(labelled.get(z) || unknown.get(z));
        long isolated = labelled.stream()
                .filter(z -> isEmpty.test(z - 1) && isEmpty.test(z + 1))
                .count();
        int[] starts = labelled.stream().filter(z -> isEmpty.test(z - 1)).toArray();
        boolean isPeriodic = starts.length >= MIN_PATTERN
                && labelled.cardinality() <= 2 * starts.length
                && IntStream.range(2, starts.length)
                        .allMatch(i -> Math.abs(starts[i] - 2 * starts[i - 1] + starts[i - 2]) <= 1);
        return length >= MIN_PATTERN && (isPeriodic || 3 * isolated >= 2L * labelled.cardinality());
    }
}
