package org.asyndgan.discriminator.approval;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.DSYNC;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.asyndgan.base.AtomicFile;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.base.FileErrors;
import org.asyndgan.base.format.StoredFormat;
import org.asyndgan.discriminator.stage.Pause;
import org.slf4j.LoggerFactory;

/**
 * An append-only file of JSON lines, one {@link AuditEntry} per line.
 *
 * <p>Several processes may append: each entry is one synchronous write in append mode. Every query first reads any
 * newly appended entries. Thread-safe. All methods throw {@link CodedException} ADG-434 if the file cannot be read.
 *
 * <p>A reserve file beside the log holds disk space for {@linkplain #appendRestriction restrictions}. If even that does
 * not help, the reserve is deleted, which needs no space. A log without its reserve has {@link AuditEvent#LOST} an entry.
 *
 * <p>A line that cannot be read is a lost entry too. Whoever finds it first appends a {@link AuditEvent#LOST} entry that
 * names it, so the site pauses once for each such line, wherever it is, and deleting the line then revives nothing.
 */
public final class AuditLog {

    /** The detail of a {@link AuditEvent#LOST} entry that lists the numbers of unreadable lines. */
    private static final String LINES = "numbers of the unreadable lines";

    private static final int RESERVE_BYTES = 32 * 1024;
    private static final int MAX_RECENT_ENTRIES = 1000;

    private final Path file;
    private final SiteLayout layout;
    private final Path reserve;
    private final AuditFile lines;
    private final SiteHistory history = new SiteHistory();
    private final Deque<AuditEntry> recent = new ArrayDeque<>();
    private long size;

    /** The numbers of the unreadable lines that no entry names yet. */
    private final Set<String> unrecordedLines = new LinkedHashSet<>();

    /** Whether the history lacks the effect of some of those lines. */
    private boolean hasNewDamage;

    /** Whether the history already reflects that the reserve is missing. */
    private boolean isLossApplied;

    /** Whether an entry was lost while the reserve could not be deleted, as on a read-only disk. */
    private boolean hasUnmarkedLoss;

    /** Opens a site's log in a state folder. The file is created with the first entry. */
    public AuditLog(Path state, String site) {
        this(state, site, AuditLog::appendDurably);
    }

