package org.asyndgan.imaging.labels;

import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.imaging.image.RawImage;
import org.asyndgan.imaging.names.Names;
import org.asyndgan.imaging.problem.DatasetException;

/**
 * Maps label values to class indices; all sites of a run must use the same table.
 *
 * @param values ascending label values; the position is the class, and value 0 is always class 0, the background
 * @param names optional class names by label value
 */
public record ClassTable(List<Integer> values, Map<Integer, String> names) {

    public ClassTable {
        values = List.copyOf(values);
        names = Map.copyOf(names);
        if (values.size() < 2 || values.size() > LabelMap.MAX_CLASSES) {
            throw new IllegalArgumentException("A class table must have 2 to " + LabelMap.MAX_CLASSES
                    + " values, including the background, not " + values.size());
        }
        if (values.get(0) != 0) {
            throw new IllegalArgumentException(
                    "The first value of a class table must be 0, the background, not " + values.get(0));
        }
        for (int k = 1; k < values.size(); k++) {
            if (values.get(k) <= values.get(k - 1)) {
                throw new IllegalArgumentException("The values of a class table must be ascending, but " + values.get(k)
                        + " follows " + values.get(k - 1));
            }
        }
    }

    public ClassTable(List<Integer> values) {
        this(values, Map.of());
    }

    /** Creates a table from the given label values and the background value 0. */
    public static ClassTable of(SortedSet<Integer> found) {
        SortedSet<Integer> all = new TreeSet<>(found);
        all.add(0);
        return new ClassTable(List.copyOf(all));
    }

    /** The number of classes K, including the background. */
    public int classes() {
        return values.size();
    }

    public ClassTable named(Map<Integer, String> others) {
        return new ClassTable(values, others);
    }

    /** The display name of a class: its name if that is unique, otherwise its label value. */
    public String name(int k) {
        int value = values.get(k);
        String name = names.get(value);
        return Collections.frequency(names.values(), name) == 1 ? name : Integer.toString(value);
    }

    /** Whether a site's class names contradict these. A class that is named by its value has no name. */
    public boolean contradicts(Map<Integer, String> ofSite) {
        Map<Integer, String> named = new TreeMap<>(names);
        named.entrySet().removeIf(name -> name.getValue().equals(name.getKey().toString()));
        return disagree(named, ofSite);
    }

    /** Returns an error message, without a full stop, if the site's class names contradict these. */
    public Optional<String> conflictWith(String site, Map<Integer, String> ofSite, LabelMapping mapping) {
        if (!contradicts(ofSite)) {
            return Optional.empty();
        }
        return Optional.of("The classes of " + site + " are " + ofSite + ", but the run's are "
                + new TreeMap<>(names)
                + "; " + adviceFor(site, ofSite, mapping)
                + ", or add --accept class-names if only the spelling differs");
    }

    /** Gives each of a site's classes its value in this table, and drops its further classes. */
    private String adviceFor(String site, Map<Integer, String> ofSite, LabelMapping mapping) {
        Map<Integer, Integer> moves = new TreeMap<>();
        ofSite.forEach((value, name) -> moves.put(
                value,
                values.stream()
                        .filter(other -> value > 0 && names.containsKey(other) && areOneClass(name, names.get(other)))
                        .findFirst()
                        .orElse(0)));
        // A name that matches none may be a translation or a synonym of a class that is left over.
        boolean isUnsure =
                Collections.frequency(moves.values(), 0) > 1 && !moves.values().containsAll(values);
        moves.entrySet().removeIf(move -> move.getKey().equals(move.getValue()));
        return isUnsure || moves.isEmpty()
                ? "give each class the run's name for it in dataset.json, or drop one that the run lacks with --label-map VALUE=0, and repeat the command"
                : "remap them with " + mapping.adviceToMove(site, moves);
    }

    /** Whether a site has the class of this value under another value. */
    public boolean hasOtherValue(int value, Map<Integer, String> ofSite) {
        List<Integer> own = ofSite.keySet().stream()
                .filter(other ->
                        other > 0 && names.containsKey(value) && areOneClass(names.get(value), ofSite.get(other)))
                .toList();
        return !own.isEmpty() && !own.contains(value);
    }

    /** Whether a name has two values, or a value other than the background has unrelated names. */
    public static boolean disagree(Map<Integer, String> one, Map<Integer, String> other) {
        return one.keySet().stream()
                .anyMatch(a -> other.keySet().stream().anyMatch(b -> {
                    boolean isShared = areOneClass(one.get(a), other.get(b));
                    return a.equals(b)
                            ? a > 0 && !isShared
                            : isShared && !one.get(a).equals(other.get(a));
                }));
    }

    public static boolean areOneClass(String name, String other) {
        return !Collections.disjoint(keys(name), keys(other));
    }

    /** Splits the name of classes that a label mapping has merged. */
    private static List<String> parts(String name) {
        return List.of(name.split(" or ", -1));
    }

    private static List<String> keys(String name) {
        return parts(name).stream().map(Names::classKey).toList();
    }

    /** The label value of each class name. */
    public Map<String, Integer> valuesByName() {
        Map<String, Integer> byName = new TreeMap<>();
        new TreeMap<>(names).forEach((value, name) -> parts(name).forEach(part -> byName.put(part, value)));
        return byName;
    }

    /** The label values of a mask, row-major: the inverse of {@link #read}. */
    public int[] valuesOf(LabelMap mask) {
        return IntStream.range(0, mask.size()).map(p -> values.get(mask.at(p))).toArray();
    }

    /**
     * Converts the values of a label file to class indices.
     *
     * @param file the file name, for error messages
     * @throws DatasetException ADG-207 if a value is not in the table
     */
    public LabelMap read(RawImage label, String file) {
        int[] ascending = values.stream().mapToInt(Integer::intValue).toArray();
        return LabelMap.generate(label.height(), label.width(), classes(), p -> {
            int found = Arrays.binarySearch(ascending, label.at(p));
            if (found < 0) {
                throw new DatasetException(
                        ErrorCode.UNKNOWN_LABEL_VALUE,
                        "Label " + file + " contains the value " + label.at(p)
                                + ", which is not among the run's label values "
                                + (names.isEmpty() ? this : new TreeMap<>(names))
                                + ". Map it to one of them with --label-map " + label.at(p)
                                + "=VALUE, or train a run whose --image-labels include it.");
            }
            return found;
        });
    }

    /** Returns the label values as text, such as {@code 0, 128, 255}. */
    @Override
    public String toString() {
        return values.stream().map(String::valueOf).collect(Collectors.joining(", "));
    }
}
