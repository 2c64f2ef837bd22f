package org.asyndgan.discriminator.audit;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/**
 * One line of a site's audit log. It never names a patient or a patient's file. Fields that do not apply are empty.
 *
 * @param at UTC, in ISO 8601
 * @param by {@value #WORKER}, or the name that a person has given and how they acted
 * @param sha256 of the run file
 * @param runFile the text that {@code sha256} is the hash of
 */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record AuditEntry(
        String at,
        Type type,
        String by,
        String run,
        String sha256,
        String text,
        Map<String, String> details,
        String runFile) {

    /** The author of all entries that no person has caused. */
    public static final String WORKER = "worker";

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

    /** An entry of the current time that concerns no run. */
    public static AuditEntry of(Type type, String by, String text) {
        return new AuditEntry(
                Instant.now().truncatedTo(ChronoUnit.MILLIS).toString(), type, by, "", "", text, Map.of(), "");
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

    /** What an entry records. */
    public enum Type {
        /** The worker has started; the details are its settings and its policy. */
        STARTED,
        /**
         * The worker has reviewed a run. The text says what would leave the site, and the details are the terms that an approval
         * is bound to. For a run that the site cannot join the text says why, and there are no details.
         */
        SEEN,
        /** A person has approved a run under the terms in the details. */
        APPROVED,
        /** The worker has approved a run, because its policy says so. It counts only while the policy does. */
        AUTO_APPROVED,
        /** A person has declined a run, or withdrawn its approval. */
        DECLINED,
        /** The site takes part in no run until {@link #RESUMED}. */
        PAUSED,
        /** As {@link #PAUSED}, and the running worker ends. */
        SHUT_DOWN,
        RESUMED,
        /** The site's state in a run has changed. The text is what the centre is told. */
        STATE,
        /** The details count the masks, answers and events that the site has sent in a run so far. */
        SENT,
        /** The run is finished, or no longer open to this site. */
        CLOSED,
        /** Never written: stands for a line that cannot be parsed, such as one that a power failure has cut. */
        UNREADABLE
    }
}
