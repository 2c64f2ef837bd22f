package org.asyndgan.imaging.inspect;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.asyndgan.imaging.volume.StoredAxes;

/**
 * A rearrangement of a mask's axes: axis n of the result is axis {@code sources[n]} of the mask, and then reversed if bit n
 * of {@code reversed} is set. The axes count columns, rows and slices, unless they are those of a file.
 */
record Turn(List<Integer> sources, int reversed) {

    static final Turn NONE = new Turn(List.of(0, 1, 2), 0);

    /** All turns that keep a mask's size, beginning with {@link #NONE}. */
    static List<Turn> keeping(int[] size) {
        List<Turn> turns = new ArrayList<>();
        for (int first = 0; first < 3; first++) {
            for (int step = 1; step < 3; step++) {
                List<Integer> sources = List.of(first, (first + step) % 3, (first + 2 * step) % 3);
                IntStream.range(0, 8)
                        .mapToObj(reversed -> new Turn(sources, reversed))
                        .filter(turn -> IntStream.range(0, 3)
                                .allMatch(n -> size[n] == size[sources.get(n)] && (size[n] > 1 || !turn.reverses(n))))
                        .forEach(turns::add);
            }
        }
        return turns;
    }

    boolean reverses(int axis) {
        return ((reversed >> axis) & 1) != 0;
    }

    /** The same turn in the axes of a file. */
    Turn in(StoredAxes file) {
        Integer[] stored = new Integer[3];
        int flips = 0;
        for (int n = 0; n < 3; n++) {
            stored[file.axis(n)] = file.axis(sources.get(n));
            flips |= (reverses(n) ^ file.isReversed(n) ^ file.isReversed(sources.get(n))) ? 1 << file.axis(n) : 0;
        }
        return new Turn(List.of(stored), flips);
    }

    String description() {
        return sources.equals(NONE.sources)
                ? Integer.bitCount(reversed) == 2 ? "rotated" : "flipped"
                : reversed == 0 ? "transposed" : "transposed and flipped";
    }

    /** The form that the script in docs/data.md takes, such as {@code j,-i,k}. */
    @Override
    public String toString() {
        return IntStream.range(0, 3)
                .mapToObj(n -> (reverses(n) ? "-" : "") + "ijk".charAt(sources.get(n)))
                .collect(Collectors.joining(","));
    }
}
