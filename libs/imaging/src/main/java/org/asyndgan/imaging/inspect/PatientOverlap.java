package org.asyndgan.imaging.inspect;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.asyndgan.imaging.access.Listing;
import org.asyndgan.imaging.layout.DatasetFolder;
import org.asyndgan.imaging.layout.SiteFolder;
import org.asyndgan.imaging.names.Names;
import org.asyndgan.imaging.patients.CaseFiles;
import org.asyndgan.imaging.patients.PatientNames;
import org.asyndgan.imaging.patients.Split;
import org.asyndgan.imaging.problem.Warning;
import org.asyndgan.imaging.problem.WarningCode;

/** Detects patient leakage between training and test, within and across sites. */
final class PatientOverlap {

    private static final int MAX_LISTED_GROUPS = 5;
    private static final Pattern LAST_NUMBER = Pattern.compile("[ _.-]*\\d+$");
    private static final String BY_NAME =
            " Patients are guessed from file names: give their scans one split in a manifest.csv,"
                    + " or give different people different ids in its patient column.";

    private PatientOverlap() {}

    /** Returns the warnings per site, and those for patients shared between sites. */
    static List<Warning> warnings(DatasetFolder folder) {
        List<Warning> warnings = new ArrayList<>();
        List<CaseFiles> declared = new ArrayList<>();
        Set<String> reported = new TreeSet<>();
        for (SiteFolder site : folder.sites()) {
            List<CaseFiles> known = site.cases().stream()
                    .filter(files -> files.patient().isPresent())
                    .toList();
            Set<String> both = onBothSides(known, PatientOverlap::key);
            reported.addAll(both);
            nearDuplicates(site).ifPresent(warnings::add);
            known.stream().filter(files -> files.declaredPatient().isPresent()).forEach(declared::add);
            if (both.isEmpty()) {
                inNames(site).ifPresent(warnings::add);
            } else {
                warnings.add(new Warning(
                        WarningCode.SHARED_PATIENTS,
                        "Site " + site.name() + ": " + both.size()
                                + " patients are both in and outside the test set; this leakage inflates test scores."
                                + (undeclared(site).isEmpty() ? "" : BY_NAME)));
            }
        }
        Set<String> shared = onBothSides(declared, PatientOverlap::key);
        shared.removeAll(reported);
        if (!shared.isEmpty()) {
            warnings.add(new Warning(
                    WarningCode.SHARED_PATIENTS,
                    shared.size() + " patients have test cases at one site and others at another; this"
                            + " leakage inflates test scores. If they are different people, give them different ids."));
        }
        for (Namesakes pair : namesakes(folder)) {
            if (pair.areOnePerson()) {
                warnings.add(new Warning(
                        WarningCode.SHARED_PATIENTS,
                        pair.describe() + " seem to be scans of one patient; this leakage inflates test scores."
                                + BY_NAME));
            }
        }
        return warnings;
    }

    /** Reports the groups that join differently named patients, and those that a given split tears apart. */
    private static Optional<Warning> nearDuplicates(SiteFolder site) {
        Map<String, List<CaseFiles>> groups = site.cases().stream()
                .collect(Collectors.groupingBy(CaseFiles::group, TreeMap::new, Collectors.toList()));
        int patients = groups.size();
        groups.values().removeIf(group -> sizes(group, CaseFiles::namedPatient).size() == 1);
        if (groups.isEmpty()) {
            return Optional.empty();
        }
        List<CaseFiles> joined = groups.values().stream().flatMap(List::stream).toList();
        int torn = onBothSides(joined, CaseFiles::group).size();
        String examples = groups.values().stream()
                .limit(MAX_LISTED_GROUPS)
                .map(group -> Listing.some(group.stream().map(CaseFiles::name).toList()))
                .collect(Collectors.joining("; "));
        return Optional.of(
                new Warning(
                        WarningCode.NEAR_DUPLICATES,
                        "Site " + site.name() + ": " + joined.size() + " pictures form " + groups.size()
                                + " groups of near duplicates, such as " + examples
                                + ". Each group counts as one patient, which leaves " + patients + "."
                                + (torn == 0
                                        ? ""
                                        : " The given split has " + torn
                                                + " of them both in and outside the test set, which inflates test scores.")
                                + " Give each person one id in the patient column of manifest.csv, and crop away any text or border that the pictures share."));
    }

