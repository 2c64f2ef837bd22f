package org.asyndgan.base;

import java.util.List;
import java.util.stream.IntStream;

/** Selects examples that represent a whole list. */
public final class EvenlySpaced {

    private EvenlySpaced() {}

    /** Returns the middle element of each of {@code max} equal parts; all elements if there are fewer. */
    public static <T> List<T> of(List<T> all, int max) {
        int count = Math.min(max, all.size());
        return IntStream.range(0, count)
                .mapToObj(i -> all.get((int) ((2L * i + 1) * all.size() / (2L * count))))
                .toList();
    }
}
