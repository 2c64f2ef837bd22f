package org.asyndgan.imaging.layout;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.asyndgan.base.ChannelLimit;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.imaging.access.Listing;
import org.asyndgan.imaging.dicom.DicomFile;
import org.asyndgan.imaging.scan.Scan;
import org.asyndgan.imaging.scan.ScanFiles;
import org.asyndgan.imaging.scan.ScanReading;
import org.asyndgan.imaging.volume.DicomPicture;
import org.asyndgan.imaging.volume.DicomScan;
import org.asyndgan.imaging.volume.FileFormats;
import org.asyndgan.imaging.volume.VolumeFiles;

/**
 * The cases without labels in one image file, one DICOM series, or a folder tree of them. It recognises and groups files by the
 * rules of {@link ScanFiles}, as a {@link SiteFolder} does, but a faulty file or folder fails only itself.
 */
public final class ScanTree {

    private final Path root;
    private final Path excluded;
    private final List<Path> images = new ArrayList<>();
    private final List<Case> cases = new ArrayList<>();
    private final List<String> skipped = new ArrayList<>();
    private final List<String> failures = new ArrayList<>();

    private ScanTree(Path root, Path excluded) {
        this.root = root.toAbsolutePath().normalize();
        this.excluded = excluded;
    }

    /**
     * Finds the cases, sorted by folder and name.
     *
     * @param excluded a folder that is not searched, and need not exist
     * @param expectsChannelFiles whether a case may have one file per channel, even if no {@code dataset.json} says so
     * @throws CodedException ADG-203 if the root cannot be listed
     */
    public static ScanTree of(Path root, Path excluded, boolean expectsChannelFiles) throws IOException {
        var tree = new ScanTree(root, excluded);
        (Files.isDirectory(tree.root) ? tree.entriesOf(tree.root, new HashSet<>()) : List.of(tree.root))
                .forEach(tree::classify);
        tree.images.stream()
                .collect(Collectors.groupingBy(Path::getParent, TreeMap::new, Collectors.toList()))
                .values()
                .forEach(folder -> tree.addCases(folder, expectsChannelFiles));
        return tree;
    }

    public List<Case> cases() {
        return List.copyOf(cases);
    }

    /** The absolute paths of all pictures and volumes, also of those that could not be assigned to a case. */
    public List<Path> images() {
        return List.copyOf(images);
    }

    /** The names of the files that are not images. */
    public List<String> skipped() {
        return List.copyOf(skipped);
    }

    /** One error message for each file or folder that could not be assigned to a case. */
    public List<String> failures() {
        return List.copyOf(failures);
    }

    /** The path of an entry below the root. */
    public Path relative(Path entry) {
        return root.relativize(entry);
    }

    /** Lists the files and DICOM series of a tree, without the excluded folder and the labels of a site's folder. */
    private List<Path> entriesOf(Path folder, Set<Path> ancestors) throws IOException {
        boolean isLabels = Listing.name(folder).startsWith("labels")
                && (Files.isDirectory(folder.resolveSibling(Listing.name(folder).replaceFirst("labels", "images")))
                        || MonaiLabel.in(folder.getParent())
                                .filter(found -> found.labels().startsWith(folder))
                                .isPresent());
        if (isSameFolder(folder, excluded)
                || (isLabels && !ancestors.isEmpty())
                || !ancestors.add(folder.toRealPath())) {
            return List.of();
        }
        boolean isSeries = ScanFiles.baseName(folder).isPresent() && !DicomPicture.isOne(folder);
        List<Path> entries = new ArrayList<>(isSeries ? List.of(folder) : List.of());
        for (Path entry : Listing.all(folder)) {
            if (Listing.isHidden(entry)) {
                continue;
            }
            if (Files.isDirectory(entry)) {
                try {
                    entries.addAll(entriesOf(entry, ancestors));
                } catch (CodedException e) {
                    failures.add(e.getMessage());
                }
            } else if (!isSeries
                    || (!holdsDicomNames(entry) && ScanFiles.baseName(entry).isPresent() && !DicomFile.isOne(entry))) {
                entries.add(entry);
            }
        }
        ancestors.remove(folder.toRealPath());
        return List.copyOf(entries);
    }

    /** Whether the other path, which need not exist, names this absolute folder by its text or through links. */
    public static boolean isSameFolder(Path folder, Path other) throws IOException {
        return other.toAbsolutePath().normalize().equals(folder)
                || (Files.exists(other) && Files.isSameFile(other, folder));
    }

