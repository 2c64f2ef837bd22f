package org.asyndgan.generator.algorithm.mask;

import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.asyndgan.imaging.image.LabelMap;

/** Which classes of the real masks lie within which. Immutable. */
final class Nesting {

    /** A class is enclosed if less than this fraction of its outline touches the body or the background. */
    private static final double ENCLOSED = 0.2;

    private final long[] areas;
    private final long[][] contacts;
    private final int body;

    Nesting(Stream<LabelMap> slices, int classes, boolean hasBody) {
        this.areas = new long[classes];
        this.contacts = new long[classes][classes];
        slices.forEach(slice -> add(slice, hasBody));
        // Labels that fill most of their body would not fit into another one.
        int bodyMask = areas[1] > Arrays.stream(areas).skip(2).sum() ? 1 : 0;
        this.body = hasBody ? bodyMask : enclosingClass();
    }

    private void add(LabelMap slice, boolean hasBody) {
        int[] histogram = slice.histogram();
        boolean withholdsBody = hasBody && histogram[1] == 0;
        Arrays.setAll(areas, k -> areas[k] + (withholdsBody ? 0 : histogram[k]));
        for (int p = slice.width(); p < slice.size(); p++) {
            touch(slice.at(p), slice.at(p - slice.width()));
            touch(slice.at(p), slice.at(p % slice.width() == 0 ? p : p - 1));
        }
    }

    private void touch(int one, int other) {
        if (one != other) {
            contacts[one][other]++;
            contacts[other][one]++;
        }
    }

    /** The largest class if it covers a tenth of the masks and the others lie within it; otherwise 0. */
    private int enclosingClass() {
        int largest = IntStream.range(1, areas.length)
                .boxed()
                .max(Comparator.comparingLong(k -> areas[k]))
                .orElseThrow();
        long others = Arrays.stream(areas).sum() - areas[0] - areas[largest];
        long excess = IntStream.range(1, areas.length)
                .filter(k -> k != largest)
                .mapToLong(k -> contacts[k][largest] - 4 * contacts[k][0])
                .sum();
        return excess > 0
                        && areas[largest] > 2 * others
                        && 10 * areas[largest] >= Arrays.stream(areas).sum()
                ? largest
                : 0;
    }

    /** The class that is treated as the body; 0 if there is none. */
    int body() {
        return body;
    }

    /** Orders classes from the outermost to the innermost. */
    List<Integer> inwards(BitSet classes) {
        return classes.stream()
                .boxed()
                .sorted(Comparator.comparingDouble(k -> -exposure(k)))
                .toList();
    }

    boolean isEnclosed(int k) {
        return exposure(k) < ENCLOSED;
    }

    private double exposure(int k) {
        return (contacts[k][0] + (body > 0 ? contacts[k][body] : 0))
                / (Arrays.stream(contacts[k]).sum() + 1.0);
    }
}
