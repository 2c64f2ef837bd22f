package org.asyndgan.imaging.inspect;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.asyndgan.base.EvenlySpaced;
import org.asyndgan.imaging.layout.SiteFolder;
import org.asyndgan.imaging.patients.CaseFiles;
import org.asyndgan.imaging.problem.Warning;
import org.asyndgan.imaging.problem.WarningCode;
import org.asyndgan.imaging.profile.ClassProfile;

/**
 * Finds the cases of one site whose label values, channels, orientation or spacing contradict those of its other cases.
 *
 * <p>Faulty cases blur the site's profile. So suspects are first sought against the half of the cases that are most
 * alike, and then confirmed against all cases that are not suspected. Not thread-safe.
 */
final class CaseComparison {

    /** One case is weaker evidence than a site, and a site has many. {@code ConventionRatesTest} measures both error rates. */
    private static final double MIN_GAIN = 8;

    private static final int MIN_CASES = 6;
    private static final int MAX_CENTRES = 20;

    private final Map<String, Case> cases = new TreeMap<>();

    /** A patient's pictures may be the slices of one scan, so they count together. */
    void add(CaseFiles file, CaseFacts facts) {
        if (!facts.classes().isEmpty()) {
            String key = file.scan().isVolume() ? file.name() : file.group();
            ClassSums.addAll(
                    cases.computeIfAbsent(key, name -> new Case(name, Grid.of(facts.grid()), new TreeMap<>()))
                            .sums(),
                    facts.classes());
        }
    }

    /** Returns one warning per kind of fault. They name cases, so they are not for logs. */
    List<Warning> warnings(SiteFolder site) {
        Map<WarningCode, List<String>> names = new TreeMap<>();
        faults().forEach((name, code) ->
                names.computeIfAbsent(code, first -> new ArrayList<>()).add(name));
        List<Warning> warnings = new ArrayList<>();
        names.forEach(
                (code, odd) -> warnings.add(
                        new Warning(
                                WarningCode.MIXED_CONVENTIONS,
                                "Site " + site.name() + ": compared with its " + (cases.size() - odd.size())
                                        + " other cases, " + describe(code) + ": " + String.join(", ", odd)
                                        + ". The others may be the faulty ones instead, so look at both, and correct or leave out the wrong files.")));
        return warnings;
    }

    private static String describe(WarningCode fault) {
        return switch (fault) {
            case SWAPPED_LABELS -> "these seem to have exchanged label values";
            case SWAPPED_CHANNELS -> "these seem to have exchanged channels";
            case FLIPPED_SITE -> "these seem to be flipped or rotated";
            default -> "these seem to have a wrong pixel spacing in their headers";
        };
    }

    private Map<String, WarningCode> faults() {
        if (cases.size() < MIN_CASES) {
            return Map.of();
        }
        Map<String, WarningCode> suspects = faultsAgainst(mostAlikeHalf());
        List<Case> others = cases.values().stream()
                .filter(one -> !suspects.containsKey(one.name()))
                .toList();
        return suspects.isEmpty() || others.isEmpty() ? Map.of() : faultsAgainst(others);
    }

    private List<Case> mostAlikeHalf() {
        Map<String, Map<Integer, ClassProfile>> classes = new HashMap<>();
        cases.forEach((name, one) -> classes.put(name, one.classes()));
        List<Case> best = List.of();
        double minRadius = Double.POSITIVE_INFINITY;
        for (String centre : EvenlySpaced.of(List.copyOf(cases.keySet()), MAX_CENTRES)) {
            Map<String, Double> distances = new HashMap<>();
            classes.forEach((name, own) -> distances.put(name, distance(own, classes.get(centre))));
            List<Case> half = cases.values().stream()
                    .sorted(Comparator.comparing(one -> distances.get(one.name())))
                    .limit((cases.size() + 1) / 2)
                    .toList();
            double radius = distances.get(half.getLast().name());
            if (radius < minRadius) {
                minRadius = radius;
                best = half;
            }
        }
        return best;
    }

    private static double distance(Map<Integer, ClassProfile> one, Map<Integer, ClassProfile> other) {
        return one.keySet().stream()
                .filter(other::containsKey)
                .mapToDouble(value -> one.get(value).distance(other.get(value)))
                .average()
                .orElse(Double.MAX_VALUE);
    }

    private Map<String, WarningCode> faultsAgainst(List<Case> reference) {
        Map<Integer, ClassProfile> usual =
                ClassSums.profiles(reference.stream().map(Case::sums).toList());
        usual.values().removeIf(one -> one.patients() < SitePair.MIN_PATIENTS);
        Grid grid = Grid.pooled(reference.stream().map(Case::grid).toList());
        Map<String, WarningCode> faults = new TreeMap<>();
        for (Case one : cases.values()) {
            var pair = new SitePair(moves -> "", one.classes(), usual, Map.of());
            if (grid.hasVolumes()) {
                pair.compareViews(one.grid().fieldOfView(), grid.fieldOfView());
            }
            // A lesion may have any place and size, and a single organ may be a left or a right one.
            long organs = one.sums().keySet().stream()
                    .filter(value ->
                            usual.containsKey(value) && usual.get(value).variesLittle())
                    .count();
            pair.mainCause(MIN_GAIN)
                    .map(SitePair.Difference::code)
                    .filter(code -> organs >= minOrgans(code))
                    .ifPresent(code -> faults.put(one.name(), code));
        }
        return faults;
    }

    private static int minOrgans(WarningCode fault) {
        return switch (fault) {
            case FLIPPED_SITE -> 2;
            case SPACING_UNITS -> 1;
            default -> 0;
        };
    }

    private record Case(String name, Grid grid, Map<Integer, ClassSums> sums) {

        Map<Integer, ClassProfile> classes() {
            return ClassSums.profiles(List.of(sums));
        }
    }
}
