package org.asyndgan.discriminator.worker;

import java.util.Map;
import java.util.function.LongSupplier;
import org.asyndgan.discriminator.approval.AuditEntry;
import org.asyndgan.discriminator.approval.AuditEvent;
import org.asyndgan.discriminator.approval.AuditLog;
import org.asyndgan.discriminator.approval.SiteDecisions;
import org.asyndgan.discriminator.status.SentTotals;
import org.asyndgan.protocol.RunSettings;

/** Records in the audit log how much a site has sent in one run, across restarts. */
final class SentCounts {

    private final AuditLog log;
    private final RunSettings run;
    private final String sha256;
    private final int masks;
    private final LongSupplier answers;
    private final LongSupplier draftAnswers;
    private Map<String, String> recorded;

    SentCounts(AuditLog log, RunSettings run, int masks, LongSupplier answers, LongSupplier draftAnswers) {
        this.log = log;
        this.run = run;
        this.sha256 = SiteDecisions.sha256(run);
        this.masks = masks;
        this.answers = answers;
        this.draftAnswers = draftAnswers;
        this.recorded = log.history().sent(sha256);
    }

    /** Appends the totals if they changed, unless the masks have never left. */
    void update() {
        if (!recorded.isEmpty()) {
            record();
        }
    }

    /** Appends the totals if they changed. Call it before the masks leave. */
    void record() {
        Map<String, String> totals = Map.of(
                SentTotals.MASKS,
                Integer.toString(masks),
                SentTotals.ANSWERS,
                Long.toString(answers.getAsLong()),
                SentTotals.DRAFT_ANSWERS,
                Long.toString(draftAnswers.getAsLong()));
        if (!totals.equals(recorded)) {
            recorded = totals;
            log.tryAppend(AuditEntry.of(AuditEvent.SENT, AuditEntry.WORKER, "")
                    .about(run.name(), sha256)
                    .withDetails(totals));
        }
    }
}
