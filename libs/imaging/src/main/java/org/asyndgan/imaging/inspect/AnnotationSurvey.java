package org.asyndgan.imaging.inspect;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.asyndgan.imaging.labels.ClassTable;
import org.asyndgan.imaging.labels.LabelMapping;
import org.asyndgan.imaging.labels.LabelReader;
import org.asyndgan.imaging.labels.PartialLabels;
import org.asyndgan.imaging.layout.SiteFolder;
import org.asyndgan.imaging.patients.CaseFiles;
import org.asyndgan.imaging.patients.Split;
import org.asyndgan.imaging.prepared.LabelCoverage;
import org.asyndgan.imaging.prepared.LoadedCase;
import org.asyndgan.imaging.problem.Warning;
import org.asyndgan.imaging.problem.WarningCode;
import org.asyndgan.imaging.scan.ScanReading;
import org.asyndgan.imaging.volume.LabelRounding;

/** Finds signs that one site's labels are partial although nothing declares it. */
public final class AnnotationSurvey {

    /** A class behaves like an organ, which every patient has, if this many volumes have it at a similar size. */
    private static final int MIN_ORGAN_CASES = 3;

    /** The upper quartile of an organ's volume is at most this multiple of the lower one. Lesions vary more. */
    private static final double MAX_ORGAN_SPREAD = 1.8;

    /** A few volumes lack an organ, or have isolated lesions, by nature. */
    private static final double MIN_SUSPECT_FRACTION = 0.1;

    private static final double MAX_UNKNOWN = 0.5;

    /** A value that covers this much of most labels marks what is not annotated. Less suffices for the highest, if it has no name. */
    private static final double MARKER_SHARE = 0.9;

    private static final double UNNAMED_MARKER_SHARE = 0.6;

    private static final Pattern MARKER =
            Pattern.compile("(?i)(un|not.?)(labell?ed|annotated|drawn|known)|ignore(d|.?label|.?index)|void");

    private static final Pattern LESION = Pattern.compile(
            "(?i)tumou?r|l[eä]sion|cancer|metasta|nodule|[cz]yst|polyp|ha?emorrhage|bleed|infarct|stroke|aneurysm|fracture"
                    + "|effusion|embol|thromb|calcif|stone|necro|(?<!st)oma(?![a-z])|edema|(?<![a-z])(mass(es)?|gtv)(?![a-z])");

    private final SiteFolder site;
    private final Map<CaseFiles, LabelCoverage> cases = new LinkedHashMap<>();

    /** The distinct sets of label values for which cases have a file or a named segment. */
    private final Set<Set<Integer>> structures = new HashSet<>();

    AnnotationSurvey(SiteFolder site) {
        this.site = site;
    }

    /** Reads a site's cases, and fails with ADG-220 if they seem to label a run's classes only in part. */
    public static void requireDeclared(
            SiteFolder site, ClassTable classes, ScanReading reading, Set<WarningCode> accepted) {
        if (accepted.containsAll(
                Set.of(WarningCode.ABSENT_CLASS, WarningCode.INCOMPLETE_CASES, WarningCode.SPARSE_SLICES))) {
            return;
        }
        var survey = new AnnotationSurvey(site);
        LabelReader labels = site.labelReader();
        for (CaseFiles file : site.cases()) {
            LoadedCase loaded = LoadedCase.read(site, file, labels, reading);
            // A value that the run does not know (ADG-207) is the more likely reason for a missing class.
            loaded.classes(classes);
            survey.add(file, LabelCoverage.of(loaded));
        }
        List<Warning> warnings = survey.warnings(classes);
        warnings.removeIf(warning -> warning.code() == WarningCode.SCRIBBLES);
        Warning.requireAccepted(warnings, accepted);
    }

    void add(CaseFiles file, LabelCoverage coverage) {
        cases.put(file, coverage);
        site.structuresOf(file).ifPresent(structures::add);
    }

    /** The number of training cases with classes that are declared as unlabelled. */
    public int partialCases() {
        return (int) training().filter(one -> !one.unlabelled().isEmpty()).count();
    }

