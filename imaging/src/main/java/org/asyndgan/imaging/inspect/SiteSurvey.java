package org.asyndgan.imaging.inspect;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.imaging.dataset.CaseFiles;
import org.asyndgan.imaging.dataset.DatasetException;
import org.asyndgan.imaging.dataset.LabelReader;
import org.asyndgan.imaging.dataset.LabelSurvey;
import org.asyndgan.imaging.dataset.LoadedCase;
import org.asyndgan.imaging.dataset.SiteFolder;
import org.asyndgan.imaging.dataset.Split;
import org.asyndgan.imaging.dataset.Warning;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.imaging.image.RawImage;

/** Accumulates the statistics and warnings of one site, case by case. */
final class SiteSurvey {

    private static final double MOSTLY_MARKED = 0.9;

    /** Inversion is reported if inverted and normal labels each make up at least this fraction. */
    private static final double SWAPPED = 0.1;

    private final SiteFolder folder;
    private final boolean isByIndex;
    private final LabelSurvey labels = new LabelSurvey();
    private final OrientationSurvey uprightness = new OrientationSurvey();
    private final TreeMap<String, Integer> sizes = new TreeMap<>();
    private final TreeMap<Integer, Integer> shorterSides = new TreeMap<>();
    private int channels = 1;
    private int bits = 8;
    private int darkest = Integer.MAX_VALUE;
    private int brightest;
    private double foreground;
    private int cases;
    private int uniform;
    private int turned;
    private int floats;
    private int whiteZero;

    SiteSurvey(SiteFolder folder, LabelReader reading) {
        this.folder = folder;
        this.isByIndex = reading.isByIndex();
    }

    /** Adds a case; fails with ADG-214 if the site's labels have too many distinct values. */
    void add(LoadedCase loaded) {
        RawImage image = loaded.image();
        cases++;
        sizes.merge(LoadedCase.size(image), 1, Integer::sum);
        shorterSides.merge(Math.min(image.width(), image.height()), 1, Integer::sum);
        channels = Math.max(channels, image.channels());
        bits = Math.max(bits, image.bits());
        for (int i = 0; i < image.size(); i++) {
            darkest = Math.min(darkest, image.at(i));
            brightest = Math.max(brightest, image.at(i));
        }
        uniform += image.isUniform() ? 1 : 0;
        turned += loaded.traits().isTurned() ? 1 : 0;
        floats += loaded.traits().isFloat() ? 1 : 0;
        whiteZero += loaded.traits().isWhiteZero() ? 1 : 0;
        uprightness.add(loaded.file().patient().orElse(loaded.file().name()), image);
        labels.add(loaded.label());
        foreground += share(loaded.label());
        requireFewValues(loaded.file());
    }

    private static double share(RawImage label) {
        return 1 - (double) label.histogram()[0] / label.size();
    }

    private void requireFewValues(CaseFiles file) {
        int found = labels.values().size();
        if (found > LabelMap.MAX_CLASSES) {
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

    DatasetSummary.Site site() {
        return new DatasetSummary.Site(
                folder.name(),
                folder.cases(Split.TRAIN).size(),
                folder.cases(Split.VALIDATION).size(),
                folder.cases(Split.TEST).size(),
                sizes,
                shorterSides,
                channels,
                bits,
                darkest,
                brightest,
                List.copyOf(labels.values()),
                foreground / cases,
                uprightness.found(),
                notes(),
                warnings());
    }

    private List<String> notes() {
        List<String> notes = new ArrayList<>();
        if (isByIndex) {
            notes.add("labels are read as palette indices");
        }
        if (!folder.labelMapping().rules().isEmpty()) {
            notes.add("label values mapped by " + folder.labelMapping());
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

    private List<Warning> warnings() {
        String site = "Site " + folder.name();
        List<Warning> warnings = new ArrayList<>(folder.skipped().warnings(folder.name()));
        if (uniform == cases) {
            warnings.add(Warning.serious(site + ": every image is constant. Export the images again."));
        } else if (uniform > 0) {
            warnings.add(Warning.minor(site + ": " + uniform + " of " + cases + " images are constant."));
        }
        if (labels.isEmpty() && !folder.cases(Split.TRAIN).isEmpty()) {
            warnings.add(Warning.serious(
                    site + ": no label has any foreground, so its discriminator sees only empty masks."));
        }
        if (labels.lacksBackground()) {
            warnings.add(
                    Warning.serious(site + ": no label contains 0, the background value; map the background to 0 with"
                            + " --label-map, such as 1=0."));
        } else if (foreground / cases > MOSTLY_MARKED) {
            warnings.add(Warning.minor(String.format(
                    Locale.ROOT,
                    "%s has labels above 0 in %.1f %% of the pixels; if background and foreground are swapped, use"
                            + " --label-map, such as 0=255,255=0.",
                    site,
                    foreground / cases * 100)));
        }
        if (labels.hasTwoConventions()) {
            warnings.add(Warning.serious(
                    site + " stores the foreground as 1 in some labels and as 255 in others; if they are one"
                            + " class, merge them with --label-map 255=1."));
        }
        int framed = labels.framed();
        if (framed >= SWAPPED * cases && framed <= (1 - SWAPPED) * cases) {
            warnings.add(Warning.minor(site + ": " + framed + " of " + cases + " labels have foreground along the whole"
                    + " border, unlike the others; if they are inverted, export them again."));
        }
        if (labels.looksLikeJpeg()) {
            warnings.add(Warning.serious(site + ": label values cluster near 0 and 255, which suggests JPEG artefacts."
                    + " Export the labels again as PNG, or map them with --label-map 1-127=0,128-255=255."));
        } else if (labels.looksLikeObjects()) {
            warnings.add(Warning.serious(site + ": the " + labels.values().size()
                    + " label values look like instance ids, not classes; merge them with --label-map 1-65535=1. If"
                    + " they are anatomical structures, group them, for example with --label-map 1-36=1,37-90=2."));
        } else if (!labels.softValues().isEmpty()) {
            warnings.add(Warning.serious(site + ": the label values "
                    + labels.softValues().stream().map(String::valueOf).collect(Collectors.joining(", "))
                    + " look like the interpolated edges of a resized mask. Export the labels again without"
                    + " smoothing, or map them with --label-map, such as 1-127=0,128-255=255."));
        }
        return warnings;
    }
}
