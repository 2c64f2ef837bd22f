package org.asyndgan.discriminator.worker;

import java.util.Map;
import java.util.Optional;
import org.asyndgan.discriminator.algorithm.round.ReplyOutbox;
import org.asyndgan.discriminator.approval.AuditEntry;
import org.asyndgan.discriminator.approval.AuditEvent;
import org.asyndgan.discriminator.approval.AuditLog;
import org.asyndgan.discriminator.status.SentTotals;
import org.asyndgan.protocol.RoundReply;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.SiteScore;

/**
 * Records a site's replies in one run in its audit log.
 *
 * @param sha256 of the run file
 */
record ReplyLedger(AuditLog log, RunSettings run, String sha256) implements ReplyOutbox.Ledger {

    private static final String ROUND = "round";

    @Override
    public int lastRound() {
        return detail(ROUND, -1);
    }

    private int detail(String name, int atFirst) {
        return Optional.ofNullable(log.history().replied(sha256).get(name))
                .map(Integer::valueOf)
                .orElse(atFirst);
    }

    @Override
    public void record(RoundReply reply) {
        String content = reply.update()
                .map(update -> "the U-Net's weights, "
                        + Float.BYTES * update.weights().size() + " bytes, from " + update.patients() + " patients")
                .or(() -> reply.score().map(SiteScore::toString))
                .orElse("neither scores nor weights");
        String intensities = switch (reply.intensities()) {
            case UNCHECKED -> "";
            case MATCH -> "; that the synthetic intensities show no clear mismatch";
            case MISMATCH -> "; that the synthetic intensities show a clear mismatch";
        };
        log.append(AuditEntry.ofWorker(run, AuditEvent.REPLIED, content + intensities)
                .withDetails(Map.of(
                        ROUND,
                        Integer.toString(reply.round()),
                        SentTotals.SCORES,
                        Integer.toString(
                                detail(SentTotals.SCORES, 0) + (reply.score().isPresent() ? 1 : 0)),
                        SentTotals.UPDATES,
                        Integer.toString(
                                detail(SentTotals.UPDATES, 0) + (reply.update().isPresent() ? 1 : 0)))));
    }
}
