package org.asyndgan.imaging.layout;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.imaging.access.Listing;
import org.asyndgan.imaging.annotation.DicomLabels;
import org.asyndgan.imaging.labels.ColourTable;
import org.asyndgan.imaging.labels.PictureFolder;
import org.asyndgan.imaging.patients.CaseFiles;
import org.asyndgan.imaging.patients.Split;
import org.asyndgan.imaging.problem.DatasetException;
import org.asyndgan.imaging.scan.ScanFiles;
import org.asyndgan.imaging.volume.FileFormats;
import org.asyndgan.imaging.volume.VolumeFiles;

/** Matches a site's images and labels by {@linkplain LabelPairing base name}, and counts skipped files. Use only once. */
final class SiteScanner {

    private final Path folder;
    private final Optional<MonaiLabel> monai;
    private final SkippedFiles.Count skipped;
    private final List<Path> unsupported = new ArrayList<>();

    /** The case's name for each DICOM series that lies in a subfolder of its case. */
    private final Map<Path, String> nested = new HashMap<>();

    private final Map<String, Path> labels;
    private final Map<String, ScanFiles> images;
    private final DatasetJson declared;

    SiteScanner(Path folder, DatasetJson declared, SkippedFiles.Count skipped) {
        this.folder = folder;
        this.skipped = skipped;
        this.monai = MonaiLabel.in(folder);
        this.declared = declared;
        List<Path> imageFiles = entries("images");
        Map<String, Path> byName = new TreeMap<>();
        var references = new ReferencedImages(imageFiles);
        for (Path label : withPictureFolders(entries("labels"), imageFiles)) {
            String name = references
                    .of(label)
                    .map(image -> caseName(image, imageFiles))
                    .or(() -> ScanFiles.baseName(label))
                    .orElse(Listing.name(label));
            Path duplicate = byName.put(name, label);
            if (duplicate != null) {
                throw ScanFiles.duplicate(duplicate, label);
            }
        }
        boolean isNnUnet = NnUnet.isOne(folder);
        LabelPairing pairing = new LabelPairing(byName);
        this.images = ScanFiles.group(
                imageFiles,
                this::baseName,
                name -> IntStream.range(0, 10).noneMatch(c -> pairing.hasLabel(name + "_000" + c))
                        && (isNnUnet || pairing.hasLabel(name)),
                declared.channelNames());
        this.labels = pairing.byImage(images.keySet());
        unsupported.stream().filter(entry -> !FileFormats.isPartOfVolume(entry)).forEach(skipped::addInside);
        countBeside();
    }

    /** Adds the folders with one picture per structure. Beside other labels, such a folder needs the very name of an image. */
    private List<Path> withPictureFolders(List<Path> labelFiles, List<Path> imageFiles) {
        Set<String> unlabelled = imageFiles.stream().map(this::baseName).collect(Collectors.toSet());
        labelFiles.forEach(label -> unlabelled.remove(ScanFiles.baseName(label).orElse(Listing.name(label))));
        List<Path> folders = unsupported.stream()
                .filter(entry -> isIn("labels", entry) && PictureFolder.isOne(entry))
                .filter(entry -> labelFiles.isEmpty() || unlabelled.contains(Listing.name(entry)))
                .map(Listing::requireDecodable)
                .toList();
        unsupported.removeAll(Set.copyOf(folders));
        folders.stream()
                .flatMap(label -> Listing.all(label).stream())
                .filter(file -> !FileFormats.isPicture(file) && !FileFormats.isPartOfVolume(file))
                .forEach(skipped::addInside);
        return Stream.concat(labelFiles.stream(), folders.stream()).toList();
    }

    /** Of several numbered images with one stem, each is a channel. */
    private String caseName(Path image, List<Path> all) {
        String name = baseName(image);
        String stem = name.replaceFirst("_000\\d$", "");
        boolean isChannel = !stem.equals(name)
                && (NnUnet.isOne(folder)
                        || all.stream()
                                        .map(Listing::name)
                                        .filter(other -> other.startsWith(stem + "_000"))
                                        .count()
                                > 1);
        return isChannel ? stem : name;
    }

    private String baseName(Path image) {
        return nested.containsKey(image)
                ? nested.get(image)
                : ScanFiles.baseName(image).orElseThrow();
    }

    /** Returns all cases, or those that a manifest lists. */
    List<CaseFiles> cases(Optional<Manifest> manifest) {
        if (images.isEmpty()) {
            throw new DatasetException(
                    ErrorCode.NO_IMAGES,
                    "Folder " + sub("images") + " contains no image"
                            + unsupported(path -> path.startsWith(sub("images")) && !Listing.isHidden(path))
                                    .map(SiteScanner::howToConvert)
                                    .orElse(". The supported formats are " + FileFormats.names() + "."));
        }
        return manifest.map(this::listed).orElseGet(this::paired);
    }

