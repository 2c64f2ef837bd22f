package org.asyndgan.discriminator.worker;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.base.FileErrors;
import org.asyndgan.base.FolderTree;
import org.asyndgan.base.LockFile;
import org.asyndgan.discriminator.approval.AuditEntry;
import org.asyndgan.discriminator.approval.AuditEvent;
import org.asyndgan.discriminator.approval.AuditLog;
import org.asyndgan.discriminator.approval.SiteHistory;
import org.asyndgan.discriminator.approval.SiteLayout;

/**
 * Deletes what a site's state folder holds of its patients: images, masks, file names and trained networks.
 *
 * <p>It keeps the records that limit what the site may still send, and deletes nothing that it does not recognise.
 */
public final class SitePurge {

    /** The empty file with which a dry run or an evaluation marks a folder that held nothing before. */
    public static final String MARKER = ".asyndgan-purgeable";

    private final AuditLog log;
    private final Path state;
    private final Consumer<String> out;

    private SitePurge(AuditLog log, Consumer<String> out) {
        this.log = log;
        this.state = log.layout().state();
        this.out = out;
    }

    /**
     * Purges the state folder that holds an audit log, and records that in the log.
     *
     * @param by the person who asked for it
     * @param out receives one line for each thing that was removed or kept
     * @throws CodedException ADG-116 if the site's worker is running, ADG-454 if a file cannot be deleted, ADG-511
     *     if the split cannot be kept
     */
    public static void run(AuditLog log, String by, Consumer<String> out) {
        var purge = new SitePurge(log, out);
        try {
            LockFile lock =
                    LockFile.tryExclusive(log.layout().of(SiteLayout.Part.LOCK)).orElseThrow(purge::inUse);
            try (lock) {
                purge.removeAll();
            }
        } catch (IOException | UncheckedIOException e) {
            throw new CodedException(
                    ErrorCode.PURGE_INCOMPLETE,
                    "The state folder " + purge.state + " has not been purged completely: " + FileErrors.reason(e)
                            + ". Run the command again as the same user as the site's worker.",
                    e);
        }
        log.append(AuditEntry.of(AuditEvent.PURGED, by, ""));
        purge.describeRest();
    }

    private CodedException inUse() {
        return new CodedException(
                ErrorCode.FOLDER_IN_USE,
                "The worker of site " + log.site() + " is using " + state + ", so nothing was removed. Stop the worker,"
                        + " for example with `systemctl stop asyndgan@site`, and repeat this command.");
    }

    private void removeAll() throws IOException {
        for (Path cache : new ImageCaches(log).all()) {
            remove(cache, "cached real images");
        }
        remove(state.resolve("inspect.png"), "a contact sheet with real images");
        for (Path folder : entries(state, _ -> true)) {
            purgeFolder(folder);
        }
        StoredSplit.in(state, log.site()).keepAsHashes();
        for (SiteLayout.Part part : SiteLayout.Part.values()) {
            actionFor(part).on(log.layout().of(part));
        }
    }

    private Action actionFor(SiteLayout.Part part) {
        return switch (part) {
            case EXAMPLE_MASKS -> path -> remove(path, "example masks");
            case FILE_LISTS -> this::removeFileLists;
            case SPLIT -> path -> remove(path, "the names of the training and test cases");
            case SPLIT_HASHES ->
                path -> keep(path, "keyed hashes of the cases' names, so that no training case becomes a test case");
            case AUDIT_LOG -> path -> keep(path, "the audit log, which holds your decisions and names no patient");
            case ANSWERS ->
                path -> keep(path, "the count and checksums of the answers sent, which limit what the centre can ask");
            case SECRET -> path -> keep(path, "the site's random secret");
            // These say nothing about patients.
            case AUDIT_RESERVE, PAGE_SECRET, MISSED_RUNS, FORMAT, LOCK -> _ -> {};
        };
    }

    private Action actionFor(SiteLayout.RunPart part, String run) {
        return switch (part) {
            case WORK ->
                path -> removeIfMarked(
                        path, "run.json", "the U-Net's snapshots, the denoiser and the discriminator of run " + run);
            case MODELS ->
                path -> keep(path, "your models, which have learnt from your patients; delete them yourself");
        };
    }

