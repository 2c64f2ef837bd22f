package org.asyndgan.imaging.volume;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.asyndgan.imaging.image.RawImage;

/** Merges the named structures of one case into one label, in which a pixel has one class. Not thread-safe. */
public final class SegmentMerger {

    private static final Comparator<Part> PRECEDENCE =
            Comparator.comparingInt(Part::rank).thenComparingInt(Part::size);

    private final int height;
    private final int width;
    private final List<Integer> order;

    /** For each pixel, the number of the part that owns it, from 1. */
    private final char[] owners;

    private final List<Part> parts = new ArrayList<>();

    /** The number of pixels of each label value. */
    private final int[] areas = new int[Character.MAX_VALUE + 1];

    /** The names of the winner and the loser. */
    private final Set<List<String>> overlaps = new HashSet<>();

    /**
     * @param order label values; where two classes overlap, the earlier one wins. Between two that are not listed, the
     *     structure that is smaller in this case wins
     */
    public SegmentMerger(int height, int width, List<Integer> order) {
        this.height = height;
        this.width = width;
        this.owners = new char[height * width];
        this.order = List.copyOf(order);
    }

    /** Adds a structure with a label value from 1 to 65535, and its pixels in row-major order. */
    public void add(String name, int value, BitSet pixels) {
        if (pixels.isEmpty()) {
            return;
        }
        var part = new Part(
                name, value, order.contains(value) ? order.indexOf(value) : order.size(), pixels.cardinality());
        parts.add(part);
        int from = pixels.nextSetBit(0);
        while (from >= 0) {
            int end = pixels.nextClearBit(from);
            while (from < end) {
                int to = from + 1;
                while (to < end && owners[to] == owners[from]) {
                    to++;
                }
                claim(part, from, to);
                from = to;
            }
            from = pixels.nextSetBit(end);
        }
    }

    /** Decides on a run of pixels that have one owner, or none. */
    private void claim(Part part, int from, int to) {
        if (owners[from] != 0) {
            Part owner = parts.get(owners[from] - 1);
            boolean wins = PRECEDENCE.compare(part, owner) < 0;
            if (owner.value() != part.value()) {
                overlaps.add(wins ? List.of(part.name(), owner.name()) : List.of(owner.name(), part.name()));
            }
            if (!wins) {
                return;
            }
            areas[owner.value()] -= to - from;
        }
        areas[part.value()] += to - from;
        Arrays.fill(owners, from, to, (char) parts.size());
    }

    /** The result for the structures that were added. */
    public Merged merged() {
        int[] values = IntStream.concat(IntStream.of(0), parts.stream().mapToInt(Part::value))
                .toArray();
        int bits = Arrays.stream(values).anyMatch(value -> value > 255 && areas[value] > 0) ? 16 : 8;
        var label = new RawImage(1, height, width, bits, (_, y, row) -> {
            int first = y * row.length;
            for (int x = 0; x < row.length; x++) {
                row[x] = values[owners[first + x]];
            }
        });
        List<String> hidden = parts.stream()
                .filter(part -> areas[part.value()] == 0)
                .map(Part::name)
                .distinct()
                .sorted()
                .toList();
        return new Merged(
                label,
                hidden,
                overlaps.stream()
                        .map(pair -> String.join(" over ", pair))
                        .sorted()
                        .toList());
    }

    /**
     * One label for all structures.
     *
     * @param label of 8 bits if all values fit, and otherwise of 16
     * @param hidden the structures whose class has lost all its pixels to others
     * @param overlaps says for each pair that overlaps which has won, such as {@code tumour over kidney}
     */
    public record Merged(RawImage label, List<String> hidden, List<String> overlaps) {}

    private record Part(String name, int value, int rank, int size) {}
}
