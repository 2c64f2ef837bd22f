package org.asyndgan.imaging.inspect;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.imaging.dataset.Augmentation;
import org.asyndgan.imaging.dataset.CaseFiles;
import org.asyndgan.imaging.dataset.ClassTable;
import org.asyndgan.imaging.dataset.DatasetException;
import org.asyndgan.imaging.dataset.DatasetFolder;
import org.asyndgan.imaging.dataset.LabelReader;
import org.asyndgan.imaging.dataset.LoadedCase;
import org.asyndgan.imaging.dataset.Modality;
import org.asyndgan.imaging.dataset.SiteFolder;
import org.asyndgan.imaging.dataset.Split;
import org.asyndgan.imaging.dataset.Warning;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.imaging.volume.Plane;

/**
 * Statistics of a data set, from one pass over all files.
 *
 * @param sites the statistics of each site, sorted by name
 * @param classes all label values that occur at any site, and 0
 * @param images the channels and geometry of all cases
 * @param warnings the warnings about individual sites and duplicate images
 * @param notes the names of the first few duplicates
 */
public record DatasetSummary(
        List<Site> sites, ClassTable classes, ImageSurvey images, List<Warning> warnings, List<String> notes) {

    public DatasetSummary {
        sites = List.copyOf(sites);
        warnings = List.copyOf(warnings);
        notes = List.copyOf(notes);
    }

    /**
     * Reads and checks every image and label.
     *
     * @throws CodedException ADG-205, 206 or 215 to 217 if a file is invalid; ADG-214 if the labels have no
     *     foreground or too many distinct values
     */
    public static DatasetSummary of(DatasetFolder folder) {
        return of(folder, Plane.NONE);
    }

    /** Like {@link #of(DatasetFolder)}, with volumes sliced in this plane; {@link Plane#NONE} is the most common one. */
    public static DatasetSummary of(DatasetFolder folder, Plane plane) {
        List<Site> sites = new ArrayList<>();
        List<Warning> warnings = new ArrayList<>();
        DuplicateImages duplicates = new DuplicateImages();
        SortedSet<Integer> values = new TreeSet<>();
        ImageSurvey images = new ImageSurvey();
        for (SiteFolder site : folder.sites()) {
            Site found = survey(site, plane, duplicates);
            sites.add(found);
            images.addAll(site.name(), found.images());
            values.addAll(found.labelValues());
            warnings.addAll(found.warnings());
        }
        if (plane != images.plane() && plane == Plane.NONE && images.hasSeveralPlanes()) {
            // Slices and their orientation depend on the run's plane, which is known only now.
            return of(folder, images.plane());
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
        if (images.channels().size() > Modality.MAX_CHANNELS) {
            throw new DatasetException(
                    ErrorCode.CHANNEL_MISMATCH,
                    "The sites under " + folder.root() + " have the channels " + Modality.names(images.channels())
                            + ", but the limit is " + Modality.MAX_CHANNELS + ". Use the same names at all sites.");
        }
        return new DatasetSummary(
                sites, ClassTable.of(values).named(folder.classNames()), images, warnings, duplicates.notes());
    }

    private static Site survey(SiteFolder site, Plane plane, DuplicateImages duplicates) {
        LabelReader reading = LabelReader.of(site);
        SiteSurvey survey = new SiteSurvey(site, reading, duplicates);
        for (CaseFiles file : site.cases()) {
            survey.add(file, CaseFacts.of(LoadedCase.read(site, file, reading, plane)));
        }
        return survey.site();
    }

    /** The augmentation that keeps the images' orientation realistic and each class on its side. */
    public Augmentation symmetry() {
        Augmentation upright = OrientationEvidence.symmetryOf(
                sites.stream().map(Site::uprightness).toList());
        Augmentation anatomical = images.plane() == Plane.NONE
                ? Augmentation.DIHEDRAL
                : images.plane() == Plane.SAGITTAL ? Augmentation.NONE : Augmentation.MIRROR;
        return Collections.min(List.of(upright, anatomical, images.symmetryLimit()));
    }

    /** The number of training images: pictures, or slices of volumes. */
    public int trainImages() {
        return sites.stream().mapToInt(Site::trainImages).sum();
    }

    /** The run settings that suit the data, by their path in the run file, for training images of this size. */
    public Map<String, Object> settings(DatasetFolder folder, int size) {
        Map<String, Object> settings = new LinkedHashMap<>();
        settings.put(
                "image.channels",
                images.channels().stream().map(Modality::toString).toList());
        settings.put("image.labels", classes.values());
        if (!classes.names().isEmpty()) {
            settings.put(
                    "image.classNames",
                    IntStream.range(0, classes.classes())
                            .mapToObj(k -> validName(classes.name(k)))
                            .toList());
        }
        Map<String, String> regions = new LinkedHashMap<>();
        folder.sites().forEach(site -> site.regions()
                .forEach((name, values) -> regions.putIfAbsent(
                        validName(name),
                        values.stream()
                                .filter(classes.values()::contains)
                                .map(String::valueOf)
                                .collect(Collectors.joining("+")))));
        regions.values().removeIf(String::isEmpty);
        if (!regions.isEmpty()) {
            settings.put(
                    "image.regions",
                    regions.entrySet().stream().map(Object::toString).toList());
        }
        settings.put("image.symmetry", symmetry());
        settings.putAll(new TreeMap<>(images.scale(size)));
        if (images.plane() != Plane.NONE) {
            settings.put("image.plane", images.plane());
            settings.put("image.body", true);
        }
        if (sites.stream().anyMatch(site -> site.annotation().partialCases() > 0)) {
            settings.put("generator.siteCode", 0);
            settings.put(
                    "image.mixedBackground",
                    sites.stream()
                            .allMatch(site ->
                                    site.cases(Split.TRAIN) - site.annotation().partialCases() < 5));
        }
        if (images.lacksChannels()) {
            // No gradient would constrain a missing channel in its site's own style, so all sites share one style.
            settings.put("generator.siteCode", 0);
            settings.put("segmentation.augmentation", "strong,drop-channel=1@0.3");
        }
        return settings;
    }

    private static String validName(String name) {
        String valid = name.replaceAll("[\\p{C}=,]", " ").strip();
        return valid.isEmpty() ? "unnamed" : valid.substring(0, Math.min(valid.length(), 60));
    }

    public int cases(Split split) {
        return sites.stream().mapToInt(site -> site.cases(split)).sum();
    }

    /**
     * Statistics of one site.
     *
     * @param files its cases
     * @param sizes image counts by size, formatted as width x height
     * @param trainImages number of training pictures or slices
     * @param images the channels and geometry of its cases
     * @param bits 16 if any image has 16 bits per sample, else 8
     * @param darkest the smallest pixel value in any image
     * @param brightest the largest pixel value in any image
     * @param labelValues values that occur in the labels, ascending
     * @param colours the colour {@code #rrggbb} of each label value; empty unless the masks have unnamed RGB colours
     * @param foreground the mean fraction of foreground pixels, in [0, 1]
     * @param uprightness evidence of a fixed orientation
     * @param contentHash a hash of each case's first channel, label and split
     * @param notes how the files are decoded, and which are skipped
     */
    public record Site(
            SiteFolder files,
            TreeMap<String, Integer> sizes,
            int trainImages,
            ImageSurvey images,
            int bits,
            int darkest,
            int brightest,
            List<Integer> labelValues,
            Map<Integer, String> colours,
            double foreground,
            OrientationEvidence uprightness,
            AnnotationSurvey annotation,
            int contentHash,
            List<String> notes,
            List<Warning> warnings) {

        public String name() {
            return files.name();
        }

        public int cases(Split split) {
            return files.cases(split).size();
        }
    }
}