    /** The number of patients with a usable training case in which no class is declared as unlabelled. */
    int completePatients() {
        return (int) site.cases(Split.TRAIN).stream()
                .filter(file -> cases.get(file).unlabelled().isEmpty()
                        && cases.get(file).annotatedSlices() > 0)
                .map(CaseFiles::group)
                .distinct()
                .count();
    }

    private Stream<LabelCoverage> training() {
        return site.cases(Split.TRAIN).stream().map(cases::get);
    }

    List<Warning> warnings(ClassTable classes) {
        List<Warning> warnings = new ArrayList<>();
        List<Integer> undeclared = classes.values().stream()
                .skip(1)
                .filter(value -> !site.labelMapping().hosts().containsKey(value))
                .filter(value -> !classes.hasOtherValue(value, site.classNames()))
                .toList();
        Map<Integer, String> nowhere = site.classNames();
        nowhere.keySet().removeAll(classes.values());
        nowhere.keySet().removeAll(site.labelMapping().hosts().keySet());
        if (!nowhere.isEmpty()) {
            warnings.add(warning(
                    WarningCode.UNUSED_CLASS,
                    "lists classes that are not trained: " + Inspection.listed(nowhere) + " occur in no label."));
        }
        List<Integer> absent = undeclared.stream().filter(this::isAbsent).toList();
        if (!absent.isEmpty()) {
            warnings.add(warning(
                    WarningCode.ABSENT_CLASS,
                    "never labels " + names(classes, absent) + " in its "
                            + (site.cases(Split.TRAIN).isEmpty() ? "test" : "training") + " cases"
                            + howToDeclare(site.name(), absent)));
        }
        List<Integer> markers = markers();
        long organs = classes.values().stream()
                .filter(value -> hasUniformSize(value) && !isLesion(value))
                .count();
        Map<Boolean, List<Integer>> byLesion = undeclared.stream()
                .filter(value -> !absent.contains(value) && !markers.contains(value) && isPatchy(value, organs))
                .collect(Collectors.partitioningBy(this::isLesion));
        List<Integer> lesions = byLesion.get(true);
        if (!lesions.isEmpty()) {
            warnings.add(warning(
                    WarningCode.HEALTHY_CASES,
                    "has " + names(classes, lesions)
                            + " in only some of its cases, as is usual for a lesion. The others count as free of it"
                            + howToDeclare(site.name(), lesions)));
        }
        List<Integer> patchy = byLesion.get(false);
        if (!patchy.isEmpty()) {
            warnings.add(warning(
                    WarningCode.INCOMPLETE_CASES,
                    "labels " + names(classes, patchy) + " in only some of its cases"
                            + howToDeclare(site.name(), patchy)));
        }
        List<Integer> sparse = classes.values().stream()
                .filter(value -> areMany(count(one -> one.sparse().contains(value))))
                .toList();
        if (!markers.isEmpty()) {
            warnings.add(
                    warning(
                            sparse.isEmpty() ? WarningCode.VOID_LABEL : WarningCode.SPARSE_SLICES,
                            "seems to mark what is not annotated with " + names(classes, markers)
                                    + (markers.contains(LabelRounding.MINUS_ONE) ? " (which -1 is read as)" : "")
                                    + ". If so, use "
                                    + site.labelMapping()
                                            .adviceToMove(site.name(), Map.of(markers.get(0), LabelMapping.IGNORED))
                                    + "; if it is the background, map it to 0. Otherwise it is trained and scored as a class."));
        } else if (!sparse.isEmpty()) {
            warnings.add(warning(
                    WarningCode.SPARSE_SLICES,
                    "labels " + names(classes, sparse)
                            + " on isolated slices, and the slices between would count as background."
                            + " If empty slices are not annotated, declare it with --label-map " + site.name()
                            + ":gaps=ignore; give other skipped slices nnU-Net's label ignore."));
        }
        if (2 * count(one -> one.unknown() > MAX_UNKNOWN) > cases.size()) {
            warnings.add(warning(
                    WarningCode.SCRIBBLES,
                    "ignores most pixels of its annotated images. Synthetic masks need whole outlines,"
                            + " which scribbles lack: annotate five cases fully, here or at another site."));
        }
        long unused = count(one -> one.annotatedSlices() == 0);
        if (unused > 0) {
            warnings.add(warning(
                    WarningCode.UNUSED_CASES,
                    "has " + unused + " cases in which every pixel is ignored; they are not used."));
        }
        return warnings;
    }

