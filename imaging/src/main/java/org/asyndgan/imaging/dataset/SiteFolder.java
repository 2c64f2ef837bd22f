package org.asyndgan.imaging.dataset;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.asyndgan.base.ErrorCode;

/**
 * One site's folder: {@code images/NAME.ext} and {@code labels/NAME.ext}, or the {@link NnUnet} layout.
 *
 * <p>A {@code manifest.csv} in the folder or its parent selects the images and defines the split. Otherwise nnU-Net's
 * test folders or {@link HeldOut} define it.
 *
 * @param name the site name, taken from the folder
 * @param cases the cases, sorted by base name
 * @param classes label values by class name, from {@code dataset.json} if there is one
 */
public record SiteFolder(
        String name,
        List<CaseFiles> cases,
        LabelMapping labelMapping,
        Map<String, Integer> classes,
        SkippedFiles skipped) {

    private static final Set<String> EXTENSIONS = Set.of("png", "tif", "tiff", "jpg", "jpeg");

    /** The index held out for tuning in each group of five. It is 2 so that a site with three patients has one. */
    private static final int TUNING_INDEX = 2;

    public SiteFolder {
        cases = List.copyOf(cases);
        classes = Map.copyOf(classes);
    }

    /**
     * Finds the cases of a site without opening any image.
     *
     * @throws DatasetException ADG-201 to 204 or 211 to 213 if the folders, files or manifest are invalid
     */
    public static SiteFolder open(Path folder) {
        return open(folder, HeldOut.FIFTH);
    }

    static SiteFolder open(Path folder, HeldOut heldOut) {
        DatasetFolder.requireFolder(folder);
        Path called = folder.toAbsolutePath().normalize().getFileName();
        if (called == null) {
            throw new DatasetException(
                    ErrorCode.DATA_FOLDER_MISSING,
                    "Folder " + folder
                            + " is the file system root, not a site folder. Specify the folder that contains the"
                            + " site's images and labels.");
        }
        String name = called.toString();
        Optional<Manifest> own = Manifest.in(folder);
        Optional<Manifest> shared = above(folder, name, own.isPresent());
        shared.ifPresent(manifest -> manifest.requireOnly(folder));
        return new SiteScanner(folder).scan(name, own.or(() -> shared), heldOut);
    }

    /** Returns the parent folder's manifest if it lists the site. */
    private static Optional<Manifest> above(Path folder, String name, boolean hasOwn) {
        Path above = folder.toAbsolutePath().normalize().getParent();
        if (above == null) {
            return Optional.empty();
        }
        try {
            return Manifest.in(above).filter(manifest -> manifest.bySite().containsKey(name));
        } catch (DatasetException e) {
            // The parent's manifest.csv may be an unrelated file.
            if (hasOwn) {
                return Optional.empty();
            }
            throw e;
        }
    }

    public SiteFolder with(LabelMapping mapping) {
        return new SiteFolder(name, cases, mapping.of(name), classes, skipped);
    }

    public SiteFolder named(String other) {
        return new SiteFolder(other, cases, labelMapping, classes, skipped);
    }

    /** Returns the patient's index in order of first appearance, or the case's position if it has no patient. */
    static int groupIndex(String patient, int position, Map<String, Integer> patients) {
        return patient.isBlank() ? position : patients.computeIfAbsent(patient, unknown -> patients.size());
    }

    /** Whether the path is a visible regular file with an image extension. */
    public static boolean isImage(Path file) {
        String name = file.getFileName().toString();
        int dot = name.lastIndexOf('.');
        return dot > 0
                && !name.startsWith(".")
                && EXTENSIONS.contains(name.substring(dot + 1).toLowerCase(Locale.ROOT))
                && Files.isRegularFile(file);
    }

    /**
     * Returns a split for hyperparameter tuning that excludes the real test cases.
     *
     * <p>Every fifth training patient becomes the test set, or every fifth training case if no patients are named.
     */
    public SiteFolder forTuning() {
        List<CaseFiles> left = new ArrayList<>();
        Map<String, Integer> patients = new HashMap<>();
        int position = 0;
        for (CaseFiles files : cases) {
            if (files.split() == Split.TRAIN) {
                int group = groupIndex(files.patient().orElse(""), position++, patients);
                left.add(group % HeldOut.EVERY == TUNING_INDEX ? files.with(Split.TEST) : files);
            } else if (files.split() == Split.VALIDATION) {
                left.add(files);
            }
        }
        return new SiteFolder(name, left, labelMapping, classes, skipped);
    }

    /** Class names by mapped label value; empty if there are none. */
    public Map<Integer, String> classNames() {
        Map<Integer, String> names = new TreeMap<>();
        new TreeMap<>(classes)
                .forEach((label, value) -> names.merge(labelMapping.becomes(value), label, (a, b) -> a + " or " + b));
        return names;
    }

    public List<CaseFiles> cases(Split split) {
        return cases.stream().filter(files -> files.split() == split).toList();
    }

    /** The named patients of a split, as a new mutable set. */
    public Set<String> patients(Split split) {
        Set<String> patients = new TreeSet<>();
        for (CaseFiles files : cases(split)) {
            files.patient().ifPresent(patients::add);
        }
        return patients;
    }

    /** The patient of each case of a split, in order; empty unless every case has one. */
    public List<String> patientOfEach(Split split) {
        List<CaseFiles> cases = cases(split);
        List<String> named =
                cases.stream().flatMap(files -> files.patient().stream()).toList();
        return named.size() == cases.size() ? named : List.of();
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
                            + "\" in the manifest's split column. Without that column, every fifth case is a test case.");
        }
    }
}