    /** Says which equal file names at different sites are not counted as leakage. */
    static List<String> notes(DatasetFolder folder) {
        return namesakes(folder).stream()
                .filter(pair -> !pair.areOnePerson() && pair.tested().patient().isPresent())
                .limit(1)
                .map(pair ->
                        pair.describe() + " are taken for different people, because file names are local to a site;"
                                + " the ids in a manifest's patient column are not")
                .toList();
    }

    /** Returns one example for each two sites of which one tests a name that the other trains on. */
    private static List<Namesakes> namesakes(DatasetFolder folder) {
        List<Namesakes> pairs = new ArrayList<>();
        for (SiteFolder site : folder.sites()) {
            Map<String, CaseFiles> tested = new HashMap<>();
            undeclared(site).stream()
                    .filter(files -> files.split() == Split.TEST)
                    .forEach(files -> tested.put(key(files), files));
            for (SiteFolder other : folder.sites()) {
                undeclared(other).stream()
                        .filter(files -> !other.name().equals(site.name())
                                && files.split() != Split.TEST
                                && tested.containsKey(key(files)))
                        .findFirst()
                        .ifPresent(files -> pairs.add(new Namesakes(site, tested.get(key(files)), other, files)));
            }
        }
        return pairs;
    }

    /** Warns if cases without a patient id have names that suggest one patient in several splits. */
    private static Optional<Warning> inNames(SiteFolder site) {
        List<CaseFiles> cases = undeclared(site);
        List<Function<CaseFiles, String>> groupings = new ArrayList<>(List.of(CaseFiles::namedPatient));
        // Numbered pictures may be the many slices of few patients, but a single group is just sequential numbering.
        Function<CaseFiles, String> series =
                files -> LAST_NUMBER.matcher(files.namedPatient()).replaceFirst("");
        int count = sizes(cases, series).size();
        if (count > 1
                && count * 2 <= cases.size()
                && cases.stream().allMatch(files -> files.patient().isEmpty())) {
            groupings.add(series);
        }
        for (UnaryOperator<String> hint : PatientNames.hints()) {
            // Many small groups are patients, and few large ones are centres or cohorts.
            Function<CaseFiles, String> grouping = hint.compose(CaseFiles::namedPatient);
            Collection<Long> sizes = sizes(cases, grouping);
            if (sizes.size() > 1 && 2L * sizes.size() >= Collections.max(sizes)) {
                groupings.add(grouping);
            }
        }
        return groupings.stream()
                .map(grouping -> onBothSides(cases, grouping))
                .filter(both -> !both.isEmpty())
                .findFirst()
                .map(both -> new Warning(
                        WarningCode.SIMILAR_NAMES,
                        "Site " + site.name() + ": if the files named after "
                                + both.iterator().next()
                                + " belong to one patient, that patient is both in and outside the test set"
                                + (both.size() == 1 ? "" : ", and so are " + (both.size() - 1) + " more")
                                + "; a patient column in manifest.csv keeps patients together."));
    }

    private static Collection<Long> sizes(List<CaseFiles> cases, Function<CaseFiles, String> grouping) {
        return cases.stream()
                .collect(Collectors.groupingBy(grouping, Collectors.counting()))
                .values();
    }

    private static Set<String> onBothSides(List<CaseFiles> cases, Function<CaseFiles, String> grouping) {
        Set<String> tested = new TreeSet<>();
        Set<String> others = new TreeSet<>();
        cases.forEach(files -> (files.split() == Split.TEST ? tested : others).add(grouping.apply(files)));
        tested.retainAll(others);
        return tested;
    }

    private static List<CaseFiles> undeclared(SiteFolder site) {
        return site.cases().stream()
                .filter(files -> files.declaredPatient().isEmpty())
                .toList();
    }

    private static String key(CaseFiles files) {
        return files.declaredPatient().orElseGet(() -> PatientNames.key(files.namedPatient()));
    }

    /** A test case, and a training case of another site with the same patient in its name. */
    private record Namesakes(SiteFolder site, CaseFiles tested, SiteFolder other, CaseFiles trained) {

        /** Whether the sites are folders for different kinds of scans, such as patient3_C0 and patient3_LGE. */
        boolean areOnePerson() {
            return Collections.disjoint(kinds(site), kinds(other));
        }

        private static Set<String> kinds(SiteFolder site) {
            return undeclared(site).stream()
                    .map(files -> Names.channelKey(files.name()
                            .substring(PatientNames.patientIn(files.name()).length())))
                    .collect(Collectors.toSet());
        }

        String describe() {
            return "The test case " + site.name() + "/" + tested.name() + " and the training case " + other.name() + "/"
                    + trained.name();
        }
    }
}
