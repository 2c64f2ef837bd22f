package org.asyndgan.imaging.inspect;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.asyndgan.imaging.dataset.DatasetFolder;
import org.asyndgan.imaging.dataset.SiteFolder;
import org.asyndgan.imaging.dataset.Split;
import org.asyndgan.imaging.dataset.Warning;
import org.asyndgan.imaging.dataset.WarningCode;

/** Detects patient leakage between training and test, within and across sites. */
final class PatientOverlap {

    private static final Pattern LAST_NUMBER = Pattern.compile("[ _.-]*\\d+$");

    private PatientOverlap() {}

    /** Returns the warnings per site, and one for patients shared between sites. */
    static List<Warning> warnings(DatasetFolder folder) {
        List<Warning> warnings = new ArrayList<>();
        Set<String> trained = new TreeSet<>();
        Set<String> tested = new TreeSet<>();
        Set<String> reported = new TreeSet<>();
        for (SiteFolder site : folder.sites()) {
            Set<String> ofSite = site.patients(Split.TEST);
            tested.addAll(ofSite);
            trained.addAll(trained(site));
            Set<String> both = trained(site);
            both.retainAll(ofSite);
            reported.addAll(both);
            if (!both.isEmpty()) {
                warnings.add(
                        new Warning(
                                WarningCode.SHARED_PATIENTS,
                                "Site " + site.name() + ": " + both.size()
                                        + " patients are both in and outside the test set; this leakage inflates test scores."));
            }
        }
        folder.sites().forEach(site -> inNames(site).ifPresent(warnings::add));
        tested.retainAll(trained);
        tested.removeAll(reported);
        if (!tested.isEmpty()) {
            warnings.add(new Warning(
                    WarningCode.SHARED_PATIENTS,
                    tested.size() + " patients have test cases at one site and others at another; this"
                            + " leakage inflates test scores. If they are different people, give them different ids."));
        }
        return warnings;
    }

    /** Warns if patient ids are missing and file names that differ only in a trailing number span the splits. */
    private static Optional<Warning> inNames(SiteFolder site) {
        if (site.cases().stream().anyMatch(files -> files.patient().isPresent())) {
            return Optional.empty();
        }
        Map<String, Set<Split>> groups = new TreeMap<>();
        site.cases().forEach(files -> groups.computeIfAbsent(
                        LAST_NUMBER.matcher(files.name()).replaceFirst(""), none -> EnumSet.noneOf(Split.class))
                .add(files.split()));
        List<String> both = groups.entrySet().stream()
                .filter(group -> group.getValue().contains(Split.TEST)
                        && group.getValue().size() > 1)
                .map(Map.Entry::getKey)
                .toList();
        // A single group is just sequential numbering, and very small groups are unlikely to be patients.
        return both.isEmpty()
                        || groups.size() == 1
                        || groups.size() * 2 > site.cases().size()
                ? Optional.empty()
                : Optional.of(new Warning(
                        WarningCode.SIMILAR_NAMES,
                        "Site " + site.name() + ": if the files starting with " + both.get(0)
                                + " belong to one patient, that patient is both in and outside the test set, and so are "
                                + (both.size() - 1)
                                + " more; a patient column in manifest.csv keeps patients together."));
    }

    private static Set<String> trained(SiteFolder site) {
        Set<String> patients = site.patients(Split.TRAIN);
        patients.addAll(site.patients(Split.VALIDATION));
        return patients;
    }
}
