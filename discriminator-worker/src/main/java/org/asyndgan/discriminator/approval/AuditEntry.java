package org.asyndgan.discriminator.approval;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.asyndgan.discriminator.stage.Pause;
import org.asyndgan.discriminator.stage.SiteStage;
import org.asyndgan.protocol.RunSettings;

/**
 * One line of a site's audit log. It never names a patient or a patient's file. Fields that do not apply are empty.
 *
 * @param at UTC, in ISO 8601
 * @param by {@value #WORKER}, or the name that a person entered and the interface they used
 * @param sha256 hash of the run file
 * @param runFile the text of the run file whose hash is {@code sha256}
 */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record AuditEntry(
        String at,
        AuditEvent type,
        String by,
        String run,
        String sha256,
        String text,
        Map<String, String> details,
        String runFile) {

    /** The author of all entries that were not caused by a person. */
    public static final String WORKER = "worker";

    /** The detail of a {@link AuditEvent#DENOISER} entry that holds its warning, which may be empty. */
    public static final String WARNING = "warning";

    public AuditEntry {
        Objects.requireNonNull(type);
        at = Objects.requireNonNullElse(at, "");
        by = Objects.requireNonNullElse(by, "");
        run = Objects.requireNonNullElse(run, "");
        sha256 = Objects.requireNonNullElse(sha256, "");
        text = Objects.requireNonNullElse(text, "");
        details = details == null ? Map.of() : Collections.unmodifiableMap(new TreeMap<>(details));
        runFile = Objects.requireNonNullElse(runFile, "");
    }

    /** Creates an entry with the current time that refers to no run. */
    public static AuditEntry of(AuditEvent type, String by, String text) {
        return new AuditEntry(
                Instant.now().truncatedTo(ChronoUnit.MILLIS).toString(), type, by, "", "", text, Map.of(), "");
    }

    /** An entry that the worker itself makes about a run. */
    public static AuditEntry ofWorker(RunSettings run, AuditEvent type, String text) {
        return of(type, WORKER, text).about(run.name(), SiteDecisions.sha256(run));
    }

    /** The entry that records a site's stage. Its text is the state as the centre learns it. */
    public static AuditEntry of(RunSettings run, SiteStage stage) {
        return ofWorker(run, AuditEvent.STATE, stage.participation().toString()).withDetails(StageCodec.encode(stage));
    }

    /** The entry with which the worker pauses the site. */
    public static AuditEntry of(RunSettings run, Pause pause) {
        return ofWorker(run, AuditEvent.PAUSED, pause.participation().reason())
                .withDetails(Map.of(StageCodec.CAUSE, pause.name()));
    }

    /** The pause that this entry begins, if any. Throws {@link IllegalArgumentException} if its details are damaged. */
    public Optional<Pause> pause() {
        if (type == AuditEvent.PAUSED) {
            return Optional.of(
                    by.equals(WORKER) ? Pause.valueOf(details.getOrDefault(StageCodec.CAUSE, "")) : Pause.BY_PERSON);
        }
        return Optional.ofNullable(Map.of(AuditEvent.SHUT_DOWN, Pause.SHUT_DOWN, AuditEvent.LOST, Pause.ENTRY_LOST)
                .get(type));
    }

    /** Whether the site's copy check has caused this entry. */
    @JsonIgnore
    public boolean isCopyAlarm() {
        return pause().equals(Optional.of(Pause.COPY_ALARM));
    }

    public AuditEntry about(String runName, String runSha256) {
        return new AuditEntry(at, type, by, runName, runSha256, text, details, runFile);
    }

    public AuditEntry withDetails(Map<String, String> newDetails) {
        return new AuditEntry(at, type, by, run, sha256, text, newDetails, runFile);
    }

    public AuditEntry withRunFile(String json) {
        return new AuditEntry(at, type, by, run, sha256, text, details, json);
    }
}