    /** Returns all cases. Their split is null unless their folder implies one. */
    private List<CaseFiles> paired() {
        labels.forEach((name, label) -> {
            if (!images.containsKey(name)) {
                throw unpaired("Label " + label, "image", name);
            }
        });
        List<CaseFiles> cases = new ArrayList<>();
        for (ScanFiles scan : images.values()) {
            if (monai.isPresent() && !labels.isEmpty() && !labels.containsKey(scan.name())) {
                skipped.addUnlabelled(scan.first());
            } else {
                cases.add(caseOf(scan, Optional.empty(), Map.of()));
            }
        }
        return cases;
    }

    private CaseFiles caseOf(ScanFiles scan, Optional<Split> split, Map<String, String> metadata) {
        String name = scan.name().substring(scan.name().lastIndexOf('/') + 1);
        if (!labels.containsKey(name)) {
            throw unpaired("Image " + scan.first(), "label", name);
        }
        Path label = labels.get(name);
        if (scan.isVolume()
                && PictureFolder.isOne(label)
                && !VolumeFiles.isSegmentFolder(label)
                && ScanFiles.baseName(label).isEmpty()) {
            throw new DatasetException(
                    ErrorCode.UNPAIRED_FILE, "Volume " + scan.first() + " has no label" + howToConvert(label));
        }
        Split known = split.or(() -> NnUnet.split(folder, scan.first())).orElse(null);
        var files = new CaseFiles(scan, label, known, metadata, name);
        return files.inGroup(files.namedPatient());
    }

    private DatasetException unpaired(String subject, String lacking, String name) {
        if (labels.isEmpty()) {
            OtherLayouts.requireNoCoco(folder);
        }
        OtherLayouts.requireNoClassFolders(sub("labels"), images.keySet());
        Optional<Path> other = unsupported(path -> isIn(lacking + "s", path)
                && new LabelPairing(Map.of(Listing.name(path).replaceFirst("\\.\\D.*", ""), path)).hasLabel(name));
        return new DatasetException(
                ErrorCode.UNPAIRED_FILE,
                subject + " has no " + lacking + " named " + name + " in " + sub(lacking + "s")
                        + other.map(SiteScanner::howToConvert)
                                .orElse(
                                        ". Rename the files of a case alike (the label CASE, and the image CASE or its channels"
                                                + " CASE_0000, CASE_0001 and so on), or add the missing one. A manifest.csv can leave files out."));
    }

    private Optional<Path> unsupported(Predicate<Path> matches) {
        return unsupported.stream().filter(matches).findFirst();
    }

    /** Completes a message about a missing file, in whose place there is an unsupported entry. */
    private static String howToConvert(Path entry) {
        String only = " in a supported format, only " + entry.getFileName();
        if (Files.isDirectory(entry) && Listing.all(entry).stream().anyMatch(FileFormats::isPicture)) {
            return only + ", a folder of pictures. Stack slices into one volume, " + entry.getFileName()
                    + ".nii.gz, as docs/troubleshooting.md shows under ADG-204, and check it with inspect --sheet."
                    + " Otherwise use one picture per case, without subfolders.";
        }
        List<Path> series = nestedSeries(entry);
        if (!series.isEmpty()) {
            return only + ", a folder with the DICOM series "
                    + Listing.some(series.stream()
                            .map(one -> entry.relativize(one).toString())
                            .toList()) + ". Keep only the labelled one, or move several channels up as "
                    + entry.getFileName() + "_0000 and so on.";
        }
        return only + ". Convert it to " + FileFormats.names() + ".";
    }

    /** The series in the subfolders of a folder that has no scan of its own. */
    private static List<Path> nestedSeries(Path entry) {
        List<Path> series =
                Files.isDirectory(entry) && !Listing.isHidden(entry) ? VolumeFiles.seriesBelow(entry) : List.of();
        return series.contains(entry) ? List.of() : series;
    }

    private Path sub(String kind) {
        return folders(kind).getFirst();
    }

    private boolean isIn(String kind, Path entry) {
        return folders(kind).contains(entry.getParent());
    }

    /** The folders that hold the {@code images} or the {@code labels}. */
    private List<Path> folders(String kind) {
        return monai.map(found -> List.of(kind.equals("images") ? found.images() : found.labels()))
                .orElseGet(() -> NnUnet.endings(folder).stream()
                        .map(ending -> folder.resolve(kind + ending))
                        .toList());
    }

    private void countBeside() {
        if (!sub("images").equals(folder)) {
            Listing.all(folder).stream().filter(entry -> !isExpected(entry)).forEach(skipped::addBeside);
        }
    }