    /** Opens a log that writes its lines through {@code appender}, so that a simulation can make writes fail. */
    public AuditLog(Path state, String site, Appender appender) {
        this.layout = new SiteLayout(state, site);
        this.file = layout.of(SiteLayout.Part.AUDIT_LOG);
        this.reserve = layout.of(SiteLayout.Part.AUDIT_RESERVE);
        this.lines = new AuditFile(file, appender, this::read);
        StoredFormat.requireStamp(layout.of(SiteLayout.Part.FORMAT));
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

    /** The names of the sites that have a log in a state folder. */
    public static List<String> sitesIn(Path state) {
        try (Stream<Path> files = Files.list(state)) {
            return files.map(path -> path.getFileName().toString())
                    .flatMap(name -> SiteLayout.siteOfLog(name).stream())
                    .sorted()
                    .toList();
        } catch (NoSuchFileException e) {
            return List.of();
        } catch (IOException e) {
            throw unusable(state, "read", e);
        }
    }

    /** The name of the site. */
    public String site() {
        return layout.site();
    }

    public SiteLayout layout() {
        return layout;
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
        try {
            write(entry, RESERVE_BYTES);
        } catch (IOException e) {
            throw unusable(file, "written", e);
        }
    }

    /** Appends an entry on which no decision depends. If it cannot be written, logs a warning and returns false. */
    public boolean tryAppend(AuditEntry entry) {
        try {
            append(entry);
            return true;
        } catch (CodedException e) {
            LoggerFactory.getLogger(AuditLog.class)
                    .warn("Not saved: entry={} run={} because={}", entry.type(), entry.run(), e.getMessage());
            return false;
        }
    }

    /**
     * Appends an entry that must hold even on a full disk: a pause, a decline, or the end of a run.
     *
     * @throws CodedException ADG-434 if it cannot be written. It still takes effect in this process, and unless the
     *     folder is read-only, every process finds an entry {@link AuditEvent#LOST}, also after a restart
     */
    public synchronized void appendRestriction(AuditEntry entry) {
        try {
            writeUsingReserve(entry);
        } catch (IOException e) {
            hasUnmarkedLoss = !deleteReserve();
            apply(lost());
            apply(entry);
            isLossApplied = true;
            if (hasUnmarkedLoss) {
                throw unusable(file, "written", e);
            }
            throw new CodedException(
                    ErrorCode.AUDIT_LOG_UNUSABLE,
                    "The audit log at " + file + " cannot be written: " + FileErrors.reason(e)
                            + ". The site is paused and all approvals have ended. Free disk space, then follow the advice of `asyndgan runs`.",
                    e);
        }
    }

    private void writeUsingReserve(AuditEntry entry) throws IOException {
        try {
            write(entry, 0);
        } catch (IOException e) {
            Files.write(reserve, new byte[0], StandardOpenOption.TRUNCATE_EXISTING);
            write(entry, 0);
        }
    }

    private boolean deleteReserve() {
        try {
            Files.deleteIfExists(reserve);
            AtomicFile.syncFolder(file.getParent());
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    /** Records any earlier loss and restores the reserve first, so that no entry can hide the loss or take the space. */
    private void write(AuditEntry entry, int reserveBytes) throws IOException {
        refresh();
        if (hasUnmarkedLoss || isReserveMissing() || !unrecordedLines.isEmpty()) {
            writeLine(lost());
        }
        if (!Files.exists(reserve) || Files.size(reserve) < reserveBytes) {
            Files.createDirectories(file.getParent());
            Files.write(reserve, new byte[reserveBytes]);
        }
        writeLine(entry);
    }

    private void writeLine(AuditEntry entry) throws IOException {
        lines.append(AuditJson.line(entry));
    }

    private static void appendDurably(Path file, byte[] line) throws IOException {
        // Files.write would split a long line into several writes.
        try (var out = Files.newOutputStream(file, CREATE, APPEND, DSYNC)) {
            out.write(line);
        }
    }

    private AuditEntry lost() {
        return AuditEntry.of(
                        AuditEvent.LOST,
                        AuditEntry.WORKER,
                        Pause.ENTRY_LOST.participation().reason())
                .withDetails(unrecordedLines.isEmpty() ? Map.of() : Map.of(LINES, String.join(", ", unrecordedLines)));
    }

    /** The effect of all entries so far. */
    public synchronized SiteHistory history() {
        refresh();
        return history;
    }

    /** The latest {@value #MAX_RECENT_ENTRIES} entries, oldest first, without their run files. */
    public synchronized List<AuditEntry> entries() {
        refresh();
        return List.copyOf(recent);
    }

    /** The number of entries, which never decreases. Cheap enough to poll. */
    public synchronized long size() {
        refresh();
        return size;
    }

    private void refresh() {
        try {
            lines.readNewLines();
        } catch (IOException e) {
            throw unusable(file, "read", e);
        }
        if (hasNewDamage && !unrecordedLines.isEmpty()) {
            recordDamage();
        }
        if (!isLossApplied && isReserveMissing()) {
            apply(lost());
            isLossApplied = true;
        }
    }

    /** On a full or read-only disk, each process finds the lines again, and the next entry is preceded by their loss. */
    private void recordDamage() {
        hasNewDamage = false;
        try {
            writeLine(lost());
        } catch (IOException _) {
            apply(lost());
        }
    }

    private boolean isReserveMissing() {
        return !lines.isEmpty() && !Files.exists(reserve);
    }

    private void read(byte[] line, long number) {
        AuditEntry entry = AuditJson.parse(line);
        apply(entry);
        isLossApplied = false;
        if (entry.type() == AuditEvent.UNREADABLE) {
            unrecordedLines.add(Long.toString(number));
        } else if (entry.type() == AuditEvent.LOST) {
            hasUnmarkedLoss = false;
            List.of(entry.details().getOrDefault(LINES, "").split(", ")).forEach(unrecordedLines::remove);
        }
        hasNewDamage = !unrecordedLines.isEmpty();
    }

    private void apply(AuditEntry entry) {
        history.apply(entry);
        size++;
        recent.add(entry.withRunFile(""));
        if (recent.size() > MAX_RECENT_ENTRIES) {
            recent.remove();
        }
    }

    private static CodedException unusable(Path path, String verb, IOException cause) {
        return new CodedException(
                ErrorCode.AUDIT_LOG_UNUSABLE,
                "The audit log at " + path + " cannot be " + verb + ": " + FileErrors.reason(cause)
                        + ". Run the command as the same user as the site's worker, and check the free disk space.",
                cause);
    }

    /** Appends a line to a file in one write, and creates the file if necessary. */
    @FunctionalInterface
    public interface Appender {
        void append(Path file, byte[] line) throws IOException;
    }
}