    private void removeFileLists(Path folder) throws IOException {
        List<String> needed = approvedRuns().stream()
                .flatMap(seen -> log.history().approvedTerms(seen.sha256()).stream())
                .map(ApprovedFiles::fileName)
                .toList();
        if (needed.isEmpty()) {
            remove(folder, "lists of file names and patient ids");
        }
        for (Path list : entries(folder, name -> !needed.contains(name))) {
            remove(list, "file names and patient ids");
        }
    }

    /** One folder can be of several kinds, because a dry run or an evaluation may be named after its run. */
    private void purgeFolder(Path folder) throws IOException {
        String name = folder.getFileName().toString();
        for (SiteLayout.RunPart part : SiteLayout.RunPart.values()) {
            actionFor(part, name).on(log.layout().of(name, part));
        }
        removeIfMarked(folder.resolve("results"), MARKER, "an evaluation's U-Nets, real images and scores per patient");
        if (DryRun.mayHaveWritten(folder)) {
            removeIfMarked(folder, MARKER, "a dry run's masks and real images");
        }
        keep(folder.resolve("report.html"), "an evaluation's report, which shows real images; delete it yourself");
        for (String scores : List.of("report.json", "utility.csv")) {
            keep(folder.resolve(scores), "an evaluation's mean scores, which may be those of a single patient");
        }
        keep(
                folder.resolve("segmenter"),
                "a segmentation trainer's U-Nets, which may have learnt from real images; delete them yourself");
    }

    private interface Action {
        void on(Path path) throws IOException;
    }

    /** Deletes the marker last, so that an interrupted purge can be repeated. */
    private void removeIfMarked(Path folder, String marker, String content) throws IOException {
        if (!Files.exists(folder.resolve(marker))) {
            keep(folder, "it has no " + marker + ", so it may be yours; delete it yourself if it holds patient data");
            return;
        }
        for (Path entry : entries(folder, name -> !name.equals(marker))) {
            FolderTree.remove(entry);
        }
        remove(folder, content);
    }

    /** Follows a symbolic link at the path itself, as the worker has done when it wrote there. */
    private void remove(Path path, String content) throws IOException {
        if (Files.exists(path)) {
            FolderTree.remove(path.toRealPath());
            Files.deleteIfExists(path);
            out.accept("Removed " + path + ": " + content + ".");
        }
    }

    private static List<Path> entries(Path folder, Predicate<String> hasName) throws IOException {
        if (Files.notExists(folder)) {
            return List.of();
        }
        try (Stream<Path> entries = Files.list(folder)) {
            return entries.filter(entry -> hasName.test(entry.getFileName().toString()))
                    .sorted()
                    .toList();
        }
    }

    /** The open runs that were approved and have not been declined since. */
    private List<AuditEntry> approvedRuns() {
        SiteHistory history = log.history();
        return history.openRuns().stream()
                .filter(seen -> history.approvedTerms(seen.sha256()).isPresent())
                .filter(seen -> !history.isDeclined(seen.run(), seen.sha256()))
                .toList();
    }

    private void describeRest() {
        for (AuditEntry seen : approvedRuns()) {
            out.accept("Run " + seen.run() + " is still approved, so its list of file names and patient ids is kept in "
                    + ApprovedFiles.folder(log)
                    + ". The worker would continue that run without the networks that it had"
                    + " trained. To leave it, decline it and purge again.");
        }
        for (AuditEntry seen : log.history().openRuns()) {
            log.history()
                    .undeliveredDecline(seen.run())
                    .ifPresent(advice -> out.accept("Run " + seen.run() + " is declined. " + advice));
        }
        out.accept("Not touched: your data folder, backups, and any dry run, evaluation or contact"
                + " sheet that is not directly in " + state + ". Only the centre can erase what the site has sent.");
        out.accept("While a run is open, a worker that starts caches the images that are then in the data folder.");
    }

    private void keep(Path path, String reason) {
        if (Files.exists(path)) {
            out.accept("Kept " + path + ": " + reason + ".");
        }
    }
}
