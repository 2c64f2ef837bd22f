package org.asyndgan.imaging.dataset;

import com.fasterxml.jackson.annotation.JsonAutoDetect;
import com.fasterxml.jackson.annotation.PropertyAccessor;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileVisitOption;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.base.FileErrors;
import org.asyndgan.base.FolderTree;
import org.asyndgan.base.Progress;
import org.asyndgan.base.Sha256;
import org.asyndgan.imaging.volume.Listing;
import org.asyndgan.imaging.volume.VolumeFiles;

/**
 * The cases of a site's folder at one moment, with their split, their patients and the SHA-256 of each file.
 *
 * <p>The list yields the same cases later without scanning the folder again, so added files can neither change the
 * result nor cause an error. It names patients' files, so it never leaves the site. Not thread-safe.
 */
public final class FileList {

    private static final ObjectMapper JSON = new ObjectMapper()
            .setVisibility(PropertyAccessor.IS_GETTER, JsonAutoDetect.Visibility.NONE)
            .setVisibility(PropertyAccessor.FIELD, JsonAutoDetect.Visibility.ANY);

    private final Path folder;
    private final CaseCache cache;
    private final Content content;

    private FileList(Path folder, CaseCache cache, Content content) {
        this.folder = folder;
        this.cache = cache;
        this.content = content;
    }

    /**
     * Lists a site's folder as it is now.
     *
     * @param cache remembers the checksums, so that an unchanged file is read only once
     * @throws DatasetException as {@link SiteFolder#open}, or ADG-206 if a file cannot be read
     */
    public static FileList of(Path folder, CaseCache cache, HeldOut heldOut) {
        SiteFolder site = SiteFolder.open(folder, heldOut);
        Map<String, Manifest.Row> rows = manifestRows(folder);
        List<Case> cases = new ArrayList<>();
        for (CaseFiles files : site.cases()) {
            SortedMap<Integer, String> images = new TreeMap<>();
            files.scan().files().forEach((channel, file) -> images.put(channel, relative(folder, file)));
            List<Path> entries = new ArrayList<>(files.scan().files().values());
            entries.add(files.label());
            cases.add(new Case(
                    files.name(),
                    images,
                    relative(folder, files.label()),
                    files.split(),
                    files.declaredPatient().orElse(""),
                    files.group(),
                    rowOf(files.name(), images, rows)
                            .map(Manifest.Row::assignment)
                            .orElse(""),
                    checksums(folder, cache, entries)));
            Progress.report("cases listed", cases.size(), site.cases().size());
        }
        var colours = checksums(folder, cache, ColourTable.file(folder).stream().toList());
        SortedSet<String> unused = presentFiles(folder);
        cases.forEach(one -> unused.removeAll(one.checksums().keySet()));
        var content =
                new Content(site.name(), cases, DatasetJson.asWritten(folder), site.description(), colours, unused);
        return new FileList(folder, cache, content);
    }

    /** Reads what {@link #toJson} has written. The folder may have moved since. */
    public static FileList fromJson(String json, Path folder, CaseCache cache) throws IOException {
        return new FileList(folder, cache, JSON.readValue(json, Content.class));
    }

