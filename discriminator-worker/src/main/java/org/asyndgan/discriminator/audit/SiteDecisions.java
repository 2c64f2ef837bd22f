package org.asyndgan.discriminator.audit;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.base.Sha256;
import org.asyndgan.core.protocol.RunSettings;

/**
 * Approvals and pauses of a site, read from its audit log and written to it. Thread-safe.
 *
 * <p>An approval is bound to the SHA-256 of the run file and to its <i>terms</i>: the site's own settings and a
 * fingerprint of its data at the time of the review. If any of them changes, the run needs a new approval.
 */
public record SiteDecisions(AuditLog log) {

    /** The hash that identifies a run, as {@code sha256sum run.json} prints it. */
    public static String sha256(RunSettings run) {
        return Sha256.hex(run.toJson().getBytes(UTF_8));
    }

    /**
     * Approves a run under the terms of its latest review.
     *
     * @param sha256 hash of the run file that the person has read
     * @throws CodedException ADG-436 if no run has this name or the latest one has a different hash, ADG-437
     *     if the site cannot join it, ADG-434 if the log cannot be written
     */
    public void approve(String run, String sha256, String by) {
        AuditEntry seen = seen(run);
        if (!seen.sha256().equalsIgnoreCase(sha256)) {
            throw new CodedException(
                    ErrorCode.RUN_NOT_SEEN,
                    "The run file of " + run + " does not have the SHA-256 " + sha256
                            + ". Read it again with `asyndgan runs" + " show " + run + "`, and pass the full hash.");
        }
        if (seen.details().isEmpty()) {
            throw new CodedException(
                    ErrorCode.RUN_NOT_APPROVABLE,
                    "Run " + run + " cannot be approved, because the site cannot join it: " + seen.text());
        }
        log.append(AuditEntry.of(AuditEvent.APPROVED, by, "")
                .about(run, seen.sha256())
                .withDetails(seen.details()));
    }

    /**
     * Declines a run, or withdraws its approval.
     *
     * @param note a comment, which is never published
     * @throws CodedException ADG-436 if the site has seen no such run, ADG-434 if the log cannot be written
     */
    public void decline(String run, String by, String note) {
        log.append(AuditEntry.of(AuditEvent.DECLINED, by, note)
                .about(run, seen(run).sha256()));
    }

    private AuditEntry seen(String run) {
        return log.latest(
                        entry -> entry.type() == AuditEvent.SEEN && entry.run().equals(run))
                .orElseThrow(() -> new CodedException(
                        ErrorCode.RUN_NOT_SEEN,
                        "The site has not seen run " + run + "; known runs are "
                                + reviews().stream().map(RunReview::run).toList()
                                + ". A run appears once the centre has opened it and the site's worker is running."));
    }

    /** Whether a person's latest decision on this run file is to decline it. */
    public boolean isDeclined(String sha256) {
        return decision(sha256)
                .filter(entry -> entry.type() == AuditEvent.DECLINED)
                .isPresent();
    }

    /** Whether a person's latest decision on this run file is an approval under these terms. */
    public boolean isApproved(String sha256, Map<String, String> terms) {
        return decision(sha256)
                .filter(entry ->
                        entry.type() == AuditEvent.APPROVED && entry.details().equals(terms))
                .isPresent();
    }

    /** A decline applies to every run file of that name, so that a centre cannot bypass it by swapping the file. */
    private Optional<AuditEntry> decision(String sha256) {
        String run = latest(sha256, AuditEvent.SEEN).map(AuditEntry::run).orElse("");
        return log.latest(entry -> entry.type() == AuditEvent.DECLINED
                ? entry.run().equals(run)
                : entry.type() == AuditEvent.APPROVED && entry.sha256().equals(sha256));
    }

    /** Returns the entry that paused or shut down the site; empty if the site has been resumed since. */
    public Optional<AuditEntry> pause() {
        return latest("", AuditEvent.PAUSED, AuditEvent.SHUT_DOWN, AuditEvent.RESUMED)
                .filter(entry -> entry.type() != AuditEvent.RESUMED);
    }

    /** Returns the latest entry of these types for a run file. An empty hash matches entries without a run. */
    public Optional<AuditEntry> latest(String sha256, AuditEvent... types) {
        Set<AuditEvent> wanted = Set.of(types);
        return log.latest(
                entry -> wanted.contains(entry.type()) && entry.sha256().equals(sha256));
    }

    /** Returns the latest review for each run name, most recent first. */
    public List<RunReview> reviews() {
        Map<String, AuditEntry> seen = new LinkedHashMap<>();
        List<AuditEntry> entries = new ArrayList<>(log.entries());
        Collections.reverse(entries);
        entries.stream()
                .filter(entry -> entry.type() == AuditEvent.SEEN)
                .forEach(entry -> seen.putIfAbsent(entry.run(), entry));
        return seen.values().stream().map(this::review).toList();
    }

    /** Returns the latest review of a run. Throws ADG-436 if the site has not seen the run. */
    public RunReview review(String run) {
        return review(seen(run));
    }

    private RunReview review(AuditEntry seen) {
        String sha256 = seen.sha256();
        Optional<AuditEntry> state = latest(sha256, AuditEvent.STATE, AuditEvent.CLOSED);
        boolean isOpen =
                state.filter(entry -> entry.type() == AuditEvent.CLOSED).isEmpty();
        Optional<AuditEntry> earlier =
                log.latest(entry -> (entry.type() == AuditEvent.APPROVED || entry.type() == AuditEvent.AUTO_APPROVED)
                        && !(entry.sha256().equals(sha256) && entry.details().equals(seen.details())));
        return new RunReview(
                seen.run(),
                sha256,
                isOpen ? state.map(AuditEntry::text).orElse("seen") : "closed",
                latest(sha256, AuditEvent.APPROVED, AuditEvent.AUTO_APPROVED, AuditEvent.DECLINED)
                        .map(entry ->
                                entry.type().name().toLowerCase(Locale.ROOT).replace('_', '-') + " by " + entry.by()
                                        + " at " + entry.at())
                        .orElse(""),
                isOpen && !seen.details().isEmpty() && !isApproved(sha256, seen.details()),
                isOpen && !isDeclined(sha256),
                seen.text(),
                earlier.map(AuditEntry::run).orElse(""),
                earlier.map(approval -> differences(approval, seen)).orElse(List.of()),
                seen.runFile());
    }

    private List<String> differences(AuditEntry approval, AuditEntry seen) {
        Map<String, Object> before = new TreeMap<>(RunSettings.valuesIn(latest(approval.sha256(), AuditEvent.SEEN)
                .map(AuditEntry::runFile)
                .orElse("{}")));
        Map<String, Object> now = new TreeMap<>(RunSettings.valuesIn(seen.runFile()));
        if (!seen.details().isEmpty()) {
            before.putAll(approval.details());
            now.putAll(seen.details());
        }
        Set<String> names = new TreeSet<>(before.keySet());
        names.addAll(now.keySet());
        names.remove("name");
        return names.stream()
                .filter(name -> !before.getOrDefault(name, "").equals(now.getOrDefault(name, "")))
                .map(name ->
                        name + ": " + before.getOrDefault(name, "not set") + " -> " + now.getOrDefault(name, "not set"))
                .toList();
    }
}
