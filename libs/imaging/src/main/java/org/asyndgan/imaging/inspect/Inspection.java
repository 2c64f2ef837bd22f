package org.asyndgan.imaging.inspect;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.asyndgan.base.PatientMinimum;
import org.asyndgan.imaging.image.Augmentation;
import org.asyndgan.imaging.layout.DatasetFolder;
import org.asyndgan.imaging.layout.SiteFolder;
import org.asyndgan.imaging.layout.SkippedFiles;
import org.asyndgan.imaging.names.SiteName;
import org.asyndgan.imaging.patients.CaseFiles;
import org.asyndgan.imaging.patients.Split;
import org.asyndgan.imaging.problem.Warning;
import org.asyndgan.imaging.problem.WarningCode;
import org.asyndgan.imaging.scan.Modality;
import org.asyndgan.imaging.volume.Plane;

/**
 * The inspection report of a data set.
 *
 * @param lines the summary
 * @param remarks the lines about decoding and skipped files, prefixed with their site
 * @param warnings problems that leave the data set usable
 */
public record Inspection(List<String> lines, List<String> remarks, List<Warning> warnings) {

    private static final int FEW_CASES = 20;
    private static final double LITTLE_FOREGROUND = 0.005;

    /** Until these are fixed, the label values are not classes, and advice about missing ones would mislead. */
    private static final Set<WarningCode> NOT_CLASSES = Set.of(
            WarningCode.LABEL_VALUES, WarningCode.INSTANCE_IDS, WarningCode.BLURRED_LABELS, WarningCode.NO_FOREGROUND);

    private static final Set<WarningCode> CAUSED_BY_BLUR = Set.of(
            WarningCode.UNNAMED_LABELS,
            WarningCode.ABSENT_CLASS,
            WarningCode.INCOMPLETE_CASES,
            WarningCode.SPARSE_SLICES);

    public Inspection {
        lines = List.copyOf(lines);
        remarks = List.copyOf(remarks);
        warnings = List.copyOf(warnings);
    }

    public static Inspection of(DatasetFolder folder, DatasetSummary summary) {
        List<String> lines = new ArrayList<>();
        List<String> remarks = new ArrayList<>();
        lines.add(folder.root() + ": " + folder.sites().size() + (folder.sites().size() == 1 ? " site, " : " sites, ")
                + summary.cases(Split.TRAIN) + " training"
                + (summary.cases(Split.VALIDATION) == 0 ? "" : ", " + summary.cases(Split.VALIDATION) + " validation")
                + " and " + summary.cases(Split.TEST) + " test cases, "
                + "channels "
                + String.join(", ", Modality.names(summary.profile().channels())) + ", label values "
                + summary.classes());
        for (DatasetSummary.Site site : summary.sites()) {
            lines.add(line(site));
            lines.addAll(patients(site.files()));
            for (String note : site.notes()) {
                lines.add("    " + note);
                remarks.add(site.name() + ": " + note);
            }
        }
        lines.add("  augmentation: " + summary.profile().symmetry().description()
                + (summary.profile().symmetryLimit() == Augmentation.NONE
                        ? ", because a class keeps to one side"
                        : ""));
        for (String note : ofAllSites(folder, summary)) {
            lines.add("  " + note);
            remarks.add(note);
        }
        return new Inspection(lines, remarks, warnings(folder, summary))
                .plus(NameCheck.of(
                        folder,
                        summary.profile().classNames(),
                        summary.profile().merged().names()));
    }

    /** Returns this report followed by another. */
    public Inspection plus(Inspection other) {
        return new Inspection(
                Stream.concat(lines.stream(), other.lines.stream()).toList(),
                Stream.concat(remarks.stream(), other.remarks.stream()).toList(),
                Stream.concat(warnings.stream(), other.warnings.stream()).toList());
    }

    private static List<String> ofAllSites(DatasetFolder folder, DatasetSummary summary) {
        List<String> notes = new ArrayList<>(summary.notes());
        if (!summary.profile().classNames().isEmpty()) {
            notes.add("Classes: " + listed(classNames(summary)));
        }
        Set<String> columns = new LinkedHashSet<>();
        folder.sites().forEach(site -> columns.addAll(site.skipped().columns()));
        if (!columns.isEmpty()) {
            notes.add("Unused manifest columns: " + String.join(", ", columns));
        }
        if (!folder.skipped().isEmpty()) {
            notes.add("Folders that are not sites: " + String.join(", ", folder.skipped()));
        }
        return notes;
    }

    /** Describes every class. One without a name is described by the regions that contain it. */
    private static Map<Integer, String> classNames(DatasetSummary summary) {
        Map<Integer, String> names = new TreeMap<>();
        for (int value : summary.classes().values()) {
            String regions = summary.profile().regions().entrySet().stream()
                    .filter(region -> region.getValue().contains(value))
                    .map(Map.Entry::getKey)
                    .collect(Collectors.joining(" and "));
            names.put(
                    value,
                    summary.profile()
                            .classNames()
                            .getOrDefault(value, regions.isEmpty() ? "(unnamed)" : "(part of " + regions + ")"));
        }
        return names;
    }

    static String listed(Map<Integer, String> byValue) {
        return byValue.entrySet().stream()
                .map(name -> name.getKey() + " " + name.getValue())
                .collect(Collectors.joining(", "));
    }

