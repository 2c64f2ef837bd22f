package org.asyndgan.imaging.inspect;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.asyndgan.imaging.dataset.LabelMapping;
import org.asyndgan.imaging.dataset.Warning;
import org.asyndgan.imaging.dataset.WarningCode;

/**
 * Finds the sites that are the odd ones out: those that differ in the same respect from at least half of the sites.
 *
 * <p>If there is no majority, as with two sites, one warning names all sides. Not thread-safe.
 */
final class SiteComparison {

    /** Fewer patients say too little about the variation between them. */
    private static final int MIN_PATIENTS = 3;

    private final Map<Integer, String> classNames;
    private final Map<String, Map<Integer, ClassProfile>> sites = new TreeMap<>();
    private final Map<String, Grid> grids = new HashMap<>();
    private final Map<String, LabelMapping> mappings = new HashMap<>();

    SiteComparison(Map<Integer, String> classNames) {
        this.classNames = classNames;
    }

    /** Adds a site's classes by label value. All sites must use the same unit of length and the same channel names. */
    void add(String site, Map<Integer, ClassProfile> classes) {
        sites.put(site, new TreeMap<>(classes));
        sites.get(site).values().removeIf(one -> one.patients() < MIN_PATIENTS);
    }

    void addGrid(String site, Grid grid) {
        grids.put(site, grid);
    }

    void addMapping(String site, LabelMapping mapping) {
        mappings.put(site, mapping);
    }

    List<Warning> warnings() {
        Map<WarningCode, Map<String, Outlier>> outliers = new TreeMap<>();
        for (String site : sites.keySet()) {
            for (Outlier outlier : outliersOf(site)) {
                outliers.computeIfAbsent(outlier.difference().code(), first -> new TreeMap<>())
                        .put(site, outlier);
            }
        }
        List<Warning> warnings = new ArrayList<>();
        outliers.forEach((code, bySite) -> {
            Map<String, String> undecided = new TreeMap<>();
            bySite.forEach((site, outlier) -> {
                String text = "Site " + site + " differs from " + named(outlier.others()) + ": "
                        + outlier.difference().text();
                if (bySite.keySet().containsAll(outlier.others())) {
                    undecided.put(site, text);
                } else {
                    warnings.add(new Warning(code, text));
                }
            });
            if (!undecided.isEmpty()) {
                warnings.add(new Warning(
                        code,
                        "There is no majority among " + named(undecided.keySet())
                                + ", so check each and change only one side. " + String.join(" ", undecided.values())));
            }
        });
        return warnings;
    }

    private List<Outlier> outliersOf(String site) {
        Map<WarningCode, Map<SitePair.Difference, List<String>>> found = new TreeMap<>();
        for (String other : sites.keySet()) {
            var pair = new SitePair(moves -> adviceToMove(site, moves), sites.get(site), sites.get(other), classNames);
            if (!grids.isEmpty()) {
                pair.compareGrids(grids.get(site), grids.get(other));
            }
            for (SitePair.Difference difference : pair.differences()) {
                found.computeIfAbsent(difference.code(), first -> new HashMap<>())
                        .computeIfAbsent(difference, first -> new ArrayList<>())
                        .add(other);
            }
        }
        List<Outlier> outliers = new ArrayList<>();
        for (Map<SitePair.Difference, List<String>> others : found.values()) {
            SitePair.Difference commonest = Collections.max(
                    others.keySet(),
                    Comparator.comparing(
                                    (SitePair.Difference one) -> others.get(one).size())
                            .thenComparing(SitePair.Difference::text));
            long voters = sites.values().stream().filter(commonest::concerns).count();
            if (2 * others.values().stream().mapToLong(List::size).sum() >= voters) {
                outliers.add(new Outlier(commonest, others.get(commonest)));
            }
        }
        return outliers;
    }

    private String adviceToMove(String site, Map<Integer, Integer> moves) {
        if (mappings.containsKey(site)) {
            return mappings.get(site).adviceToMove(site, moves);
        }
        return LabelMapping.NONE.adviceToMove(site, moves)
                + " (if it already maps values, `asyndgan plan` gives the combined rules)";
    }

    static String named(Collection<String> sites) {
        return (sites.size() == 1 ? "site " : "sites ") + String.join(", ", sites);
    }

    static String className(int value, Map<Integer, String> names) {
        String name = names.getOrDefault(value, Integer.toString(value));
        return "class " + value + (name.equals(Integer.toString(value)) ? "" : " (" + name + ")");
    }

    private record Outlier(SitePair.Difference difference, List<String> others) {}
}
