package org.asyndgan.imaging.volume;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.asyndgan.imaging.image.RawImage;

/** Merges the named structures of one case into one label, in which a pixel has one class. Not thread-safe. */
public final class SegmentMerger {

    private final int height;
    private final int width;
    private final Comparator<Part> precedence;

    /** For each pixel, the number of the part that owns it, from 1. */
    private final char[] owners;

    private final List<Part> parts = new ArrayList<>();
    private final Set<String> overlaps = new TreeSet<>();

    /**
     * @param order label values; where two classes overlap, the earlier one wins. Between two that are not listed, the
     *     structure that is smaller in this case wins
     */
    public SegmentMerger(int height, int width, List<Integer> order) {
        this.height = height;
        this.width = width;
        this.owners = new char[height * width];
        this.precedence = Comparator.comparingInt(
                        (Part part) -> order.contains(part.value()) ? order.indexOf(part.value()) : order.size())
                .thenComparingInt(Part::size);
    }

    /** Adds a structure with a label value from 1 to 65535, and its pixels in row-major order. */
    public void add(String name, int value, BitSet pixels) {
        if (pixels.isEmpty()) {
            return;
        }
        var part = new Part(name, value, pixels.cardinality());
        boolean[] isBeaten = new boolean[parts.size() + 1];
        boolean[] isMet = new boolean[parts.size() + 1];
        isBeaten[0] = true;
        for (int n = 1; n <= parts.size(); n++) {
            isBeaten[n] = precedence.compare(part, parts.get(n - 1)) < 0;
        }
        char number = (char) isMet.length;
        for (int from = pixels.nextSetBit(0); from >= 0; ) {
            int to = pixels.nextClearBit(from);
            for (int p = from; p < to; p++) {
                isMet[owners[p]] = true;
                owners[p] = isBeaten[owners[p]] ? number : owners[p];
            }
            from = pixels.nextSetBit(to);
        }
        for (int n = 1; n <= parts.size(); n++) {
            Part other = parts.get(n - 1);
            if (isMet[n] && other.value() != value) {
                overlaps.add(isBeaten[n] ? name + " over " + other.name() : other.name() + " over " + name);
            }
        }
        parts.add(part);
    }

    /** The result for the structures that were added. */
    public Merged merged() {
        int[] values = new int[parts.size() + 1];
        for (int n = 1; n < values.length; n++) {
            values[n] = parts.get(n - 1).value();
        }
        boolean[] isKept = new boolean[values.length];
        for (char owner : owners) {
            isKept[owner] = true;
        }
        var kept = new BitSet();
        for (int n = 0; n < values.length; n++) {
            kept.set(values[n], isKept[n] || kept.get(values[n]));
        }
        var label = new RawImage(1, height, width, kept.length() > 256 ? 16 : 8, (_, y, row) -> {
            for (int x = 0; x < width; x++) {
                row[x] = values[owners[y * width + x]];
            }
        });
        List<String> hidden = parts.stream()
                .filter(part -> !kept.get(part.value()))
                .map(Part::name)
                .distinct()
                .sorted()
                .toList();
        return new Merged(label, hidden, List.copyOf(overlaps));
    }

    /**
     * One label for all structures.
     *
     * @param label of 8 bits if all values fit, and otherwise of 16
     * @param hidden the structures whose class has lost all its pixels to others
     * @param overlaps says for each pair that overlaps which has won, such as {@code tumour over kidney}
     */
    public record Merged(RawImage label, List<String> hidden, List<String> overlaps) {}

    private record Part(String name, int value, int size) {}
}
