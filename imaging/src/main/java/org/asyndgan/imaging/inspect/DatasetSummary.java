package org.asyndgan.imaging.inspect;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.imaging.dataset.Augmentation;
import org.asyndgan.imaging.dataset.CaseFiles;
import org.asyndgan.imaging.dataset.ClassTable;
import org.asyndgan.imaging.dataset.DatasetException;
import org.asyndgan.imaging.dataset.DatasetFolder;
import org.asyndgan.imaging.dataset.LabelReader;
import org.asyndgan.imaging.dataset.LoadedCase;
import org.asyndgan.imaging.dataset.SiteFolder;
import org.asyndgan.imaging.dataset.Split;
import org.asyndgan.imaging.dataset.Warning;
import org.asyndgan.imaging.image.LabelMap;

/**
 * Statistics of a data set, from one pass over all files.
 *
 * @param sites the statistics of each site, sorted by name
 * @param classes all label values that occur at any site, and 0
 * @param channels 3 if any image is in colour, else 1
 * @param warnings the warnings about individual sites and duplicate images
 * @param notes the names of the first few duplicates
 */
public record DatasetSummary(
        List<Site> sites, ClassTable classes, int channels, List<Warning> warnings, List<String> notes) {

    public DatasetSummary {
        sites = List.copyOf(sites);
        warnings = List.copyOf(warnings);
        notes = List.copyOf(notes);
    }

    /**
     * Reads and checks every image and label.
     *
     * @throws DatasetException ADG-205, 206 or 215 to 217 if a file is invalid; ADG-214 if the labels have no
     *     foreground or too many distinct values
     */
    public static DatasetSummary of(DatasetFolder folder) {
        List<Site> sites = new ArrayList<>();
        List<Warning> warnings = new ArrayList<>();
        DuplicateImages duplicates = new DuplicateImages();
        SortedSet<Integer> values = new TreeSet<>();
        for (SiteFolder site : folder.sites()) {
            Site found = survey(site, duplicates);
            sites.add(found);
            values.addAll(found.labelValues());
            warnings.addAll(found.warnings());
        }
        if (values.stream().noneMatch(value -> value > 0)) {
            throw new DatasetException(
                    ErrorCode.LABELS_UNUSABLE,
                    "The labels under " + folder.root() + " contain only the value 0, the background. At least one"
                            + " label must contain a foreground value.");
        }
        int classes = values.size() + (values.contains(0) ? 0 : 1);
        if (classes > LabelMap.MAX_CLASSES) {
            throw new DatasetException(
                    ErrorCode.LABELS_UNUSABLE,
                    "The labels under " + folder.root() + " contain " + values.size() + " different values"
                            + (values.contains(0) ? "" : " besides 0") + ", but each value is a class and the limit is "
                            + LabelMap.MAX_CLASSES
                            + ". Use the same values for the same classes at all sites; --label-map can remap a site's"
                            + " values.");
        }
        warnings.addAll(duplicates.warnings());
        int channels = sites.stream().mapToInt(Site::channels).max().orElse(1);
        return new DatasetSummary(
                sites, ClassTable.of(values).named(folder.classNames()), channels, warnings, duplicates.notes());
    }

    private static Site survey(SiteFolder site, DuplicateImages duplicates) {
        LabelReader reading = LabelReader.of(site);
        SiteSurvey survey = new SiteSurvey(site, reading);
        for (CaseFiles file : site.cases()) {
            LoadedCase loaded = LoadedCase.read(file, reading);
            survey.add(loaded);
            duplicates.add(site.name(), file, loaded.image(), loaded.label());
        }
        return survey.site();
    }

    /** The augmentation that keeps the images' orientation realistic. */
    public Augmentation symmetry() {
        return OrientationEvidence.symmetryOf(
                sites.stream().map(Site::uprightness).toList());
    }

    public int cases(Split split) {
        return sites.stream().mapToInt(site -> site.cases(split)).sum();
    }

    /** The minimum shorter side over all images, in pixels. */
    public int minShorterSide() {
        return shorterSides().firstKey();
    }

    /** The median shorter side, in pixels. */
    public int medianShorterSide() {
        TreeMap<Integer, Integer> all = shorterSides();
        int images = all.values().stream().mapToInt(Integer::intValue).sum();
        int seen = 0;
        for (Map.Entry<Integer, Integer> side : all.descendingMap().entrySet()) {
            seen += side.getValue();
            if (2 * seen >= images) {
                return side.getKey();
            }
        }
        throw new IllegalStateException("a data set without images");
    }

    private TreeMap<Integer, Integer> shorterSides() {
        TreeMap<Integer, Integer> all = new TreeMap<>();
        sites.forEach(site -> site.shorterSides().forEach((side, images) -> all.merge(side, images, Integer::sum)));
        return all;
    }

    /**
     * Statistics of one site.
     *
     * @param train number of training cases
     * @param validation number of validation cases
     * @param test number of test cases
     * @param sizes image counts by size, formatted as width x height
     * @param shorterSides image counts by the length of the shorter side
     * @param channels 3 if any image is in colour, else 1
     * @param bits 16 if any image has 16 bits per sample, else 8
     * @param darkest the smallest pixel value in any image
     * @param brightest the largest pixel value in any image
     * @param labelValues values that occur in the labels, ascending
     * @param foreground the mean fraction of foreground pixels, in [0, 1]
     * @param uprightness evidence of a fixed orientation
     * @param notes how the files are decoded, and which are skipped
     */
    public record Site(
            String name,
            int train,
            int validation,
            int test,
            TreeMap<String, Integer> sizes,
            TreeMap<Integer, Integer> shorterSides,
            int channels,
            int bits,
            int darkest,
            int brightest,
            List<Integer> labelValues,
            double foreground,
            OrientationEvidence uprightness,
            List<String> notes,
            List<Warning> warnings) {

        int cases(Split split) {
            return switch (split) {
                case TRAIN -> train;
                case VALIDATION -> validation;
                case TEST -> test;
            };
        }
    }
}