    /** The remarks and the warnings, without the summary. */
    public List<String> findings() {
        return Stream.concat(remarks.stream(), warnings.stream().map(Warning::toString))
                .toList();
    }

    /** The warnings that make scores unreliable. */
    public List<Warning> seriousWarnings() {
        return warnings.stream().filter(Warning::spoilsScores).toList();
    }

    /** Fails with ADG-220 if there is a serious warning whose code the user has not accepted. */
    public void requireAccepted(Set<WarningCode> accepted) {
        Warning.requireAccepted(warnings, accepted);
    }

    private static List<String> patients(SiteFolder site) {
        List<String> lines = new ArrayList<>();
        if (site.arePatientsAssumed()) {
            lines.add(
                    "    The number of patients is only assumed. If a person has several cases, say so in the patient column of manifest.csv.");
        }
        if (site.cases().stream()
                .filter(CaseFiles::hasDicomPatient)
                .collect(Collectors.groupingBy(CaseFiles::group, Collectors.counting()))
                .values()
                .stream()
                .anyMatch(series -> 2 * series > site.cases().size())) {
            lines.add(
                    "    Most series have the same PatientID, and count as one patient. If an anonymiser wrote it, name the patients in manifest.csv.");
        }
        long tested =
                site.cases(Split.TEST).stream().map(CaseFiles::group).distinct().count();
        if (!PatientMinimum.isMetBy(tested)) {
            lines.add(
                    "    With fewer than " + PatientMinimum.COUNT
                            + " test patients, evaluate cannot tell whether this site gains. The split column of manifest.csv can hold out more.");
        }
        return lines;
    }

    private static String line(DatasetSummary.Site site) {
        SiteFolder files = site.files();
        Set<String> trained = files.patients(Split.TRAIN);
        Set<String> tested = files.patients(Split.TEST);
        return String.format(
                Locale.ROOT,
                "  %s: %d train, %s%d test%s; %s px; %s; labels %s, %.1f %% of the pixels above 0",
                site.name(),
                site.cases(Split.TRAIN),
                site.cases(Split.VALIDATION) == 0 ? "" : site.cases(Split.VALIDATION) + " validation, ",
                site.cases(Split.TEST),
                trained.isEmpty() ? "" : " (" + trained.size() + " and " + tested.size() + " patients)",
                site.sizes().entrySet().stream()
                        .map(size -> size.getKey() + (site.sizes().size() == 1 ? "" : " (" + size.getValue() + ")"))
                        .collect(Collectors.joining(", ")),
                site.profile().grid().plane() == Plane.NONE
                        ? site.bits() + " bits, " + site.darkest() + " to " + site.brightest()
                        : site.trainImages() + " " + site.profile().grid().plane() + " training slices of "
                                + String.join(", ", site.profile().channels().names()),
                site.labelValues(),
                site.foreground() * 100);
    }

    private static List<Warning> warnings(DatasetFolder folder, DatasetSummary summary) {
        List<Warning> warnings = new ArrayList<>(summary.warnings());
        if (summary.cases(Split.TEST) == 0) {
            warnings.add(new Warning(WarningCode.NO_TEST_CASES, "There are no test cases, so nothing can be scored."));
        }
        warnings.addAll(PatientOverlap.warnings(folder));
        warnings.addAll(SkippedFiles.warnings(folder));
        warnings.addAll(ProfileChecks.of(summary.profile()));
        warnings.addAll(ClassNameCheck.warnings(folder, summary));
        for (DatasetSummary.Site site : summary.sites()) {
            if (site.cases(Split.TRAIN) > 0 && site.trainImages() < FEW_CASES) {
                warnings.add(new Warning(
                        WarningCode.FEW_IMAGES,
                        "Site " + site.name() + " has " + site.trainImages()
                                + " training images, which is few to learn from; add more if you can."));
            }
            boolean hasClasses = site.warnings().stream().map(Warning::code).noneMatch(NOT_CLASSES::contains);
            site.annotation().warnings(summary.classes()).stream()
                    .filter(warning -> hasClasses || warning.code() != WarningCode.ABSENT_CLASS)
                    .forEach(warnings::add);
            if (site.foreground() < LITTLE_FOREGROUND) {
                warnings.add(new Warning(
                        WarningCode.SMALL_LABELS,
                        String.format(
                                Locale.ROOT,
                                "Site %s has labels above 0 in %.2f %% of the pixels; small images may lose them.",
                                site.name(),
                                site.foreground() * 100)));
            }
            if (!SiteName.isAllowed(site.name())) {
                warnings.add(new Warning(
                        WarningCode.SITE_NAME,
                        SiteName.refusal(site.name())
                                + ". Give the worker another name with --name; for train, rename the folder."));
            }
        }
        if (warnings.stream().anyMatch(warning -> warning.code() == WarningCode.BLURRED_LABELS)) {
            warnings.removeIf(warning -> CAUSED_BY_BLUR.contains(warning.code()));
        }
        if (warnings.stream().anyMatch(warning -> warning.code() == WarningCode.TURNED_MASKS)) {
            // Its advice is to turn the images too.
            warnings.removeIf(warning -> warning.code() == WarningCode.FLIPPED_SITE);
        }
        return warnings;
    }
}
