package org.asyndgan.imaging.layout;

import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.imaging.access.Listing;
import org.asyndgan.imaging.labels.ClassTable;
import org.asyndgan.imaging.labels.LabelMapping;
import org.asyndgan.imaging.labels.LabelReader;
import org.asyndgan.imaging.patients.CaseFiles;
import org.asyndgan.imaging.patients.HeldOut;
import org.asyndgan.imaging.patients.Split;
import org.asyndgan.imaging.problem.DatasetException;

/**
 * One site's folder: {@code images/NAME.ext} and {@code labels/NAME.ext}, the layout of {@link NnUnet} or {@link MonaiLabel}, a {@link DicomExport}, or a {@link FrozenSite}.
 *
 * <p>A {@code manifest.csv} in the folder or its parent selects the images and defines the split. Otherwise nnU-Net's
 * test folders or {@link HeldOut} define it.
 *
 * @param path the folder that holds the images and labels
 * @param name the site name, derived from that of the folder
 * @param cases the cases, sorted by base name
 * @param description the names of channels, classes and regions, from {@code dataset.json} or the label files
 */
public record SiteFolder(
        Path path,
        String name,
        List<CaseFiles> cases,
        LabelMapping labelMapping,
        DatasetJson description,
        SkippedFiles skipped) {

    /** A site without a name or any case. */
    public static final SiteFolder EMPTY = new SiteFolder(
            Path.of(""), "", List.of(), LabelMapping.NONE, DatasetJson.NONE, new SkippedFiles.Count().total(List.of()));

    public SiteFolder {
        cases = List.copyOf(cases);
        for (Map.Entry<String, Integer> label : description.classes().entrySet()) {
            if (label.getKey().equalsIgnoreCase(LabelMapping.IGNORE)) {
                labelMapping = labelMapping.ignoring(label.getValue());
            }
        }
    }

    /**
     * Finds the cases of a site. It reads pictures to find {@code NearDuplicates}, and a sample of the labels, but no scans.
     *
     * @throws DatasetException ADG-203, 204, 212 or 213 if the folders, files or manifest are invalid, or if
     *     one person may count as several patients
     */
    public static SiteFolder open(Path folder) {
        return open(folder, HeldOut.FIFTH);
    }

    /** Like {@link #open(Path)}; {@code heldOut} selects the test cases if the folder does not. */
    public static SiteFolder open(Path folder, HeldOut heldOut) {
        SiteFolder site = find(folder, heldOut);
        return isOfRun(folder) ? site : OverlapOrder.applyTo(List.of(site)).getFirst();
    }

    /** Whether a run has listed the folder's cases, and so has settled their {@link OverlapOrder} too. */
    static boolean isOfRun(Path folder) {
        return FrozenSite.isOne(folder)
                || ManifestFiles.ofSite(folder).filter(Manifest::isOfRun).isPresent();
    }

    /** Opens a site, but does not measure its structures. */
    static SiteFolder find(Path folder, HeldOut heldOut) {
        DatasetFolder.requireFolder(folder);
        if (FrozenSite.isOne(folder)) {
            return new FrozenSite(folder).open();
        }
        Path called = folder.toAbsolutePath().normalize().getFileName();
        if (called == null) {
            throw new DatasetException(
                    ErrorCode.NO_IMAGES,
                    "Folder " + folder
                            + " is the file system root, not a site folder. Specify the folder that contains the"
                            + " site's images and labels.");
        }
        DatasetFolder.requireExpectedCase(folder);
        return FoundCases.in(folder, Listing.name(called), ManifestFiles.ofSite(folder))
                .toSite(NnUnet.site(folder, Listing.name(called)), heldOut);
    }

    SiteFolder with(DatasetJson other) {
        return new SiteFolder(path, name, cases, labelMapping, other, skipped);
    }

    public SiteFolder with(LabelMapping mapping) {
        return new SiteFolder(path, name, cases, mapping.of(name), description, skipped);
    }

    /** Returns the site with its {@link Structures} numbered as in a run. Call it after {@link #with(LabelMapping)}. */
    public SiteFolder numberedAs(ClassTable run) {
        return Structures.numberedAs(this, run);
    }

    /** The mapped label values, except 0, for which a case has a file or a segment; empty for an ordinary label map. */
    public Optional<Set<Integer>> structuresOf(CaseFiles files) {
        Map<String, Integer> values = Structures.values(files, description);
        if (values.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(values.values().stream()
                .filter(value -> value != 0)
                .map(labelMapping::becomes)
                .filter(value -> value != 0)
                .collect(Collectors.toSet()));
    }

    public SiteFolder withCases(List<CaseFiles> others) {
        return new SiteFolder(path, name, others, labelMapping, description, skipped);
    }

    public SiteFolder named(String other) {
        return new SiteFolder(path, other, cases, labelMapping, description, skipped);
    }

    /** Returns the site with only the cases of these splits. */
    public SiteFolder only(Set<Split> splits) {
        List<CaseFiles> left =
                cases.stream().filter(files -> splits.contains(files.split())).toList();
        return withCases(left);
    }

    /** Class names by mapped label value, with several names of one value in their declared order; empty if there are none. */
    public Map<Integer, String> classNames() {
        Map<Integer, String> names = new TreeMap<>();
        Map<String, Integer> classes = description.classes();
        classes.entrySet()
                .removeIf(label ->
                        labelMapping.ignores(label.getValue()) || label.getKey().equalsIgnoreCase(LabelMapping.IGNORE));
        // A structure is listed with 0 to skip it, so that name is a file's, which may name a patient.
        if (classes.values().removeIf(value -> value == 0)) {
            classes.put("background", 0);
        }
        classes.forEach((label, value) -> names.merge(labelMapping.becomes(value), label, (a, b) -> a + " or " + b));
        if (!names.isEmpty()) {
            names.putIfAbsent(0, "background");
        }
        return names;
    }

    /** Returns an error message, without a full stop, if the site's class names contradict a run's. */
    public Optional<String> conflictWith(ClassTable run) {
        return run.conflictWith(name, classNames(), labelMapping);
    }

    /** Finds the rule by which the site's labels are read, which {@linkplain LabelReader#of reads their files}. */
    public LabelReader labelReader() {
        return LabelReader.of(cases.stream().map(CaseFiles::label).toList(), labelMapping);
    }

    /** The mapped label values of each region, by name. */
    public Map<String, List<Integer>> regions() {
        Map<String, List<Integer>> regions = description.regions();
        regions.replaceAll((region, values) ->
                values.stream().map(labelMapping::becomes).distinct().sorted().toList());
        return regions;
    }

    public List<CaseFiles> cases(Split split) {
        return cases.stream().filter(files -> files.split() == split).toList();
    }

    /** Whether the number of patients rests on file names and similarity, and so may be too high. */
    public boolean arePatientsAssumed() {
        return cases.stream().anyMatch(CaseFiles::isPatientAssumed);
    }

    /** The named patients of a split, as a new mutable set. */
    public Set<String> patients(Split split) {
        Set<String> patients = new TreeSet<>();
        for (CaseFiles files : cases(split)) {
            files.patient().ifPresent(patients::add);
        }
        return patients;
    }

    /**
     * Requires a minimum number of cases in a split.
     *
     * @throws DatasetException ADG-208 if the split has fewer cases
     */
    public void require(Split split, int min) {
        int found = cases(split).size();
        if (found < min) {
            String purpose = split.name().toLowerCase(Locale.ROOT);
            throw new DatasetException(
                    ErrorCode.TOO_FEW_CASES,
                    "Site " + name + " has " + found + " " + purpose + " cases, but " + min
                            + " or more are needed. Add"
                            + " images with labels, or mark more of them \"" + purpose
                            + "\" in the manifest's split column. Without that column, a fifth of the patients is held out.");
        }
    }
}
