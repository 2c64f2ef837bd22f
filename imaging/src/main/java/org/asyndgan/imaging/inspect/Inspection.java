package org.asyndgan.imaging.inspect;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.imaging.dataset.Augmentation;
import org.asyndgan.imaging.dataset.DatasetException;
import org.asyndgan.imaging.dataset.DatasetFolder;
import org.asyndgan.imaging.dataset.Modality;
import org.asyndgan.imaging.dataset.Names;
import org.asyndgan.imaging.dataset.SiteFolder;
import org.asyndgan.imaging.dataset.SiteName;
import org.asyndgan.imaging.dataset.SkippedFiles;
import org.asyndgan.imaging.dataset.Split;
import org.asyndgan.imaging.dataset.Warning;
import org.asyndgan.imaging.dataset.WarningCode;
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
                + String.join(", ", Modality.names(summary.images().channels())) + ", label values "
                + summary.classes());
        for (DatasetSummary.Site site : summary.sites()) {
            lines.add(line(site));
            for (String note : site.notes()) {
                lines.add("    " + note);
                remarks.add(site.name() + ": " + note);
            }
        }
        lines.add("  augmentation: " + summary.symmetry().description()
                + (summary.images().symmetryLimit() == Augmentation.NONE ? ", because a class keeps to one side" : ""));
        for (String note : ofAllSites(folder, summary)) {
            lines.add("  " + note);
            remarks.add(note);
        }
        return new Inspection(lines, remarks, warnings(folder, summary)).plus(NameCheck.of(folder));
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
        if (!folder.classNames().isEmpty()) {
            notes.add("Classes: " + listed(folder.classNames()));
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

    static String listed(Map<Integer, String> byValue) {
        return byValue.entrySet().stream()
                .map(name -> name.getKey() + " " + name.getValue())
                .collect(Collectors.joining(", "));
    }

    /** The full report: summary and warnings. */
    public List<String> all() {
        List<String> all = new ArrayList<>(lines);
        warnings.forEach(warning -> all.add(warning.toString()));
        if (warnings.isEmpty()) {
            all.add("No problems found.");
        }
        return all;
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
        List<Warning> open = seriousWarnings().stream()
                .filter(warning -> !accepted.contains(warning.code()))
                .toList();
        if (!open.isEmpty()) {
            throw new DatasetException(
                    ErrorCode.DATA_WARNINGS,
                    "The data set can be used, but scores would be unreliable: "
                            + open.stream().map(Warning::toString).collect(Collectors.joining(" "))
                            + " Fix that or, if the data is right as it is, continue with " + Warning.flagToAccept(open)
                            + ".");
        }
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
                site.images().plane() == Plane.NONE
                        ? site.bits() + " bits, " + site.darkest() + " to " + site.brightest()
                        : site.trainImages() + " " + site.images().plane() + " training slices of "
                                + String.join(", ", Modality.names(site.images().channels())),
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
        warnings.addAll(summary.images().warnings());
        warnings.addAll(channels(summary));
        warnings.addAll(conventions(summary));
        warnings.addAll(ClassNameCheck.warnings(folder, summary));
        for (DatasetSummary.Site site : summary.sites()) {
            if (site.cases(Split.TRAIN) > 0 && site.trainImages() < FEW_CASES) {
                warnings.add(new Warning(
                        WarningCode.FEW_IMAGES,
                        "Site " + site.name() + " has " + site.trainImages()
                                + " training images, which is few for a discriminator; use --image-fit crop"
                                + " with --image-views above 1."));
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
        return warnings;
    }

    /** Warns about sites that lack channels, and about sites that share none, which suggests different spellings. */
    private static List<Warning> channels(DatasetSummary summary) {
        List<Warning> warnings = new ArrayList<>();
        List<String> all = Modality.names(summary.images().channels());
        List<String> trained = summary.images().trainedChannels();
        if (trained.size() < all.size() && !all.equals(Modality.RGB)) {
            return List.of(
                    new Warning(
                            WarningCode.UNTRAINED_CHANNEL,
                            "The training cases have only the channels " + trained + " of " + all
                                    + ", so nothing would train the others. Add their files, or remove them from the test cases."));
        }
        for (DatasetSummary.Site site : summary.sites()) {
            List<String> own = site.images().trainedChannels();
            if (own.size() < all.size() && all.equals(Modality.RGB)) {
                warnings.add(new Warning(
                        WarningCode.GREY_AS_RGB, "Site " + site.name() + " has grey images, which are used as RGB."));
            } else if (own.size() < all.size()) {
                boolean isAlone = summary.sites().stream()
                        .filter(other -> !other.name().equals(site.name()))
                        .flatMap(other -> Modality.names(other.images().channels()).stream())
                        .noneMatch(
                                name -> own.stream().map(Names::channelKey).anyMatch(Names.channelKey(name)::equals));
                warnings.add(new Warning(
                        isAlone ? WarningCode.NO_SHARED_CHANNEL : WarningCode.MISSING_CHANNEL,
                        "Site " + site.name() + " has only the channels " + own + " of " + all
                                + (isAlone
                                        ? ", and shares none with another site. If they are the same modality, give"
                                                + " them the same name in dataset.json."
                                        : ".")));
            }
        }
        return warnings;
    }

    /** Warns about sites with disjoint foreground values, which probably encode the same class differently. */
    private static List<Warning> conventions(DatasetSummary summary) {
        List<Warning> warnings = new ArrayList<>();
        List<DatasetSummary.Site> marked = summary.sites().stream()
                .filter(site -> !marks(site).isEmpty() && site.annotation().partialCases() == 0)
                .toList();
        for (int i = 1; i < marked.size(); i++) {
            DatasetSummary.Site first = marked.get(0);
            DatasetSummary.Site other = marked.get(i);
            if (Collections.disjoint(marks(first), marks(other))) {
                warnings.add(new Warning(
                        WarningCode.LABEL_VALUES,
                        "Sites " + first.name() + " and " + other.name()
                                + " have no label value above 0 in common (" + first.labelValues() + " and "
                                + other.labelValues()
                                + "). If they mean the same classes, remap them with --label-map, such"
                                + " as " + other.name() + ":"
                                + marks(other).get(marks(other).size() - 1) + "="
                                + marks(first).get(marks(first).size() - 1) + "."));
            }
        }
        return warnings;
    }

    private static List<Integer> marks(DatasetSummary.Site site) {
        return site.labelValues().stream().filter(value -> value > 0).toList();
    }
}
