package org.asyndgan.imaging.layout;

import com.fasterxml.jackson.annotation.JsonAutoDetect;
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
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.base.FileErrors;
import org.asyndgan.base.FolderTree;
import org.asyndgan.base.Progress;
import org.asyndgan.base.Sha256;
import org.asyndgan.base.format.Json;
import org.asyndgan.imaging.access.Listing;
import org.asyndgan.imaging.labels.ColourTable;
import org.asyndgan.imaging.labels.LabelMapping;
import org.asyndgan.imaging.names.Names;
import org.asyndgan.imaging.patients.CaseFiles;
import org.asyndgan.imaging.patients.HeldOut;
import org.asyndgan.imaging.patients.PatientGroups;
import org.asyndgan.imaging.patients.PatientNames;
import org.asyndgan.imaging.patients.Split;
import org.asyndgan.imaging.patients.Watermark;
import org.asyndgan.imaging.problem.DatasetException;
import org.asyndgan.imaging.scan.ScanFiles;
import org.asyndgan.imaging.volume.SharedFolder;
import org.asyndgan.imaging.volume.VolumeFiles;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/**
 * The cases of a site's folder at one moment, with their split, their patients and the SHA-256 of each file.
 *
 * <p>This is the one way in which data is frozen: a site's approval names such a list, and a local run keeps one per site in a
 * {@link FrozenSite}. The list yields the same cases later without scanning the folder again, so added files can neither change
 * the result nor cause an error. It names patients' files, so it never leaves the site.
 */
public final class FileList {

    private static final JsonMapper JSON = Json.MAPPER
            .rebuild()
            .changeDefaultVisibility(visible -> visible.withIsGetterVisibility(JsonAutoDetect.Visibility.NONE))
            .build();

    private final Path folder;
    private final Checksums checksums;
    private final Content content;

    private FileList(Path folder, Checksums checksums, Content content) {
        this.folder = folder;
        this.checksums = checksums;
        this.content = content;
    }

    /**
     * Lists a site's folder as it is now. A later change to a case's row in the manifest, or to {@code dataset.json}, counts
     * among the {@link #changes}, because that is how staff withdraw a patient.
     *
     * @throws DatasetException as {@link SiteFolder#open}, or ADG-206 if a file cannot be read
     */
    public static FileList of(Path folder, Checksums checksums, HeldOut heldOut) {
        if (FrozenSite.isOne(folder)) {
            FileList frozen = new FrozenSite(folder).list(checksums);
            return frozen.withCurrentChecksums(frozen.content.cases());
        }
        SiteFolder site = SiteFolder.open(folder, heldOut);
        return of(site, checksums, manifestRows(folder), DatasetJson.asWritten(folder), site.description());
    }

    /** Lists cases whose split, patients and classes are settled, so that only a change to their own files counts. */
    static FileList ofSettled(SiteFolder site) {
        DatasetJson own = site.description();
        DatasetJson settled = own.withLabels(own.labels(), /* isInferred= */ false);
        return of(site, Sha256::ofFile, Map.of(), DatasetJson.NONE, settled);
    }

