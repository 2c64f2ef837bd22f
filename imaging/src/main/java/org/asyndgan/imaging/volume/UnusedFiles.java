package org.asyndgan.imaging.volume;

import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** The entries that an import skipped, by reason. */
public final class UnusedFiles {

    private static final int NAMED = 3;

    private final Map<Reason, List<String>> names = new EnumMap<>(Reason.class);

    public void add(Reason reason, String name) {
        names.computeIfAbsent(reason, none -> new ArrayList<>()).add(name);
    }

    /** Returns the count and first names per reason, such as {@code "2 unused HDF5 groups (a, b)"}. */
    @Override
    public String toString() {
        return names.entrySet().stream()
                .map(entry -> entry.getValue().size() + " "
                        + (entry.getValue().size() == 1 ? entry.getKey().one : entry.getKey().several)
                        + " (" + some(entry.getValue()) + ")")
                .collect(Collectors.joining(", "));
    }

    /** The first names, such as {@code "a, b, c, …"}. */
    public static String some(Collection<String> names) {
        String first = names.stream().limit(NAMED).collect(Collectors.joining(", "));
        return names.size() > NAMED ? first + ", …" : first;
    }

    public enum Reason {
        GROUP("unused HDF5 group", "unused HDF5 groups"),
        NO_IMAGE("label without an image", "labels without an image");

        private final String one;
        private final String several;

        Reason(String one, String several) {
            this.one = one;
            this.several = several;
        }
    }
}
