package org.asyndgan.discriminator.approval;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.base.Sha256;
import org.asyndgan.protocol.Participation;
import org.asyndgan.protocol.ParticipationState;
import org.asyndgan.protocol.RunSettings;

/** A person's decisions on a site's runs, written to its audit log. {@link SiteHistory} defines their effect. Thread-safe. */
public record SiteDecisions(AuditLog log) {

    /** The hash that identifies a run, as {@code sha256sum run.json} prints it. */
    public static String sha256(RunSettings run) {
        return Sha256.hex(run.toJson().getBytes(UTF_8));
    }

    /**
     * Approves a run under the terms that a person has read.
     *
     * @param sha256 the {@linkplain RunReview#sha256 hash of that review}
     * @throws CodedException ADG-437 if no run has this name or its latest review has a different hash, or
     *     if the site cannot join it or has missed it, ADG-434 if the log cannot be written
     */
    public void approve(String run, String sha256, String by) {
        requireNotMissed(run);
        AuditEntry seen = log.history().seen(run);
        String content = log.history().reviewedContent(run);
        if (!review(run).sha256().equalsIgnoreCase(sha256)) {
            throw new CodedException(
                    ErrorCode.RUN_NOT_APPROVABLE,
                    "The review of run " + run + " does not have the SHA-256 " + sha256
                            + "; someone may have declined it, or the run or the site's settings or data may have changed. Read it again with"
                            + " `asyndgan runs show " + run + "`, and pass the hash after \"To approve\".");
        }
        requireJoinable(run);
        log.append(AuditEntry.of(AuditEvent.APPROVED, by, content)
                .about(run, seen.sha256())
                .withDetails(seen.details()));
    }

    /**
     * Declines a run, or withdraws its approval.
     *
     * @param note a comment, which is never published
     * @throws CodedException ADG-437 if the site has seen no such run, ADG-434 if the log cannot be written
     */
    public void decline(String run, String by, String note) {
        log.appendRestriction(AuditEntry.of(AuditEvent.DECLINED, by, note)
                .about(run, log.history().seen(run).sha256()));
    }

    /** Called once the brokers have stored a state. Records it if it withdraws the site from a run that it had joined. */
    public void published(RunSettings run, Participation state) {
        if (state.is(ParticipationState.DECLINED) && log.history().isInUse(run.name())) {
            log.tryAppend(AuditEntry.of(AuditEvent.WITHDRAWN, AuditEntry.WORKER, state.toString())
                    .about(run.name(), sha256(run)));
        }
    }

    /**
     * Ends a pause.
     *
     * @throws CodedException ADG-450 or ADG-434 if the site has an alarm, ADG-434 if the log cannot be written
     */
    public void resume(String by) {
        List<AuditEntry> alarms = log.history().alarms();
        if (!alarms.isEmpty()) {
            throw new CodedException(
                    alarms.getLast().isCopyAlarm() ? ErrorCode.COPY_ALARM : ErrorCode.AUDIT_LOG_UNUSABLE,
                    "The site stays paused, because it has an alarm. " + String.join(" ", alarmAdvice())
                            + " Acknowledge it with `asyndgan runs acknowledge`, or on the site's page.");
        }
        log.append(AuditEntry.of(AuditEvent.RESUMED, by, ""));
    }

    /**
     * Ends the site's alarms. It then goes on, unless it is also paused.
     *
     * @param note what the person has found, which is never published
     * @throws CodedException ADG-434 if the log cannot be written
     */
    public void acknowledge(String by, String note) {
        log.append(AuditEntry.of(AuditEvent.ACKNOWLEDGED, by, note));
    }

    /** For each alarm, says what has happened and what to check before it is acknowledged. */
    public List<String> alarmAdvice() {
        return log.history().alarms().stream().map(this::advice).toList();
    }

    private String advice(AuditEntry alarm) {
        if (alarm.isCopyAlarm()) {
            Path picture = log.layout().copyAlarmPicture(alarm.run());
            return "At " + alarm.at() + ", a synthetic image of run " + alarm.run() + " was very close to a real one ("
                    + ErrorCode.COPY_ALARM + "). "
                    + (Files.exists(picture) ? "Compare the two in " + picture + ", and ask" : "Ask")
                    + " the centre what it has sent.";
        }
        String lines = alarm.details().entrySet().stream()
                .map(detail -> "; " + detail.getKey() + ": " + detail.getValue())
                .collect(Collectors.joining());
        return "The audit log has lost an entry (" + ErrorCode.AUDIT_LOG_UNUSABLE + lines
                + "). It may have been a decline, a pause or a copy alarm, so all approvals have ended. Leave the file as"
                + " it is, read the worker's log, and repeat any decline. After the acknowledgement, resume the site and"
                + " approve its runs again.";
    }

    /** Returns the entry that paused or shut down the site, or else its latest alarm; empty if it may take part. */
    public Optional<AuditEntry> pause() {
        return log.history().pause();
    }

    /** Returns the latest review for each run name, most recent first. */
    public List<RunReview> reviews() {
        return log.history().reviews();
    }

    /** Returns the latest review of a run. Throws ADG-437 if the site has not seen the run. */
    public RunReview review(String run) {
        return log.history().review(run);
    }

    /** Throws ADG-437 with the reason if a run is closed, or if its latest review has refused it. */
    public void requireJoinable(String run) {
        AuditEntry seen = log.history().seen(run);
        if (!log.history().isOpen(run, seen.sha256())) {
            throw new CodedException(
                    ErrorCode.RUN_NOT_APPROVABLE, "Run " + run + " cannot be approved, because it is closed.");
        }
        if (seen.details().isEmpty()) {
            throw new CodedException(
                    ErrorCode.RUN_NOT_APPROVABLE,
                    "Run " + run + " cannot be approved, because the site cannot join it: " + seen.text());
        }
    }

    /** Throws ADG-437 if a run has finished without the site. */
    public void requireNotMissed(String run) {
        if (missedRuns().names().contains(run)) {
            throw new CodedException(ErrorCode.RUN_NOT_APPROVABLE, "Run " + run + " has " + MissedRuns.ADVICE);
        }
    }

    /** The runs that have finished without the site. */
    public MissedRuns missedRuns() {
        return new MissedRuns(log.layout().of(SiteLayout.Part.MISSED_RUNS));
    }

    /** The example masks of the open runs. */
    public MaskExamples examples() {
        return new MaskExamples(log.layout().of(SiteLayout.Part.EXAMPLE_MASKS));
    }
}
