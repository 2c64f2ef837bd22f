package org.asyndgan.imaging.inspect;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.base.PatientMinimum;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.imaging.labels.ClassTable;
import org.asyndgan.imaging.labels.LabelMapping;
import org.asyndgan.imaging.labels.LabelReader;
import org.asyndgan.imaging.labels.LabelSurvey;
import org.asyndgan.imaging.layout.SiteFolder;
import org.asyndgan.imaging.patients.CaseFiles;
import org.asyndgan.imaging.patients.Split;
import org.asyndgan.imaging.problem.DatasetException;
import org.asyndgan.imaging.problem.Warning;
import org.asyndgan.imaging.problem.WarningCode;

/** Accumulates the statistics and warnings of one site, case by case. */
public final class SiteSurvey {

    private static final int MAX_REMARKS = 5;
    private static final double MOSTLY_MARKED = 0.9;

    /** Inversion is reported if inverted and normal labels each make up at least this fraction. */
    private static final double SWAPPED = 0.1;

    private final SiteFolder folder;
    private final UnusedInputs unused;
    private final boolean isByIndex;
    private final Map<Integer, String> colours = new TreeMap<>();
    private final LabelSurvey labels = new LabelSurvey();
    private final TreeMap<String, Integer> sizes = new TreeMap<>();
    private final ImageSurvey images;
    private final DuplicateImages duplicates;
    private final Set<String> remarks = new LinkedHashSet<>();
    private final AnnotationSurvey annotation;
    private final Map<String, List<CaseFiles>> constantChannels = new TreeMap<>();
    private final CaseComparison comparison = new CaseComparison();
    private final TurnedMasks turnedMasks = new TurnedMasks();
    private final Set<Integer> storedValues = new TreeSet<>();
    /** Whether each test patient has any foreground. */
    private final Map<String, Boolean> findings = new TreeMap<>();

    private int trainImages;
    private int bits = 8;
    private int darkest = Integer.MAX_VALUE;
    private int brightest;
    private double foreground;
    private int cases;
    private int uniform;
    private int turned;
    private int floats;
    private int whiteZero;
    private int contentHash;

    /** Surveys a site that is compared with no other. */
    public SiteSurvey(SiteFolder folder, LabelReader reading) {
        this(folder, reading, new DuplicateImages());
    }

    SiteSurvey(SiteFolder folder, LabelReader reading, DuplicateImages duplicates) {
        this.duplicates = duplicates;
        this.folder = folder;
        this.annotation = new AnnotationSurvey(folder);
        this.unused = new UnusedInputs(folder);
        this.images = new ImageSurvey(folder);
        this.isByIndex = reading.isByIndex();
        List<String> table = reading.colours();
        for (int i = 0; i < table.size(); i++) {
            colours.merge(folder.labelMapping().becomes(i + 1), table.get(i), (a, b) -> a + " or " + b);
        }
    }

    /** Adds a case; fails with ADG-214 if the site's labels have too many distinct values. */
    public void add(CaseFiles file, CaseFacts facts) {
        CaseFacts.Pixels image = facts.image();
        CaseFacts.Labels label = facts.label();
        unused.add(file, facts);
        cases++;
        trainImages += file.split() == Split.TRAIN ? label.coverage().annotatedSlices() : 0;
        annotation.add(file, label.coverage());
        if (file.split() == Split.TEST) {
            findings.merge(file.group(), label.background() < label.pixels(), Boolean::logicalOr);
        }
        sizes.merge(facts.grid().width() + " x " + facts.grid().height(), 1, Integer::sum);
        bits = Math.max(bits, image.bits());
        darkest = Math.min(darkest, image.darkest());
        brightest = Math.max(brightest, image.brightest());
        uniform += image.isUniform() ? 1 : 0;
        turned += image.turned() ? 1 : 0;
        floats += image.floats() ? 1 : 0;
        whiteZero += label.whiteZero() ? 1 : 0;
        labels.addAll(label.survey());
        foreground += 1 - (double) label.background() / label.pixels();
        requireFewValues(file);
        images.add(file, facts);
        comparison.add(file, facts);
        turnedMasks.add(file, label.fit());
        storedValues.addAll(label.storedValues());
        contentHash = 31 * contentHash + duplicates.add(folder.name(), file, image, label);
        remarks.addAll(facts.remarks());
        for (String channel : facts.channels().constant()) {
            constantChannels
                    .computeIfAbsent(channel, first -> new ArrayList<>())
                    .add(file);
        }
    }

