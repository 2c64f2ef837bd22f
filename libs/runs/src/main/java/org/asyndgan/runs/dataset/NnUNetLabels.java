package org.asyndgan.runs.dataset;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.asyndgan.protocol.RunSettings;

/**
 * The labels of a run as nnU-Net's {@code dataset.json} states them. The exported value of a class is its index.
 *
 * @param labels the exported values by name, background first
 * @param regionOrder the class that nnU-Net assigns to each entry after the background; empty for plain classes
 */
record NnUNetLabels(Map<String, List<Integer>> labels, List<Integer> regionOrder) {

    private static final String BACKGROUND = "background";
    private static final String UNNAMED = "label ";

    /** Returns the run's regions if nnU-Net can recover every class from them, and otherwise its classes. */
    static NnUNetLabels of(RunSettings run) {
        Map<String, List<Integer>> classes = new LinkedHashMap<>();
        for (int k = 0; k < run.image().labels().size(); k++) {
            classes.put(name(run, k), List.of(k));
        }
        return regions(run).orElse(new NnUNetLabels(classes, List.of()));
    }

    /** Returns a copy in which each class has this value instead of its index. */
    NnUNetLabels withValues(List<Integer> values) {
        Map<String, List<Integer>> renumbered = new LinkedHashMap<>(labels);
        renumbered.replaceAll(
                (name, classes) -> classes.stream().map(values::get).toList());
        return new NnUNetLabels(
                renumbered, regionOrder.stream().map(values::get).toList());
    }

    /** The name of a class, or "label" and its original value if it has none or nnU-Net reserves it. */
    static String name(RunSettings run, int k) {
        String name = run.classTable().name(k);
        String value = run.image().labels().get(k).toString();
        return k == 0 ? BACKGROUND : List.of(value, BACKGROUND, "ignore").contains(name) ? UNNAMED + value : name;
    }

    /**
     * Orders the regions. nnU-Net paints them in order, each with one class, so each must have exactly one class that
     * no later entry has. Single classes are added as entries where that requires it.
     */
    private static Optional<NnUNetLabels> regions(RunSettings run) {
        List<Integer> values = run.image().labels();
        List<Map.Entry<String, List<Integer>>> regions = new ArrayList<>();
        run.image()
                .regionValues()
                .forEach((name, members) -> regions.add(Map.entry(
                        name,
                        members.stream()
                                .map(values::indexOf)
                                .distinct()
                                .sorted()
                                .toList())));
        regions.sort(Comparator.comparingInt(region -> region.getValue().size()));
        Map<Integer, Map.Entry<String, List<Integer>>> lastFirst = new LinkedHashMap<>();
        for (Map.Entry<String, List<Integer>> region : regions) {
            List<Integer> open = region.getValue().stream()
                    .filter(k -> !lastFirst.containsKey(k))
                    .sorted(Comparator.comparing(k -> !name(run, k).startsWith(UNNAMED)))
                    .toList();
            if (open.isEmpty() || open.contains(0)) {
                return Optional.empty();
            }
            open.stream().skip(1).forEach(k -> lastFirst.put(k, Map.entry(name(run, k), List.of(k))));
            lastFirst.put(open.get(0), region);
        }
        List<Integer> order = new ArrayList<>();
        for (int k = 1; k < values.size(); k++) {
            lastFirst.putIfAbsent(k, Map.entry(name(run, k), List.of(k)));
        }
        lastFirst.keySet().forEach(k -> order.add(0, k));
        Map<String, List<Integer>> labels = new LinkedHashMap<>(Map.of(BACKGROUND, List.of(0)));
        order.forEach(
                k -> labels.put(lastFirst.get(k).getKey(), lastFirst.get(k).getValue()));
        boolean isValid = labels.size() == values.size()
                && !labels.containsKey("ignore")
                && labels.values().stream().anyMatch(members -> members.size() > 1);
        return isValid ? Optional.of(new NnUNetLabels(labels, order)) : Optional.empty();
    }
}