    /** Whether the entry is named like a part of a site's folder. */
    private boolean isExpected(Path entry) {
        return Stream.concat(
                        Stream.of(Manifest.FILE_NAME, ColourTable.FILE_NAME, DatasetJson.FILE_NAME),
                        NnUnet.endings(folder).stream()
                                .flatMap(ending -> Stream.of("images" + ending, "labels" + ending)))
                .anyMatch(Listing.name(entry)::equalsIgnoreCase);
    }

    /** Returns the cases that a manifest lists. A row names a case or the file of any of its channels. */
    private List<CaseFiles> listed(Manifest manifest) {
        List<Manifest.Row> rows = manifest.rows();
        Map<String, ScanFiles> byFile = new HashMap<>(images);
        images.values().forEach(scan -> scan.files().values().forEach(file -> byFile.put(Listing.name(file), scan)));
        List<CaseFiles> cases = new ArrayList<>();
        Map<Path, Manifest.Row> labelled = new HashMap<>();
        for (Manifest.Row row : rows) {
            ScanFiles scan = byFile.containsKey(row.file()) ? byFile.get(row.file()) : inSubfolder(manifest, row);
            CaseFiles files = caseOf(scan, manifest.split(row), row.metadata());
            Manifest.Row duplicate = labelled.put(files.label(), row);
            if (duplicate != null) {
                throw new DatasetException(
                        ErrorCode.DUPLICATE_CASE,
                        "Lines " + duplicate.line() + " and " + row.line() + " of manifest " + manifest.path()
                                + " list images that would share the label " + files.label()
                                + ". List each case once, and give each a unique name and its own label.");
            }
            cases.add(files);
        }
        Set<Path> used = cases.stream().map(CaseFiles::image).collect(Collectors.toSet());
        Stream.concat(
                        images.values().stream()
                                .filter(scan -> !used.contains(scan.first()))
                                .map(ScanFiles::first),
                        labels.values().stream().filter(label -> !labelled.containsKey(label)))
                .forEach(skipped::addUnlisted);
        cases.sort(Comparator.comparing(CaseFiles::name));
        return cases;
    }

    private ScanFiles inSubfolder(Manifest manifest, Manifest.Row row) {
        Path inside = sub("images");
        Path image = inside.resolve(row.file());
        boolean isInside = image.normalize().startsWith(inside.normalize());
        Optional<String> base = isInside ? ScanFiles.baseName(image) : Optional.empty();
        if (base.isEmpty()) {
            throw new DatasetException(
                    ErrorCode.MANIFEST_INVALID,
                    "Line " + row.line() + " of manifest " + manifest.path() + " names " + row.file() + ", which is "
                            + (isInside ? "not an image in " : "outside the site folder ") + inside
                            + ". Put the image into that folder, or remove the line.");
        }
        String name = row.file().substring(0, row.file().lastIndexOf('/') + 1) + base.get();
        return new ScanFiles(name, new TreeMap<>(Map.of(0, image)), declared.channelNames());
    }

    /** The supported entries of the {@code images} or {@code labels} folders. */
    private List<Path> entries(String kind) {
        List<Path> entries = new ArrayList<>();
        for (Path inside : folders(kind)) {
            if (!Files.isDirectory(inside)) {
                if (kind.equals("labels")) {
                    OtherLayouts.requireNoCoco(folder);
                }
                throw new DatasetException(
                        ErrorCode.NO_IMAGES,
                        "Folder " + folder + " has no folder " + inside.getFileName()
                                + ". A site folder contains images/NAME"
                                + " and labels/NAME, paired by name, such as images/a.nii.gz and labels/a.nii.gz, or DICOM scans with their RTSTRUCT or SEG.");
            }
            for (Path entry : Listing.all(inside)) {
                if (monai.isPresent() && isExpected(entry)) {
                    continue;
                }
                List<Path> series = kind.equals("images") ? nestedSeries(entry) : List.of();
                if (series.size() == 1) {
                    nested.put(series.get(0), Listing.name(Listing.requireDecodable(entry)));
                    entries.add(series.get(0));
                } else if (series.isEmpty() && ScanFiles.baseName(entry).isPresent()) {
                    entries.add(Listing.requireDecodable(entry));
                } else if (kind.equals("labels") && VolumeFiles.isSegmentFolder(entry)) {
                    entries.add(Listing.requireDecodable(entry));
                    Listing.all(entry).stream()
                            .filter(file -> !Files.isRegularFile(file)
                                    || VolumeFiles.baseName(file).isEmpty())
                            .filter(file -> !FileFormats.isPartOfVolume(file))
                            .forEach(skipped::addInside);
                } else if (kind.equals("labels") && DicomLabels.isOne(entry)) {
                    entries.add(Listing.requireDecodable(entry));
                } else {
                    unsupported.add(entry);
                }
            }
        }
        return entries;
    }
}
