package org.asyndgan.imaging.dataset;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.base.FileErrors;

/** Matches a site's images and labels by NFC-normalised base name, and counts skipped files. Use only once. */
final class SiteScanner {

    private final Path folder;
    private final SkippedFiles.Count skipped = new SkippedFiles.Count();
    private final Map<String, Path> images;
    private final Map<String, Path> labels;

    SiteScanner(Path folder) {
        this.folder = folder;
        this.images = files("images");
        this.labels = files("labels");
        countBeside();
    }

    SiteFolder scan(String called, Optional<Manifest> manifest, HeldOut heldOut) {
        String name = NnUnet.site(folder, called);
        Map<String, Integer> classes =
                DatasetJson.foundIn(folder).map(DatasetJson::labels).orElse(Map.of());
        if (images.isEmpty()) {
            throw new DatasetException(
                    ErrorCode.NO_IMAGES,
                    "Folder " + folder.resolve("images" + NnUnet.endings(folder).get(0))
                            + " contains no PNG, TIFF or JPEG file"
                            + but(skipped.total(List.of()))
                            + ". A site needs images, each with its label; ./asyndgan import creates them from NIfTI"
                            + " and DICOM files.");
        }
        if (manifest.isPresent()) {
            List<CaseFiles> cases = listed(called, manifest.get(), heldOut);
            countUnlisted(cases);
            return new SiteFolder(
                    name,
                    cases,
                    LabelMapping.NONE,
                    classes,
                    skipped.total(manifest.get().unusedColumns()));
        }
        for (Map.Entry<String, Path> label : labels.entrySet()) {
            if (!images.containsKey(label.getKey())) {
                throw new DatasetException(
                        ErrorCode.UNPAIRED_FILE,
                        "Label " + label.getValue() + " has no image: there is no " + label.getKey()
                                + " with a PNG, TIFF or JPEG extension in "
                                + folder.resolve(
                                        "images" + NnUnet.endings(folder).get(0))
                                + ". Add the image, or remove the label.");
            }
        }
        List<CaseFiles> cases = new ArrayList<>();
        images.forEach((base, image) -> {
            Split split = NnUnet.split(folder, image).orElse(heldOut.of(cases.size()));
            cases.add(new CaseFiles(base, image, label(image), split, Map.of()));
        });
        return new SiteFolder(name, cases, LabelMapping.NONE, classes, skipped.total(List.of()));
    }

    private static String but(SkippedFiles skipped) {
        return skipped.description().isEmpty() ? "" : " (but " + skipped.description() + ")";
    }

    private void countBeside() {
        Set<String> expected = new HashSet<>(Set.of(Manifest.FILE_NAME, "intake.txt", DatasetJson.FILE_NAME));
        for (String ending : NnUnet.endings(folder)) {
            expected.addAll(List.of("images" + ending, "labels" + ending));
        }
        listing(folder).stream()
                .filter(entry -> !expected.contains(entry.getFileName().toString()))
                .forEach(skipped::addBeside);
    }

    private void countUnlisted(List<CaseFiles> cases) {
        Set<Path> used = new HashSet<>();
        for (CaseFiles files : cases) {
            used.add(files.image());
            used.add(files.label());
        }
        Stream.concat(images.values().stream(), labels.values().stream())
                .filter(file -> !used.contains(file))
                .forEach(file -> skipped.add(SkippedFiles.Reason.NOT_LISTED));
    }

    private List<CaseFiles> listed(String site, Manifest manifest, HeldOut heldOut) {
        Map<String, List<Manifest.Row>> sites = manifest.bySite();
        List<Manifest.Row> rows = sites.getOrDefault(manifest.has("site") ? site : "", List.of());
        if (rows.isEmpty()) {
            throw new DatasetException(
                    ErrorCode.NO_IMAGES,
                    "Manifest " + manifest.path() + " lists no images for site " + site
                            + ". Add its images, or remove the manifest to use all files.");
        }
        Map<String, Manifest.Row> ordered = new TreeMap<>();
        for (Manifest.Row row : rows) {
            Manifest.Row duplicate = ordered.put(base(row.file()), row);
            if (duplicate != null) {
                throw new DatasetException(
                        ErrorCode.DUPLICATE_CASE,
                        "Lines " + duplicate.line() + " and " + row.line() + " of manifest " + manifest.path()
                                + " both name image " + base(row.file()) + " of site " + site + ". Keep one of them.");
            }
        }
        List<CaseFiles> cases = new ArrayList<>();
        Map<String, Integer> patients = new HashMap<>();
        Map<Path, Manifest.Row> labelled = new HashMap<>();
        ordered.forEach((base, row) -> {
            Path image = listedImage(manifest, row);
            Path label = label(image);
            requireNoOther(labelled.put(label, row), row, manifest, label);
            Split split = manifest.split(row)
                    .or(() -> NnUnet.split(folder, image))
                    .orElseGet(() -> heldOut.of(
                            SiteFolder.groupIndex(row.field("patient").orElse(""), cases.size(), patients)));
            cases.add(new CaseFiles(base, image, label, split, row.metadata()));
        });
        return cases;
    }

