package org.asyndgan.imaging.inspect;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.asyndgan.imaging.labels.LabelMapping;
import org.asyndgan.imaging.problem.Warning;
import org.asyndgan.imaging.problem.WarningCode;
import org.asyndgan.imaging.profile.ClassProfile;

/**
 * Finds the sites that are the odd ones out: those that differ in the same respect from at least half of the sites.
 *
 * <p>If there is no majority, as with two sites, one warning names all sides, or each pair of sites that contradict each other. Not thread-safe.
 */
final class SiteComparison {

    private final Map<Integer, String> classNames;
    private final SortedMap<String, Map<Integer, ClassProfile>> sites = new TreeMap<>();
    private final Map<String, Grid> grids = new HashMap<>();
    private final Map<String, LabelMapping> mappings = new HashMap<>();

    SiteComparison(Map<Integer, String> classNames) {
        this.classNames = classNames;
    }

    /** Adds a site's classes by label value. All sites must use the same unit of length and the same channel names. */
    void add(String site, Map<Integer, ClassProfile> classes) {
        sites.put(site, new TreeMap<>(classes));
        sites.get(site).values().removeIf(one -> one.patients() < SitePair.MIN_PATIENTS);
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
        if (!hasAgreeingMajority()) {
            warnings.addAll(contradictions(outliers.keySet()));
        }
        return warnings;
    }

    private boolean hasAgreeingMajority() {
        return sites.keySet().stream()
                .anyMatch(site -> 2
                                * sites.keySet().stream()
                                        .filter(other ->
                                                differences(site, other).isEmpty())
                                        .count()
                        > sites.size());
    }

    /** Sites with different faults split the vote, so that none of them is an outlier. */
    private List<Warning> contradictions(Set<WarningCode> reported) {
        List<Warning> warnings = new ArrayList<>();
        for (String site : sites.keySet()) {
            for (String other : sites.headMap(site).keySet()) {
                differences(site, other).stream()
                        .filter(difference -> difference.code().isSerious() && !reported.contains(difference.code()))
                        .forEach(difference -> warnings.add(new Warning(
                                difference.code(),
                                "No majority of the sites agrees, so check both of these and change only one. Site "
                                        + site + " differs from site " + other + ": " + difference.text())));
            }
        }
        return warnings;
    }

    private List<SitePair.Difference> differences(String site, String other) {
        var pair = new SitePair(moves -> adviceToMove(site, moves), sites.get(site), sites.get(other), classNames);
        if (!grids.isEmpty()) {
            pair.compareGrids(grids.get(site), grids.get(other));
        }
        return pair.differences();
    }

    private List<Outlier> outliersOf(String site) {
        Map<WarningCode, Map<SitePair.Difference, List<String>>> found = new TreeMap<>();
        for (String other : sites.keySet()) {
            for (SitePair.Difference difference : differences(site, other)) {
                found.computeIfAbsent(difference.code(), first -> new HashMap<>())
                        .computeIfAbsent(difference, first -> new ArrayList<>())
                        .add(other);
            }
        }
        List<Outlier> outliers = new ArrayList<>();
        for (Map<SitePair.Difference, List<String>> others : found.values()) {
            SitePair.Difference commonest = Collections.max(
                    others.keySet(),
                    Comparator.comparingInt(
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
