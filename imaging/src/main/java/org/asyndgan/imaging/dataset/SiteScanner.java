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

/** Pairs the images and labels of a site's folder by NFC-normalised base name, and counts the rest. Single-use. */
final class SiteScanner {

    private final Path folder;
    private final SkippedFiles.Count aside = new SkippedFiles.Count();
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
                            + " holds no PNG, TIFF or JPEG file"
                            + but(aside.total(List.of()))
                            + ". A site needs images, each with its label; ./asyndgan import creates them from NIfTI and DICOM"
                            + " files.");
        }
        if (manifest.isPresent()) {
            List<CaseFiles> pairs = listed(called, manifest.get(), heldOut);
            countUnlisted(pairs);
            return new SiteFolder(
                    name,
                    pairs,
                    LabelMapping.NONE,
                    classes,
                    aside.total(manifest.get().unusedColumns()));
        }
        for (Map.Entry<String, Path> label : labels.entrySet()) {
            if (!images.containsKey(label.getKey())) {
                throw new DatasetException(
                        ErrorCode.UNPAIRED_FILE,
                        "Label " + label.getValue() + " has no image: there is no " + label.getKey()
                                + " with an extension of PNG, TIFF or JPEG in "
                                + folder.resolve(
                                        "images" + NnUnet.endings(folder).get(0))
                                + ". Add the image, or remove the label.");
            }
        }
        List<CaseFiles> pairs = new ArrayList<>();
        images.forEach((base, image) -> {
            Split split = NnUnet.split(folder, image).orElse(heldOut.of(pairs.size()));
            pairs.add(new CaseFiles(base, image, label(image), split, Map.of()));
        });
        return new SiteFolder(name, pairs, LabelMapping.NONE, classes, aside.total(List.of()));
    }

    private static String but(SkippedFiles aside) {
        return aside.words().isEmpty() ? "" : " (but " + aside.words() + ")";
    }

    private void countBeside() {
        Set<String> expected = new HashSet<>(Set.of(Manifest.FILE_NAME, "intake.txt", DatasetJson.FILE_NAME));
        for (String ending : NnUnet.endings(folder)) {
            expected.addAll(List.of("images" + ending, "labels" + ending));
        }
        listing(folder).stream()
                .filter(entry -> !expected.contains(entry.getFileName().toString()))
                .forEach(aside::addBeside);
    }

    private void countUnlisted(List<CaseFiles> pairs) {
        Set<Path> used = new HashSet<>();
        for (CaseFiles pair : pairs) {
            used.add(pair.image());
            used.add(pair.label());
        }
        Stream.concat(images.values().stream(), labels.values().stream())
                .filter(file -> !used.contains(file))
                .forEach(file -> aside.add(SkippedFiles.Reason.NOT_LISTED));
    }

    private List<CaseFiles> listed(String site, Manifest manifest, HeldOut heldOut) {
        Map<String, List<Manifest.Row>> sites = manifest.bySite();
        List<Manifest.Row> rows = sites.getOrDefault(manifest.has("site") ? site : "", List.of());
        if (rows.isEmpty()) {
            throw new DatasetException(
                    ErrorCode.NO_IMAGES,
                    "Manifest " + manifest.path() + " names no image of site " + site
                            + ". Add its images, or remove the manifest to use all files.");
        }
        Map<String, Manifest.Row> ordered = new TreeMap<>();
        for (Manifest.Row row : rows) {
            Manifest.Row twin = ordered.put(base(row.file()), row);
            if (twin != null) {
                throw new DatasetException(
                        ErrorCode.DUPLICATE_CASE,
                        "Lines " + twin.line() + " and " + row.line() + " of manifest " + manifest.path()
                                + " both name image " + base(row.file()) + " of site " + site + ". Keep one of them.");
            }
        }
        List<CaseFiles> pairs = new ArrayList<>();
        Map<String, Integer> patients = new HashMap<>();
        Map<Path, Manifest.Row> labelled = new HashMap<>();
        ordered.forEach((base, row) -> {
            Path image = listedImage(manifest, row);
            Path label = label(image);
            requireNoOther(labelled.put(label, row), row, manifest, label);
            Split split = manifest.split(row)
                    .or(() -> NnUnet.split(folder, image))
                    .orElseGet(() ->
                            heldOut.of(SiteFolder.turnOf(row.field("patient").orElse(""), pairs.size(), patients)));
            pairs.add(new CaseFiles(base, image, label, split, row.metadata()));
        });
        return pairs;
    }

    /** Images in different subfolders may share a name and would then share a label. */
    private static void requireNoOther(Manifest.Row twin, Manifest.Row row, Manifest manifest, Path label) {
        if (twin != null) {
            throw new DatasetException(
                    ErrorCode.DUPLICATE_CASE,
                    "Lines " + Math.min(twin.line(), row.line()) + " and " + Math.max(twin.line(), row.line())
                            + " of manifest " + manifest.path() + " name two images that would have one label, " + label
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
                            + ", which lies outside of the site's folder " + inside
                            + ". A site uses its own images alone: name a file in that folder.");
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
        String base = pairName(image);
        Path label = labels.get(base);
        if (label == null) {
            throw new DatasetException(
                    ErrorCode.UNPAIRED_FILE,
                    "Image " + image + " has no label: there is no " + base + " with an extension of PNG, TIFF or"
                            + " JPEG in "
                            + folder.resolve("labels" + NnUnet.endings(folder).get(0))
                            + ". Add the label, or remove the image.");
        }
        return label;
    }

    /** Image files by the name that pairs them, in the order of names. */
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
                    "Folder " + folder + " has no folder " + sub + ". A site's folder holds images/NAME.png and"
                            + " labels/NAME.png, paired by name; TIFF and JPEG also work.");
        }
        for (Path file : listing(inside)) {
            if (!SiteFolder.isImage(file)) {
                aside.addInside(file);
                continue;
            }
            Path twin = files.put(pairName(file), file);
            if (twin != null) {
                throw new DatasetException(
                        ErrorCode.DUPLICATE_CASE,
                        "Files " + twin + " and " + file.getFileName() + " have the same base name, by which images"
                                + " and labels are paired. Rename one of them.");
            }
        }
    }

    private static String pairName(Path file) {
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