    private void classify(Path entry) {
        try {
            if (VolumeFiles.isAnnotation(entry)) {
                skipped.add(relative(entry).toString());
            } else if (ScanFiles.baseName(entry).isPresent()) {
                images.add(entry);
            } else if (!Files.exists(entry)) {
                failures.add("File " + entry + " is a broken link. Restore its target.");
            } else if (holdsDicomNames(entry)) {
                failures.add(entry + " is named like DICOM, but is empty or damaged. Export it again.");
            } else if (!FileFormats.isPartOfVolume(entry)) {
                skipped.add(relative(entry).toString());
            }
        } catch (CodedException e) {
            failures.add(e.getMessage());
        }
    }

    private static boolean holdsDicomNames(Path entry) {
        return (Files.isDirectory(entry) ? Listing.all(entry) : List.of(entry))
                .stream().anyMatch(file -> Listing.name(file).matches("(?i)[^.].*\\.(dcm|ima)"));
    }

    /** Ambiguous file names fail their own folder, but not the rest of a tree. */
    private void addCases(List<Path> folder, boolean expectsChannelFiles) {
        List<ScanFiles> grouped;
        try {
            grouped = grouped(folder, expectsChannelFiles);
        } catch (CodedException e) {
            folder.forEach(
                    file -> failures.add("The images in " + file.getParent() + " were skipped. " + e.getMessage()));
            return;
        }
        grouped.forEach(files -> cases.addAll(Case.in(files)));
    }

    /** Groups the files into cases. The channel names are those of a {@code dataset.json} beside an enclosing folder {@code images}, if any. */
    private static List<ScanFiles> grouped(List<Path> files, boolean expectsChannelFiles) {
        Map<Integer, String> names = Stream.iterate(
                        files.getFirst().getParent(), folder -> folder.getParent() != null, Path::getParent)
                .filter(folder -> Listing.name(folder).startsWith("images"))
                .findFirst()
                .map(folder -> DatasetJson.in(folder.getParent()).channelNames())
                .orElse(Map.of());
        Set<String> bases = files.stream()
                .flatMap(file -> ScanFiles.baseName(file).stream())
                .collect(Collectors.toSet());
        boolean hasChannelFiles = names.size() > 1 || expectsChannelFiles;
        // Numbers beyond the last possible channel count images.
        Predicate<String> isCase = name -> !bases.contains(name + "_000" + ChannelLimit.MAX)
                && (hasChannelFiles || bases.contains(name + "_0000"));
        List<ScanFiles> cases =
                List.copyOf(ScanFiles.group(files, isCase, names).values());
        for (ScanFiles scan : cases) {
            if (!hasChannelFiles && scan.files().size() > 1) {
                throw new CodedException(
                        ErrorCode.CHANNEL_MISMATCH,
                        "The files " + scan.files().values()
                                + " are named as the channels of one case, but the network takes one file per"
                                + " case. Pass only the right one, or rename separate images, such as to " + scan.name()
                                + "-0001.");
            }
        }
        return cases;
    }

    /** The files of a case, and its scan among them if they are a DICOM folder or file with several. */
    public record Case(ScanFiles files, Optional<DicomScan> part) {

        private static List<Case> in(ScanFiles files) {
            List<DicomScan> scans = scansIn(files);
            if (scans.size() < 2) {
                return List.of(new Case(files, Optional.empty()));
            }
            return scans.stream().map(scan -> of(files, scan)).toList();
        }

        private static Case of(ScanFiles folder, DicomScan scan) {
            Path first = scan.files().getFirst();
            if (scan.files().size() == 1 && DicomPicture.isOne(first)) {
                String name = ScanFiles.baseName(first).orElse(scan.name());
                return new Case(
                        new ScanFiles(name, new TreeMap<>(Map.of(0, first)), folder.channelNames()), Optional.empty());
            }
            return new Case(
                    new ScanFiles(folder.name() + "-" + scan.name(), folder.files(), folder.channelNames()),
                    Optional.of(scan));
        }

        private static List<DicomScan> scansIn(ScanFiles files) {
            try {
                return files.files().size() == 1 && (files.isVolume() || Files.isDirectory(files.first()))
                        ? DicomScan.in(files.first())
                        : List.of();
            } catch (CodedException _) {
                // It is reported when its case is read.
                return List.of();
            }
        }

        public Scan read(ScanReading reading) {
            return part.map(scan -> Scan.read(files, scan, reading)).orElseGet(() -> Scan.read(files, reading));
        }
    }
}