    private static FileList of(
            SiteFolder site,
            Checksums checksums,
            Map<String, Manifest.Row> rows,
            DatasetJson declared,
            DatasetJson description) {
        Path folder = site.path();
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
                    checksumsOf(folder, checksums, entries)));
            Progress.report("cases listed", cases.size(), site.cases().size());
        }
        var colours =
                checksumsOf(folder, checksums, ColourTable.file(folder).stream().toList());
        SortedSet<String> unused = presentFiles(folder);
        cases.forEach(one -> unused.removeAll(one.checksums().keySet()));
        return new FileList(folder, checksums, new Content(site.name(), cases, declared, description, colours, unused));
    }

    /**
     * Reads what {@link #toJson} has written. The folder may have moved since.
     *
     * @throws IOException if the text is damaged
     */
    public static FileList fromJson(String json, Path folder, Checksums checksums) throws IOException {
        Path files = FrozenSite.isOne(folder) ? new FrozenSite(folder).list(checksums).folder : folder;
        try {
            Content content = JSON.readValue(json, Content.class);
            if (content != null) {
                return new FileList(files, checksums, content);
            }
        } catch (JacksonException _) {
            // Jackson's message may quote a patient's name.
        }
        throw new IOException("the list of files is cut off or damaged");
    }

    /** Equal lists have equal texts, in every release, because an approval names the hash of this text. */
    public String toJson() {
        return JSON.writeValueAsString(content);
    }

    /** The folder that holds the listed files. */
    public Path folder() {
        return folder;
    }

    /** Returns the same list for a folder that has moved. Only its {@link #changes} tell whether the files are there. */
    public FileList movedTo(Path other) {
        return new FileList(other, checksums, content);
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
            Stream.concat(Stream.of(one.label()), one.images().values().stream())
                    .map(entry -> entry.split("/", 2)[0])
                    .forEach(DicomExport::hideInLogs);
            SortedMap<Integer, Path> images = new TreeMap<>();
            for (Map.Entry<Integer, String> image : one.images().entrySet()) {
                images.put(image.getKey(), withoutAdditions(image.getValue(), one, links));
            }
            cases.add(new CaseFiles(
                    new ScanFiles(one.name(), images, content.description().channelNames()),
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
        List<Path> targets = listed.stream().map(Path::toAbsolutePath).toList();
        Path copy = links.resolve(Sha256.hex((entry + targets).getBytes(StandardCharsets.UTF_8)))
                .resolve(original.getFileName());
        // Existing links stay, because another thread may be reading through them.
        if (Files.notExists(copy)) {
            FolderTree.write(copy, fresh -> {
                Files.createDirectory(fresh);
                for (Path file : targets) {
                    Files.createSymbolicLink(fresh.resolve(file.getFileName()), file);
                }
            });
        }
        return copy;
    }

    /** Describes each listed file or manifest row that is missing or has changed, in one line with its name. */
    public List<String> changes() {
        List<String> changes = new ArrayList<>();
        content.cases().forEach(one -> changes.addAll(changesOf(one.checksums(), this::resolve)));
        try {
            changes.addAll(changesOf(content.colours(), this::colourFile));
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

    private List<String> changesOf(Map<String, String> listed, Function<String, Path> location) {
        List<String> changes = new ArrayList<>();
        listed.forEach((file, checksum) -> {
            try {
                if (!checksums.of(location.apply(file)).equals(checksum)) {
                    changes.add(file + " has changed");
                }
            } catch (NoSuchFileException _) {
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
            if (hasRow(one, rows)
                    && paths(one).stream()
                            .allMatch(
                                    file -> Files.exists(file) && Watermark.originOf(file) == Watermark.Origin.USER)) {
                cases.add(one);
            } else if (one.split() == Split.TRAIN) {
                return Optional.empty();
            }
        }
        return Optional.of(withCurrentChecksums(cases));
    }

    private FileList withCurrentChecksums(List<Case> kept) {
        List<Case> cases = kept.stream()
                .map(one -> one.with(checksumsOf(folder, checksums, paths(one))))
                .toList();
        List<Path> colours =
                content.colours().keySet().stream().map(this::colourFile).toList();
        var next = new Content(
                content.site(),
                cases,
                content.declared(),
                content.description(),
                checksumsOf(folder, checksums, colours),
                content.unused());
        return new FileList(folder, checksums, next);
    }

    private List<Path> paths(Case one) {
        return one.checksums().keySet().stream().map(this::resolve).toList();
    }

    /** The table that is read now. One above the folder is listed by its absolute path, which a move changes. */
    private Path colourFile(String listed) {
        return ColourTable.file(folder).orElseGet(() -> resolve(listed));
    }

    /** The number of listed files. */
    public int size() {
        return content.colours().size()
                + content.cases().stream()
                        .mapToInt(one -> one.checksums().size())
                        .sum();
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
                        || PatientNames.caseIn(row.fields())
                                .map(id -> row.assignment(Names.composed(id)))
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

    private static SortedMap<String, String> checksumsOf(Path folder, Checksums checksums, List<Path> entries) {
        SortedMap<String, String> byFile = new TreeMap<>();
        for (Path file :
                entries.stream().flatMap(entry -> filesOf(entry).stream()).toList()) {
            try {
                for (Path part : Stream.concat(Stream.of(file), VolumeFiles.dataFile(file).stream())
                        .toList()) {
                    byFile.put(relative(folder, part), checksums.of(part));
                }
            } catch (IOException e) {
                throw new DatasetException(
                        ErrorCode.IMAGE_UNREADABLE,
                        "File " + file + " cannot be read: " + FileErrors.reason(e)
                                + ". Give this user read permission, or remove its case.",
                        e);
            }
        }
        return byFile;
    }

    /** The entry itself, the visible files of a folder, or those of one scan in a folder. */
    private static List<Path> filesOf(Path entry) {
        if (!Files.isDirectory(entry)) {
            return SharedFolder.filesOf(entry);
        }
        return Listing.all(entry).stream()
                .filter(file -> Files.isRegularFile(file) && !Listing.isHidden(file))
                .toList();
    }

    /** The visible files in the image and label folders or in an export, as far as those can be read. */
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
            List<Path> trees = DicomExport.isOne(folder)
                    ? List.of(folder)
                    : NnUnet.endings(folder).stream()
                            .flatMap(ending ->
                                    Stream.of(folder.resolve("images" + ending), folder.resolve("labels" + ending)))
                            .toList();
            for (Path tree : trees) {
                Files.walkFileTree(tree, Set.of(FileVisitOption.FOLLOW_LINKS), Integer.MAX_VALUE, visitor);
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

    /** Computes the SHA-256 of a file, or remembers that of an unchanged one. */
    @FunctionalInterface
    public interface Checksums {

        String of(Path file) throws IOException;
    }

    /**
     * The part of a list that is saved.
     *
     * @param declared the content of dataset.json; none if it may change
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