    private void requireFewValues(CaseFiles file) {
        int found = labels.values().size();
        // Advice for blurred labels waits for all cases, because later ones may have other classes.
        if (found > LabelMap.MAX_CLASSES && !labels.isBlurred()) {
            throw new DatasetException(
                    ErrorCode.LABELS_UNUSABLE,
                    "With label " + file.label() + ", the site's labels contain " + found
                            + " different values, but each value is a class and the limit is " + LabelMap.MAX_CLASSES
                            + ". If the values are instance ids, merge them with"
                            + " --label-map 1-65535=1; if they are anatomical structures, merge or drop some, for"
                            + " example with --label-map 1-90=1,91-65535=0; if the labels were JPEG-compressed or"
                            + " resized, export them again with one value per class.");
        }
    }

    /** Returns the summary of this site alone, under the classes of a run. Fails as {@link #site} does. */
    public DatasetSummary summary(ClassTable classes) {
        DatasetSummary.Site site = site();
        List<Warning> warnings = new ArrayList<>(site.warnings());
        warnings.addAll(duplicates.warnings());
        var profile = new DataProfile(Map.of(site.name(), site.profile()));
        return new DatasetSummary(List.of(site), classes, profile, warnings, duplicates.notes());
    }

    /** Returns the statistics; fails with ADG-214 if blurred labels have too many distinct values. */
    DatasetSummary.Site site() {
        if (labels.values().size() > LabelMap.MAX_CLASSES) {
            throw new DatasetException(ErrorCode.LABELS_UNUSABLE, howToSharpen());
        }
        return new DatasetSummary.Site(
                folder,
                sizes,
                trainImages,
                images.profile(trainImages, List.copyOf(labels.values()), annotation),
                bits,
                darkest,
                brightest,
                colours,
                foreground / cases,
                annotation,
                contentHash,
                storedValues,
                notes(),
                warnings());
    }

    private List<String> notes() {
        List<String> notes = new ArrayList<>();
        if (isByIndex) {
            notes.add("labels are read as palette indices");
        }
        if (!colours.isEmpty()) {
            notes.add("label colours: " + Inspection.listed(colours));
        }
        if (!folder.labelMapping().equals(LabelMapping.NONE)) {
            notes.add("label values mapped by " + folder.labelMapping());
        }
        if (folder.description().matchesLabelsByIndex()) {
            notes.add("labels are matched to their volumes by voxel index");
        }
        if (whiteZero > 0) {
            notes.add(whiteZero + " labels are WhiteIsZero TIFFs and are read without inversion");
        }
        if (turned > 0) {
            notes.add(turned + " cases reoriented according to EXIF");
        }
        if (floats > 0) {
            notes.add(floats + " floating-point images scaled to 16 bits");
        }
        String skipped = folder.skipped().description();
        if (!skipped.isEmpty()) {
            notes.add("skipped: " + skipped);
        }
        return notes;
    }

    private Warning constantChannel(String channel, List<CaseFiles> files) {
        long trained =
                files.stream().filter(file -> file.split() == Split.TRAIN).count();
        boolean isMixed = trained > 0 && trained < folder.cases(Split.TRAIN).size();
        return new Warning(
                WarningCode.CONSTANT_CHANNEL,
                "Site " + folder.name() + ": channel " + channel + " is constant in " + files.size() + " of " + cases
                        + " cases and counts as missing"
                        + (isMixed
                                ? ". A site's training cases need the same channels, so remove these or move them to a site of their own: "
                                        + files.stream().map(CaseFiles::name).collect(Collectors.joining(", "))
                                : "")
                        + ".");
    }

