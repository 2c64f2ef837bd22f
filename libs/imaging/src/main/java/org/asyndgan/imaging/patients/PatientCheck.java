package org.asyndgan.imaging.patients;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.imaging.access.Listing;
import org.asyndgan.imaging.problem.DatasetException;

/**
 * Stops if ids or file names plainly suggest that several of a site's patients are one person, who would be counted
 * twice and could be tested on after training. It merges nothing, because only a manifest can decide.
 */
public final class PatientCheck {

    private static final int MAX_LISTED = 10;

    /** With fewer stems, numbered names are more likely those of two sources. */
    private static final int MIN_STEMS = 3;

    /** Such as 017_2, 017-v2, 017 (2) and 017b. */
    private static final Pattern NUMBERED = Pattern.compile("(?i)(.*\\d.*?)[ _.(-]+"
            + "((?:[mvtxyz]|mri?|ct|im|img|image|scan|series|study|exam|acq|rep|roi|crop|view|fov)?[ _-]?\\d+|\\p{L})\\)?"
            + "|(\\D*\\d+)(\\p{L})");

    private static final Pattern PERSON = Pattern.compile("(.* )?(patient|pat|pt|subject|subj|sub|video) \\d+");

    /** A year, a day or a numbered source, within which patients are numbered. */
    private static final Pattern COHORT = Pattern.compile("\\D*(19|20)\\d\\d(\\d{4}|( \\d\\d?){1,2})?\\D*|\\D*"
            + "(site|centre|center|hospital|clinic|batch|cohort|domain|vendor|scanner|set|class|group|fold|part|type|grade)"
            + " \\d+\\D*");

    private final String site;
    private final List<CaseFiles> cases;

    private PatientCheck(String site, List<CaseFiles> cases) {
        this.site = site;
        this.cases = cases;
    }

    /** Fails with ADG-213, and names the cases. They must have their final {@link CaseFiles#group}. */
    public static void requireDistinct(String site, List<CaseFiles> cases) {
        var check = new PatientCheck(site, cases);
        check.ids();
        check.caseColumn();
        check.names();
    }

    private void ids() {
        List<List<String>> alike = cases.stream()
                .flatMap(files -> files.declaredPatient().stream())
                .distinct()
                .collect(Collectors.groupingBy(PatientNames::personKey, TreeMap::new, Collectors.toList()))
                .values()
                .stream()
                .filter(ids -> ids.size() > 1)
                .map(ids -> ids.stream().map(id -> '"' + id + '"').toList())
                .toList();
        refuse(
                alike,
                "these patient ids in its manifest differ only in spelling, or in a visit or scan",
                "Give each person one id, and give different people ids that differ in more than that.");
    }

    /** A case is one scan, so a value that several cases share must mean something else. */
    private void caseColumn() {
        Map<String, List<CaseFiles>> byValue =
                groups(cases, files -> PatientNames.caseIn(files.metadata()).orElse(""));
        byValue.remove("");
        refuse(
                undecided(byValue.values()),
                "these files have the same value in its manifest's case column, which does not name a patient",
                "Rename that column to patient if it identifies the person. Otherwise add a patient column.");
    }

    private void names() {
        String advice = "List the site's cases in a manifest.csv with the columns file and patient. Give all cases of"
                + " one person the same id, and different people different ids.";
        refuse(
                undecided(groups(cases, files -> PatientNames.personKey(PatientNames.patientIn(files.name())))
                        .values()),
                "these file names differ only in spelling, or in a visit, phase or slice",
                advice);
        refuse(undecided(numberedScans()), "these file names look like the numbered scans of one id", advice);
    }

    /**
     * In 017_1 and 017_2, the stem 017 may be a person or a centre. It is taken for a person if the endings recur among
     * several stems, unless the stems are named like sources, or hold more volumes than there are stems.
     */
    private Collection<List<CaseFiles>> numberedScans() {
        List<CaseFiles> named =
                cases.stream().filter(files -> !files.hasDicomPatient()).toList();
        Map<String, List<CaseFiles>> byStem =
                groups(named, files -> Numbered.of(files).stem());
        Map<String, List<CaseFiles>> byEnding =
                groups(named, files -> Numbered.of(files).ending());
        Predicate<List<CaseFiles>> recurs = own -> own.stream()
                .anyMatch(files -> byEnding.get(Numbered.of(files).ending()).size() > 1);
        int stems = byStem.size();
        boolean arePeople = stems >= MIN_STEMS
                && 2 * byStem.values().stream().filter(recurs).count() >= stems
                && !byStem.keySet().stream().allMatch(COHORT.asMatchPredicate())
                && byStem.values().stream()
                        .allMatch(own ->
                                own.size() <= stems || !own.getFirst().scan().isVolume());
        byStem.entrySet()
                .removeIf(stem -> !(arePeople && recurs.test(stem.getValue()))
                        && !PERSON.matcher(stem.getKey()).matches());
        return byStem.values();
    }

    private static Map<String, List<CaseFiles>> groups(List<CaseFiles> cases, Function<CaseFiles, String> key) {
        return cases.stream().collect(Collectors.groupingBy(key, TreeMap::new, Collectors.toList()));
    }

    /** For each set that counts as several patients although the manifest does not say so, one name per patient. */
    private static List<List<String>> undecided(Collection<List<CaseFiles>> sets) {
        return sets.stream()
                .filter(set ->
                        set.stream().anyMatch(files -> files.declaredPatient().isEmpty()))
                .map(set -> groups(set, CaseFiles::group).values().stream()
                        .map(patient -> patient.getFirst().name())
                        .toList())
                .filter(names -> names.size() > 1)
                .toList();
    }

    private void refuse(List<List<String>> people, String why, String advice) {
        if (!people.isEmpty()) {
            throw new DatasetException(
                    ErrorCode.DUPLICATE_CASE,
                    "Site " + site + " may count one person as several patients, because " + why + ": "
                            + people.stream()
                                    .limit(MAX_LISTED)
                                    .map(Listing::some)
                                    .collect(Collectors.joining("; "))
                            + (people.size() > MAX_LISTED ? "; and " + (people.size() - MAX_LISTED) + " more sets" : "")
                            + ". The split and the privacy protections count patients. " + advice);
        }
    }

    /** A name that ends in a running number or letter; the ending is empty for any other. */
    private record Numbered(String stem, String ending) {

        static Numbered of(CaseFiles files) {
            String name = PatientNames.patientIn(files.name());
            Matcher parts = NUMBERED.matcher(name);
            if (!parts.matches()) {
                return new Numbered(PatientNames.spellingKey(name), "");
            }
            int stem = parts.group(1) == null ? 3 : 1;
            return new Numbered(
                    PatientNames.spellingKey(parts.group(stem)), PatientNames.spellingKey(parts.group(stem + 1)));
        }
    }
}
