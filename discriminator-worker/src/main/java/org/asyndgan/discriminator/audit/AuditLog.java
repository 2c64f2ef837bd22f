package org.asyndgan.discriminator.audit;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.DSYNC;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.base.FileErrors;
import org.slf4j.LoggerFactory;

/**
 * An append-only file of JSON lines, one {@link AuditEntry} per line.
 *
 * <p>Several processes may append: each entry is one synchronous write in append mode. Every query first reads any
 * newly appended entries. Thread-safe. All methods throw {@link CodedException} ADG-434 if the file cannot be read.
 */
public final class AuditLog {

    private static final String PREFIX = "site-";
    private static final String SUFFIX = ".audit.jsonl";
    private static final ObjectMapper JSON = new ObjectMapper();

    private final Path file;
    private final List<AuditEntry> entries = new ArrayList<>();

    /** The offset after the last complete line that was read. */
    private long position;

    private boolean endsInPartialLine;

    /** Opens a site's log in a state folder. The file is created with the first entry. */
    public AuditLog(Path state, String site) {
        this.file = state.resolve(PREFIX + site + SUFFIX).toAbsolutePath();
    }

    /**
     * Opens the log that a site's worker has created in a state folder.
     *
     * @param site may be empty if the folder contains only one site's log
     * @throws CodedException ADG-435 unless exactly one log matches
     */
    public static AuditLog existing(Path state, Optional<String> site) {
        List<String> sites = sitesIn(state);
        List<String> matching = sites.stream()
                .filter(name -> site.map(name::equals).orElse(true))
                .toList();
        if (matching.size() != 1) {
            throw new CodedException(
                    ErrorCode.AUDIT_LOG_NOT_FOUND,
                    "The folder " + state.toAbsolutePath()
                            + (sites.isEmpty()
                                    ? " contains no audit log. Start the site's worker first, and use the same --state."
                                    : " has the audit logs of the sites " + sites + ". Choose one with --name."));
        }
        return new AuditLog(state, matching.get(0));
    }

    private static List<String> sitesIn(Path state) {
        try (Stream<Path> files = Files.list(state)) {
            return files.map(path -> path.getFileName().toString())
                    .filter(name -> name.startsWith(PREFIX) && name.endsWith(SUFFIX))
                    .map(name -> name.substring(PREFIX.length(), name.length() - SUFFIX.length()))
                    .sorted()
                    .toList();
        } catch (NoSuchFileException e) {
            return List.of();
        } catch (IOException e) {
            throw unusable(state, "read", e);
        }
    }

    public Path file() {
        return file;
    }

    /**
     * Appends an entry and returns once it is on disk.
     *
     * @throws CodedException ADG-434 if it cannot be written; it then has no effect
     */
    public synchronized void append(AuditEntry entry) {
        refresh();
        try {
            String line = (endsInPartialLine ? "\n" : "") + JSON.writeValueAsString(entry) + "\n";
            Files.createDirectories(file.getParent());
            // Files.write would split a long line into several writes.
            try (var out = Files.newOutputStream(file, CREATE, APPEND, DSYNC)) {
                out.write(line.getBytes(UTF_8));
            }
        } catch (IOException e) {
            throw unusable(file, "written", e);
        }
    }

    /**
     * Appends an entry that must take effect even on a full disk, such as a pause.
     *
     * @return false if the entry could not be written, in which case it is logged and kept only in memory
     */
    public synchronized boolean appendOrRemember(AuditEntry entry) {
        try {
            append(entry);
            return true;
        } catch (CodedException e) {
            LoggerFactory.getLogger(AuditLog.class)
                    .warn("Not saved, and lost on restart: entry={} because={}", entry, e.getMessage());
            entries.add(entry);
            return false;
        }
    }

    /** All entries, oldest first. */
    public synchronized List<AuditEntry> entries() {
        refresh();
        return List.copyOf(entries);
    }

    /** The number of entries, which never decreases. Cheap enough to poll. */
    public synchronized int size() {
        refresh();
        return entries.size();
    }

    /** Returns the latest entry that matches the predicate. */
    public synchronized Optional<AuditEntry> latest(Predicate<AuditEntry> matches) {
        refresh();
        for (int i = entries.size() - 1; i >= 0; i--) {
            if (matches.test(entries.get(i))) {
                return Optional.of(entries.get(i));
            }
        }
        return Optional.empty();
    }

    private void refresh() {
        try {
            long length = Files.exists(file) ? Files.size(file) : 0;
            // If the file was rotated, read the new one from the start.
            position = length < position ? 0 : position;
            endsInPartialLine = false;
            if (length > position) {
                try (InputStream in = Files.newInputStream(file)) {
                    in.skipNBytes(position);
                    readLines(in.readAllBytes());
                }
            }
        } catch (IOException e) {
            throw unusable(file, "read", e);
        }
    }

    private void readLines(byte[] bytes) {
        int start = 0;
        for (int end = 0; end < bytes.length; end++) {
            if (bytes[end] == '\n') {
                if (end > start) {
                    entries.add(parse(new String(bytes, start, end - start, UTF_8)));
                }
                start = end + 1;
            }
        }
        position += start;
        endsInPartialLine = start < bytes.length;
    }

    private static AuditEntry parse(String line) {
        AuditEntry unreadable = new AuditEntry("", AuditEvent.UNREADABLE, "", "", "", line, Map.of(), "");
        try {
            return Optional.ofNullable(JSON.readValue(line, AuditEntry.class)).orElse(unreadable);
        } catch (JsonProcessingException e) {
            return unreadable;
        }
    }

    private static CodedException unusable(Path path, String verb, IOException cause) {
        return new CodedException(
                ErrorCode.AUDIT_LOG_UNUSABLE,
                "The audit log at " + path + " cannot be " + verb + ": " + FileErrors.reason(cause)
                        + ". Run the command as the same user as the site's worker, and check the free disk space.",
                cause);
    }
}