    private List<Warning> warnings() {
        String site = "Site " + folder.name();
        List<Warning> warnings = new ArrayList<>(folder.skipped().warnings(folder.name()));
        warnings.addAll(unused.warnings());
        warnings.addAll(turnedMasks.warnings(folder));
        remarks.stream()
                .limit(MAX_REMARKS)
                .forEach(remark -> warnings.add(new Warning(WarningCode.VOLUME_FILES, remark + ".")));
        if (remarks.size() > MAX_REMARKS) {
            warnings.add(new Warning(
                    WarningCode.VOLUME_FILES,
                    site + " has " + (remarks.size() - MAX_REMARKS) + " more warnings about volumes."));
        }
        constantChannels.forEach((channel, files) -> warnings.add(constantChannel(channel, files)));
        if (uniform == cases) {
            warnings.add(new Warning(
                    WarningCode.CONSTANT_SITE, site + ": every image is constant. Export the images again."));
        } else if (uniform > 0) {
            warnings.add(new Warning(
                    WarningCode.CONSTANT_IMAGES, site + ": " + uniform + " of " + cases + " images are constant."));
        }
        if (labels.isEmpty() && !folder.cases(Split.TRAIN).isEmpty()) {
            warnings.add(new Warning(
                    WarningCode.NO_FOREGROUND,
                    site + ": no label has any foreground, so its discriminator sees only empty masks."));
        }
        int ill = Collections.frequency(findings.values(), true);
        if (ill < findings.size() && !PatientMinimum.isMetBy(ill)) {
            warnings.add(
                    new Warning(
                            WarningCode.FEW_FINDINGS,
                            site + " has a finding in only " + ill + " of its " + findings.size()
                                    + " test patients. With fewer than " + PatientMinimum.COUNT
                                    + ", it cannot validate the data set. Add such patients, or hold out more of them in the split column of manifest.csv."));
        }
        if (labels.lacksBackground()) {
            warnings.add(new Warning(
                    WarningCode.NO_BACKGROUND,
                    site + ": no label contains 0, the background value; map the background to 0 with"
                            + " --label-map, such as 1=0."));
        } else if (foreground / cases > MOSTLY_MARKED && annotation.markers().isEmpty()) {
            warnings.add(new Warning(
                    WarningCode.INVERTED_LABELS,
                    String.format(
                            Locale.ROOT,
                            "%s has labels above 0 in %.1f %% of the pixels; if background and foreground are swapped, use"
                                    + " --label-map, such as 0=255,255=0.",
                            site,
                            foreground / cases * 100)));
        }
        if (labels.hasTwoConventions()) {
            warnings.add(new Warning(
                    WarningCode.LABEL_VALUES,
                    site + " stores the foreground as 1 in some labels and as 255 in others; if they are one"
                            + " class, merge them with --label-map 255=1."));
        }
        if (labels.looksLikeVoid()
                && !annotation.markers().contains(255)
                && (isByIndex || !folder.classNames().containsKey(255))) {
            warnings.add(new Warning(
                    WarningCode.VOID_LABEL,
                    site + ": the label value 255 occurs beside small class numbers. In PASCAL VOC it"
                            + " marks pixels that are not to be judged, but here it would be trained and scored as a class."
                            + " Leave them out with --label-map 255=ignore."));
        }
        int framed = labels.framed();
        if (framed >= SWAPPED * cases && framed <= (1 - SWAPPED) * cases) {
            warnings.add(new Warning(
                    WarningCode.INVERTED_LABELS,
                    site + ": " + framed + " of " + cases + " labels have foreground along the whole"
                            + " border, unlike the others; if they are inverted, export them again."));
        }
        if (folder.classNames().keySet().containsAll(labels.values().tailSet(1))) {
            // Named values are classes, whatever their shape.
            warnings.addAll(comparison.warnings(folder));
            return warnings;
        }
        if (labels.isBlurred()) {
            warnings.add(new Warning(WarningCode.BLURRED_LABELS, howToSharpen()));
        } else if (labels.looksLikeObjects()) {
            warnings.add(
                    new Warning(
                            WarningCode.INSTANCE_IDS,
                            site + ": the " + labels.values().size()
                                    + " label values look like instance ids, not classes; merge them with --label-map 1-65535=1. If"
                                    + " they are anatomical structures, group them, for example with --label-map 1-36=1,37-90=2."));
        } else {
            warnings.addAll(comparison.warnings(folder));
        }
        return warnings;
    }

    private String howToSharpen() {
        String problem = "Site " + folder.name() + ": the " + labels.values().size()
                + " label values look like masks that were resized with interpolation, anti-aliased or JPEG-compressed. ";
        String export = "export the labels again as PNG or NIfTI, resized by nearest neighbour";
        if (isByIndex || !colours.isEmpty()) {
            return problem + "Colours have no threshold, so " + export + ".";
        }
        List<Integer> classes = labels.valuesBeforeBlur();
        String flag = "--label-map " + labels.thresholds();
        return problem
                + (classes.size() == 1
                        ? "Threshold them with " + flag + ", or " + export + "."
                        : "Their classes seem to be " + classes + ". If you can, " + export
                                + ". Otherwise threshold them with " + flag
                                + ", which can leave a thin rim of a lower class around a higher one.")
                + " The prefix " + folder.name() + ": limits a rule to this site.";
    }
}
