package org.asyndgan.discriminator.worker;

import java.util.Map;
import java.util.Optional;
import org.asyndgan.discriminator.algorithm.round.ReplyOutbox;
import org.asyndgan.discriminator.approval.AuditEntry;
import org.asyndgan.discriminator.approval.AuditEvent;
import org.asyndgan.discriminator.approval.AuditLog;
import org.asyndgan.protocol.RoundReply;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.SiteScore;

/**
 * Records a site's replies in one run in its audit log.
 *
 * @param sha256 of the run file
 * @param consent throws if the site may no longer send
 */
record ReplyLedger(AuditLog log, RunSettings run, String sha256, Runnable consent) implements ReplyOutbox.Ledger {

    private static final String ROUND = "round";
    private static final String SCORES = "scores";
    private static final String UPDATES = "updates";

    @Override
    public int lastRound() {
        return detail(ROUND, -1);
    }

    /** The number of replies with scores so far. */
    int scores() {
        return detail(SCORES, 0);
    }

    /** The number of replies with weights so far. */
    int updates() {
        return detail(UPDATES, 0);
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
                        ROUND, Integer.toString(reply.round()),
                        SCORES, Integer.toString(scores() + (reply.score().isPresent() ? 1 : 0)),
                        UPDATES, Integer.toString(updates() + (reply.update().isPresent() ? 1 : 0)))));
    }

    @Override
    public void requireConsent() {
        consent.run();
    }
}
