package org.asyndgan.discriminator.worker;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.base.FileErrors;
import org.asyndgan.base.PrivateFiles;
import org.asyndgan.base.Sha256;
import org.asyndgan.discriminator.approval.AuditEntry;
import org.asyndgan.discriminator.approval.AuditLog;
import org.asyndgan.discriminator.approval.SiteDecisions;
import org.asyndgan.discriminator.approval.SiteLayout;
import org.asyndgan.imaging.layout.FileList;
import org.asyndgan.imaging.layout.SiteFolder;
import org.asyndgan.protocol.RunSettings;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the {@link FileList} of each review in a private folder. The terms of an approval name a list by its hash, so
 * the audit log contains no file names.
 */
final class ApprovedFiles {

    /** The term of an approval that holds the SHA-256 of its list. */
    static final String TERM = "data.files";

    private static final String ENDING = ".json";
    private static final Logger LOG = LoggerFactory.getLogger(ApprovedFiles.class);

    private final Path folder;
    private final Path data;
    private final StoredSplit split;
    private final FileList.Checksums checksums;
    private final AuditLog log;

    /** Keeps the lists of the files in {@code data} in {@code folder}. */
    ApprovedFiles(Path folder, Path data, StoredSplit split, FileList.Checksums checksums, AuditLog log) {
        this.folder = folder;
        this.data = data;
        this.split = split;
        this.checksums = checksums;
        this.log = log;
    }

    static Path folder(AuditLog log) {
        return log.layout().of(SiteLayout.Part.FILE_LISTS);
    }

    /** The name of the file that holds the list of these terms. */
    static String fileName(Map<String, String> terms) {
        return terms.getOrDefault(TERM, "") + ENDING;
    }

    /** Returns the list that was last approved for a run; empty if there is none, or if it has been lost. */
    Optional<FileList> approvedFor(RunSettings run) {
        return log.history().approvedTerms(SiteDecisions.sha256(run)).flatMap(terms -> {
            try {
                return Optional.of(
                        FileList.fromJson(Files.readString(folder.resolve(fileName(terms))), data, checksums));
            } catch (IOException e) {
                LOG.warn("Cannot read the list of approved files run={} in={}", run.name(), folder);
                return Optional.empty();
            }
        });
    }

    /** Lists the data folder as it is now. Cases that a run has used keep their split. */
    FileList current() {
        return FileList.of(data, checksums, split.heldOut());
    }

    /** Returns the cases of a list, or throws ADG-511. */
    SiteFolder open(FileList list) {
        try {
            return list.open(PrivateFiles.createFolder(folder).resolve("links"));
        } catch (IOException e) {
            throw unusable(e);
        }
    }

    /** Saves a list and returns its hash, or throws ADG-511. Deletes the lists that no review or approval names. */
    String save(FileList list) {
        byte[] json = list.toJson().getBytes(UTF_8);
        String hash = Sha256.hex(json);
        Path file = folder.resolve(hash + ENDING);
        try {
            if (!Files.exists(file)) {
                deleteUnusedLists();
                PrivateFiles.write(file, json);
            }
            return hash;
        } catch (IOException e) {
            throw unusable(e);
        }
    }

    private void deleteUnusedLists() throws IOException {
        Set<String> used = Stream.concat(
                        log.history().openRuns().stream().map(AuditEntry::details),
                        log.history().approvedTerms().stream())
                .map(ApprovedFiles::fileName)
                .collect(Collectors.toSet());
        try (Stream<Path> files = Files.list(PrivateFiles.createFolder(folder))) {
            for (Path file : files.toList()) {
                String name = file.getFileName().toString();
                if (name.endsWith(ENDING) && !used.contains(name)) {
                    Files.deleteIfExists(file);
                }
            }
        }
    }

    /** The file that tells the site's staff which approved files of a run have changed. */
    Path changesFile(RunSettings run) {
        return folder.resolve(run.name() + ".changes.txt");
    }

    /** Writes the {@link #changesFile}, or deletes it if there are no changes. */
    void recordChanges(RunSettings run, List<String> changes) {
        try {
            if (changes.isEmpty()) {
                Files.deleteIfExists(changesFile(run));
            } else {
                PrivateFiles.write(changesFile(run), file -> Files.write(file, changes));
            }
        } catch (IOException e) {
            LOG.warn("Cannot write file={} because={}", changesFile(run), FileErrors.reason(e));
        }
    }

    private CodedException unusable(IOException cause) {
        return new CodedException(
                ErrorCode.STATE_FOLDER_UNUSABLE,
                "The list of the site's files cannot be written to " + folder + ": " + FileErrors.reason(cause)
                        + ". Free disk space, or fix the folder's permissions.",
                cause);
    }
}
