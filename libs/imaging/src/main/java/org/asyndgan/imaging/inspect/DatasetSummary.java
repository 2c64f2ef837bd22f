package org.asyndgan.imaging.inspect;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.base.Parallel;
import org.asyndgan.imaging.access.SizeLimits;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.imaging.labels.ClassTable;
import org.asyndgan.imaging.labels.LabelReader;
import org.asyndgan.imaging.layout.DatasetFolder;
import org.asyndgan.imaging.layout.SiteFolder;
import org.asyndgan.imaging.patients.CaseFiles;
import org.asyndgan.imaging.patients.Split;
import org.asyndgan.imaging.prepared.LoadedCase;
import org.asyndgan.imaging.problem.DatasetException;
import org.asyndgan.imaging.problem.Warning;
import org.asyndgan.imaging.problem.WarningCode;
import org.asyndgan.imaging.scan.ScanReading;
import org.asyndgan.imaging.volume.Plane;

/**
 * Statistics of a data set, from one pass over all files.
 *
 * @param sites the statistics of each site, sorted by name
 * @param classes all label values that occur at any site, and 0
 * @param warnings the warnings about individual sites and duplicate images
 * @param notes the names of the first few duplicates
 */
public record DatasetSummary(
        List<Site> sites, ClassTable classes, DataProfile profile, List<Warning> warnings, List<String> notes) {

    public DatasetSummary {
        sites = List.copyOf(sites);
        warnings = List.copyOf(warnings);
        notes = List.copyOf(notes);
    }

    /**
     * Reads and checks every image and label.
     *
     * @throws CodedException ADG-205, 206 or 215 if a file is invalid; ADG-214 if the labels have no
     *     foreground or too many distinct values
     */
    public static DatasetSummary of(DatasetFolder folder) {
        return of(folder, Plane.NONE);
    }

    /** Like {@link #of(DatasetFolder)}, with volumes sliced in this plane; {@link Plane#NONE} is the most common one. */
    public static DatasetSummary of(DatasetFolder folder, Plane plane) {
        return of(folder, ScanReading.in(plane));
    }

    /** Like {@link #of(DatasetFolder, Plane)}, as a run reads its volumes. */
    public static DatasetSummary of(DatasetFolder folder, ScanReading reading) {
        DatasetSummary summary =
                of(folder, (site, file, labels) -> CaseFacts.of(LoadedCase.read(site, file, labels, reading)));
        DataProfile profile = summary.profile();
        // Slices and their orientation depend on the run's plane, which is known only now.
        boolean isMixed = reading.plane() == Plane.NONE
                && profile.grid().hasVolumes()
                && profile.planes().size() > 1;
        return isMixed ? of(folder, new ScanReading(profile.grid().plane(), reading.units())) : summary;
    }

    /** Like {@link #of(DatasetFolder)}, for cases that the caller measures. */
    public static DatasetSummary of(DatasetFolder folder, CaseReader cases) {
        List<Site> sites = new ArrayList<>();
        List<Warning> warnings = new ArrayList<>();
        DuplicateImages duplicates = new DuplicateImages();
        for (SiteFolder site : folder.sites()) {
            Site found = survey(site, cases, duplicates);
            sites.add(found);
            warnings.addAll(found.warnings());
        }
        var profile = new DataProfile(sites.stream().collect(Collectors.toMap(Site::name, Site::profile)));
        long values = sites.stream()
                .flatMap(site -> site.labelValues().stream())
                .distinct()
                .count();
        for (Warning warning : warnings) {
            if (warning.code() == WarningCode.BLURRED_LABELS && values > LabelMap.MAX_CLASSES) {
                throw new DatasetException(ErrorCode.LABELS_UNUSABLE, warning.text());
            }
        }
        profile.requireWithinLimits("under " + folder.root());

        warnings.addAll(duplicates.warnings());
        return new DatasetSummary(sites, profile.classes(), profile, warnings, duplicates.notes());
    }

    private static Site survey(SiteFolder site, CaseReader cases, DuplicateImages duplicates) {
        LabelReader reading = site.labelReader();
        SiteSurvey survey = new SiteSurvey(site, reading, duplicates);
        Parallel.forEach(
                "cases of " + site.name(),
                site.cases(),
                file -> SizeLimits.withinHeap(file.image(), () -> cases.read(site, file, reading)),
                survey::add);
        return survey.site();
    }

    /** The number of training images: pictures, or slices of volumes. */
    public int trainImages() {
        return sites.stream().mapToInt(Site::trainImages).sum();
    }

    public int cases(Split split) {
        return sites.stream().mapToInt(site -> site.cases(split)).sum();
    }

    /** Measures one case. Thread-safe. */
    public interface CaseReader {
        CaseFacts read(SiteFolder site, CaseFiles file, LabelReader labels);
    }

    /**
     * Statistics of one site.
     *
     * @param files its cases
     * @param sizes image counts by size, formatted as width x height
     * @param trainImages number of training pictures or slices
     * @param bits 16 if any image has 16 bits per sample, else 8
     * @param darkest the smallest pixel value in any image
     * @param brightest the largest pixel value in any image
     * @param colours the colour {@code #rrggbb} of each label value; empty unless the masks have unnamed RGB colours
     * @param foreground the mean fraction of foreground pixels, in [0, 1]
     * @param contentHash a hash of each case's channels, spacing, label, patient and split
     * @param storedValues the values in the label files, before any mapping
     * @param notes how the files are decoded, and which are skipped
     */
    public record Site(
            SiteFolder files,
            TreeMap<String, Integer> sizes,
            int trainImages,
            SiteProfile profile,
            int bits,
            int darkest,
            int brightest,
            Map<Integer, String> colours,
            double foreground,
            AnnotationSurvey annotation,
            int contentHash,
            Set<Integer> storedValues,
            List<String> notes,
            List<Warning> warnings) {

        /** The values that occur in the labels, ascending. */
        public List<Integer> labelValues() {
            return profile.labels();
        }

        public String name() {
            return files.name();
        }

        public int cases(Split split) {
            return files.cases(split).size();
        }
    }
}