    /** Rejects two images with the same name in different subfolders, because they would share a label. */
    private static void requireNoOther(Manifest.Row duplicate, Manifest.Row row, Manifest manifest, Path label) {
        if (duplicate != null) {
            throw new DatasetException(
                    ErrorCode.DUPLICATE_CASE,
                    "Lines " + Math.min(duplicate.line(), row.line()) + " and " + Math.max(duplicate.line(), row.line())
                            + " of manifest " + manifest.path() + " list two images that would share the label " + label
                            + ". Give each image a unique name and its own label.");
        }
    }

    private Path listedImage(Manifest manifest, Manifest.Row row) {
        Path inside = folder.resolve("images" + NnUnet.endings(folder).get(0));
        Path image = inside.resolve(row.file());
        if (!image.normalize().startsWith(inside.normalize())) {
            throw new DatasetException(
                    ErrorCode.MANIFEST_FILE_MISSING,
                    "Line " + row.line() + " of manifest " + manifest.path() + " names " + row.file()
                            + ", which is outside the site folder " + inside
                            + ". A site can only use images inside that folder.");
        }
        Path sameName = images.get(NnUnet.caseOf(image, base(row.file())));
        if (sameName != null
                && Manifest.composed(sameName.getFileName().toString()).equals(row.file())) {
            return sameName;
        }
        if (!Files.isRegularFile(image)) {
            throw new DatasetException(
                    ErrorCode.MANIFEST_FILE_MISSING,
                    "Line " + row.line() + " of manifest " + manifest.path() + " names " + image
                            + ", which is not a file. Add the image, or remove the line.");
        }
        return image;
    }

    private Path label(Path image) {
        String base = caseId(image);
        Path label = labels.get(base);
        if (label == null) {
            throw new DatasetException(
                    ErrorCode.UNPAIRED_FILE,
                    "Image " + image + " has no label: there is no " + base + " with a PNG, TIFF or JPEG extension in "
                            + folder.resolve("labels" + NnUnet.endings(folder).get(0))
                            + ". Add the label, or remove the image.");
        }
        return label;
    }

    /** Image files by case id, sorted. */
    private Map<String, Path> files(String kind) {
        Map<String, Path> files = new TreeMap<>();
        for (String ending : NnUnet.endings(folder)) {
            addFiles(kind + ending, files);
        }
        return files;
    }

    private void addFiles(String sub, Map<String, Path> files) {
        Path inside = folder.resolve(sub);
        if (!Files.isDirectory(inside)) {
            throw new DatasetException(
                    ErrorCode.NO_SITES,
                    "Folder " + folder + " has no folder " + sub + ". A site folder contains images/NAME.png and"
                            + " labels/NAME.png, paired by name; TIFF and JPEG also work.");
        }
        for (Path file : listing(inside)) {
            if (!SiteFolder.isImage(file)) {
                skipped.addInside(file);
                continue;
            }
            Path duplicate = files.put(caseId(file), file);
            if (duplicate != null) {
                throw new DatasetException(
                        ErrorCode.DUPLICATE_CASE,
                        "Files " + duplicate + " and " + file.getFileName() + " have the same base name, by which"
                                + " images and labels are paired. Rename one of them.");
            }
        }
    }

    private static String caseId(Path file) {
        return NnUnet.caseOf(file, base(Manifest.composed(file.getFileName().toString())));
    }

    /**
     * The entries of a folder, sorted by name.
     *
     * @throws DatasetException ADG-201 if it cannot be listed
     */
    static List<Path> listing(Path folder) {
        try (Stream<Path> entries = Files.list(folder)) {
            return entries.sorted().toList();
        } catch (IOException | UncheckedIOException e) {
            throw new DatasetException(
                    ErrorCode.DATA_FOLDER_MISSING,
                    "Folder " + folder + " cannot be listed (" + FileErrors.reason(e)
                            + "). Give this user read permission.",
                    e);
        }
    }

    private static String base(String file) {
        int dot = file.lastIndexOf('.');
        return dot > 0 ? file.substring(0, dot) : file;
    }
}