    /** Equal lists have equal texts. */
    public String toJson() {
        try {
            return JSON.writeValueAsString(content);
        } catch (JsonProcessingException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Returns the listed cases.
     *
     * @param links a folder for links to the listed files of a DICOM series or a label folder that has gained files
     * @throws IOException if the links cannot be written
     */
    public SiteFolder open(Path links) throws IOException {
        List<CaseFiles> cases = new ArrayList<>();
        for (Case one : content.cases()) {
            SortedMap<Integer, Path> images = new TreeMap<>();
            for (Map.Entry<Integer, String> image : one.images().entrySet()) {
                images.put(image.getKey(), withoutAdditions(image.getValue(), one, links));
            }
            cases.add(new CaseFiles(
                    new ScanFiles(one.name(), images, content.declared().channelNames()),
                    withoutAdditions(one.label(), one, links),
                    one.split(),
                    one.patient().isEmpty() ? Map.of() : Map.of("patient", one.patient()),
                    one.group()));
        }
        var none = new SkippedFiles.Count().total(List.of());
        return new SiteFolder(
                folder, content.site(), PatientGroups.byDicomId(cases), LabelMapping.NONE, content.description(), none);
    }

    private Path withoutAdditions(String entry, Case one, Path links) throws IOException {
        Path original = folder.resolve(entry);
        List<Path> present = filesOf(original);
        List<Path> listed = present.stream()
                .filter(file -> one.checksums().containsKey(relative(folder, file)))
                .toList();
        if (listed.size() == present.size()) {
            return original;
        }
        String key = Sha256.hex((entry + one.checksums()).getBytes(StandardCharsets.UTF_8));
        Path copy = links.resolve(key).resolve(original.getFileName());
        FolderTree.remove(copy);
        Files.createDirectories(copy);
        for (Path file : listed) {
            Files.createSymbolicLink(copy.resolve(file.getFileName()), file.toAbsolutePath());
        }
        return copy;
    }

    /** Describes each listed file or manifest row that is missing or has changed, in one line with its name. */
    public List<String> changes() {
        List<String> changes = new ArrayList<>(changesOf(content.colours()));
        content.cases().forEach(one -> changes.addAll(changesOf(one.checksums())));
        try {
            Map<String, Manifest.Row> rows = currentRows();
            content.cases().stream()
                    .filter(one -> !hasRow(one, rows))
                    .forEach(one ->
                            changes.add("the row of " + one.name() + " in manifest.csv is missing or has changed"));
            if (!content.declared().equals(DatasetJson.NONE)
                    && !content.declared().equals(DatasetJson.asWritten(folder))) {
                changes.add("the channels or labels in dataset.json are missing or have changed");
            }
        } catch (CodedException e) {
            changes.add(e.getMessage());
        }
        return changes;
    }

    private List<String> changesOf(Map<String, String> checksums) {
        List<String> changes = new ArrayList<>();
        checksums.forEach((file, checksum) -> {
            try {
                if (!cache.checksum(resolve(file)).equals(checksum)) {
                    changes.add(file + " has changed");
                }
            } catch (NoSuchFileException e) {
                changes.add(file + " is missing");
            } catch (IOException e) {
                changes.add(file + " cannot be read: " + FileErrors.reason(e));
            }
        });
        return changes;
    }

    /**
     * Returns the list with the current checksums, and without the held-out cases that have lost a file or their row.
     * A file that was replaced by AsynDGAN's own output counts as lost.
     *
     * @return empty if a training case has lost one
     * @throws DatasetException if a file cannot be read
     */
    public Optional<FileList> updated() {
        Map<String, Manifest.Row> rows = currentRows();
        List<Case> cases = new ArrayList<>();
        for (Case one : content.cases()) {
            List<Path> files =
                    one.checksums().keySet().stream().map(this::resolve).toList();
            if (hasRow(one, rows)
                    && files.stream()
                            .allMatch(
                                    file -> Files.exists(file) && Watermark.originOf(file) == Watermark.Origin.USER)) {
                cases.add(one.with(checksums(folder, cache, files)));
            } else if (one.split() == Split.TRAIN) {
                return Optional.empty();
            }
        }
        List<Path> colours =
                content.colours().keySet().stream().map(this::resolve).toList();
        var next = new Content(
                content.site(),
                cases,
                content.declared(),
                content.description(),
                checksums(folder, cache, colours),
                content.unused());
        return Optional.of(new FileList(folder, cache, next));
    }

    /** Counts the files that have appeared in the image and label folders since the list was made. */
    public int addedFiles() {
        Set<String> added = presentFiles(folder);
        added.removeAll(content.unused());
        content.cases().forEach(one -> added.removeAll(one.checksums().keySet()));
        return added.size();
    }

    /** A manifest that was added later is not read. */
    private Map<String, Manifest.Row> currentRows() {
        return content.cases().stream().allMatch(one -> one.row().isEmpty()) ? Map.of() : manifestRows(folder);
    }

    private static Map<String, Manifest.Row> manifestRows(Path folder) {
        return ManifestFiles.ofSite(folder).stream()
                .flatMap(manifest -> manifest.rows().stream())
                .collect(Collectors.toMap(Manifest.Row::file, row -> row, (first, second) -> {
                    throw new DatasetException(
                            ErrorCode.DUPLICATE_CASE,
                            "Lines " + first.line() + " and " + second.line() + " of manifest.csv both list "
                                    + first.file() + ". List each case once.");
                }));
    }

    /**
     * Whether a case's row still says what it said. The list's patients stay as they are if a patient column appears
     * later, or if their ids are now in a case column.
     */
    private boolean hasRow(Case one, Map<String, Manifest.Row> rows) {
        return rowOf(one.name(), one.images(), rows)
                .map(row -> one.row().equals(row.assignment())
                        || Manifest.caseIn(row.fields())
                                .map(id -> row.assignment(Manifest.composed(id)))
                                .equals(Optional.of(one.row()))
                        || (one.row().equals(row.assignment(""))
                                && content.cases().stream()
                                        .allMatch(other -> other.patient().isEmpty())))
                .orElse(one.row().isEmpty());
    }

    /** A row names a case, or the file of one of its channels. */
    private static Optional<Manifest.Row> rowOf(
            String name, Map<Integer, String> images, Map<String, Manifest.Row> rows) {
        String subfolder = name.substring(0, name.lastIndexOf('/') + 1);
        Stream<String> files = images.values().stream().map(file -> subfolder + Listing.name(Path.of(file)));
        return Stream.concat(Stream.of(name), files)
                .filter(rows::containsKey)
                .map(rows::get)
                .findFirst();
    }

    private static SortedMap<String, String> checksums(Path folder, CaseCache cache, List<Path> entries) {
        SortedMap<String, String> checksums = new TreeMap<>();
        for (Path file :
                entries.stream().flatMap(entry -> filesOf(entry).stream()).toList()) {
            try {
                for (Path part : List.of(file, VolumeFiles.dataFile(file).orElse(file))) {
                    checksums.put(relative(folder, part), cache.checksum(part));
                }
            } catch (IOException e) {
                throw new DatasetException(
                        ErrorCode.IMAGE_UNREADABLE,
                        "File " + file + " cannot be read: " + FileErrors.reason(e)
                                + ". Give this user read permission, or remove its case.",
                        e);
            }
        }
        return checksums;
    }

    /** The entry itself, or the visible files of a folder. */
    private static List<Path> filesOf(Path entry) {
        if (!Files.isDirectory(entry)) {
            return List.of(entry);
        }
        return Listing.all(entry).stream()
                .filter(file -> Files.isRegularFile(file) && !Listing.isHidden(file))
                .toList();
    }

    /** The visible files in the image and label folders, as far as those can be read. */
    private static SortedSet<String> presentFiles(Path folder) {
        SortedSet<String> present = new TreeSet<>();
        var visitor = new SimpleFileVisitor<Path>() {
            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                if (!Listing.isHidden(file)) {
                    present.add(relative(folder, file));
                }
                return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFileFailed(Path file, IOException e) {
                return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult postVisitDirectory(Path directory, IOException e) {
                return FileVisitResult.CONTINUE;
            }
        };
        try {
            for (String ending : NnUnet.endings(folder)) {
                for (String kind : List.of("images", "labels")) {
                    Files.walkFileTree(
                            folder.resolve(kind + ending),
                            Set.of(FileVisitOption.FOLLOW_LINKS),
                            Integer.MAX_VALUE,
                            visitor);
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return present;
    }

    /** A file outside the folder keeps its absolute path, because {@code ..} is ambiguous after a symbolic link. */
    private static String relative(Path folder, Path file) {
        if (file.startsWith(folder)) {
            return file.subpath(folder.getNameCount(), file.getNameCount()).toString();
        }
        Path root = folder.toAbsolutePath().normalize();
        Path absolute = file.toAbsolutePath();
        return (absolute.startsWith(root) ? root.relativize(absolute) : absolute).toString();
    }

    private Path resolve(String file) {
        return folder.resolve(file);
    }

    /**
     * The part of a list that is saved.
     *
     * @param declared the content of dataset.json
     * @param description the same with the classes that were inferred from the files
     * @param colours the checksum of labelmap.txt, if there is one
     * @param unused the files that were present but belonged to no case
     */
    private record Content(
            String site,
            List<Case> cases,
            DatasetJson declared,
            DatasetJson description,
            SortedMap<String, String> colours,
            SortedSet<String> unused) {}

    /** The patient and the manifest row are empty if there are none. */
    private record Case(
            String name,
            SortedMap<Integer, String> images,
            String label,
            Split split,
            String patient,
            String group,
            String row,
            SortedMap<String, String> checksums) {

        Case with(SortedMap<String, String> current) {
            return new Case(name, images, label, split, patient, group, row, current);
        }
    }
}
