package org.asyndgan.discriminator.worker;

import java.util.Map;
import org.asyndgan.core.protocol.RunSettings;
import org.asyndgan.discriminator.audit.AuditEntry;
import org.asyndgan.discriminator.audit.AuditEvent;
import org.asyndgan.discriminator.audit.SiteDecisions;

/** Records in the audit log how much a site has sent in one run, across restarts. */
final class SentCounts {

    private final SiteDecisions decisions;
    private final RunSettings run;
    private final String sha256;
    private final int masks;
    private final Map<String, String> atStart;
    private Map<String, String> recorded;

    SentCounts(SiteDecisions decisions, RunSettings run, int masks) {
        this.decisions = decisions;
        this.run = run;
        this.sha256 = SiteDecisions.sha256(run);
        this.masks = masks;
        this.atStart = decisions
                .latest(sha256, AuditEvent.SENT)
                .map(AuditEntry::details)
                .orElse(Map.of());
        this.recorded = atStart;
    }

    /** Appends the totals if they have changed. The arguments are counts since this object was created. */
    void record(long answers, long events) {
        Map<String, String> totals = Map.of(
                "masks",
                Integer.toString(masks),
                "answers",
                total("answers", answers),
                "events",
                total("events", events));
        if (!totals.equals(recorded)) {
            recorded = totals;
            decisions
                    .log()
                    .appendOrRemember(AuditEntry.of(AuditEvent.SENT, AuditEntry.WORKER, "")
                            .about(run.name(), sha256)
                            .withDetails(totals));
        }
    }

    private String total(String name, long more) {
        return Long.toString(Long.parseLong(atStart.getOrDefault(name, "0")) + more);
    }
}