    /** The label values that seem to mark what is not annotated, ascending. */
    List<Integer> markers() {
        List<Integer> values = cases.values().stream()
                .flatMap(one -> one.sizes().keySet().stream())
                .distinct()
                .sorted()
                .toList();
        return values.stream()
                .filter(value -> isMarker(value, value.equals(values.getLast())))
                .toList();
    }

    private boolean isMarker(int value, boolean isHighest) {
        String name = site.classNames().getOrDefault(value, "");
        double share = isHighest && name.isEmpty() ? UNNAMED_MARKER_SHARE : MARKER_SHARE;
        return MARKER.matcher(name).matches()
                || (value == LabelRounding.MINUS_ONE && hasVolumes() && name.isEmpty())
                || areMany(count(one -> one.filling().contains(value)))
                || 2 * count(one -> one.shares().getOrDefault(value, 0.0) >= share) > cases.size();
    }

    private boolean isAbsent(int value) {
        Stream<LabelCoverage> used = site.cases(Split.TRAIN).isEmpty() ? cases.values().stream() : training();
        return used.noneMatch(one -> one.sizes().containsKey(value));
    }

    private boolean isPatchy(int value, long organs) {
        if (structures.stream().anyMatch(values -> !values.contains(value))) {
            return true;
        }
        // An empty label may be a healthy patient's, but not if the others have several organs.
        return hasUniformSize(value)
                && areMany(count(one -> !one.sizes().containsKey(value)
                        && one.annotatedSlices() > 0
                        && (organs > 1 || !one.sizes().isEmpty())));
    }

    /** Whether a healthy patient would lack the class. A structure with a file of its own is judged only by its name. */
    private boolean isLesion(int value) {
        return LESION.matcher(site.classNames().getOrDefault(value, "")).find()
                || (structures.isEmpty()
                        && 2 * count(one -> one.focal().contains(value))
                                > count(one -> one.sizes().containsKey(value)));
    }

    private boolean hasVolumes() {
        return site.cases().get(0).scan().isVolume();
    }

    private boolean hasUniformSize(int value) {
        double[] sizes = cases.values().stream()
                .filter(one -> one.sizes().containsKey(value))
                .mapToDouble(one -> one.sizes().get(value))
                .sorted()
                .toArray();
        return hasVolumes()
                && sizes.length >= MIN_ORGAN_CASES
                && sizes[3 * sizes.length / 4] <= MAX_ORGAN_SPREAD * sizes[sizes.length / 4];
    }

    private boolean areMany(long suspects) {
        return suspects >= MIN_SUSPECT_FRACTION * cases.size();
    }

    private long count(Predicate<LabelCoverage> test) {
        return cases.values().stream().filter(test).count();
    }

    static String howToDeclare(String site, List<Integer> values) {
        return ". If the images show what is not labelled, it would count as background: declare it with --label-map "
                + values.stream()
                        .map(value -> new PartialLabels(site, PartialLabels.Kind.CLASS, value, 0).toString())
                        .collect(Collectors.joining(","))
                + " (unlabelled-in-N if it lies within label N).";
    }

    static String names(ClassTable classes, List<Integer> values) {
        return values.stream()
                .map(value -> classes.names().getOrDefault(value, "the value " + value))
                .collect(Collectors.joining(", "));
    }

    private Warning warning(WarningCode code, String predicate) {
        return new Warning(code, "Site " + site.name() + " " + predicate);
    }
}
