package org.asyndgan.discriminator.algorithm.round;

import java.util.List;
import java.util.Optional;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.imaging.intensity.IntensityVerdict;
import org.asyndgan.protocol.RoundReply;
import org.asyndgan.protocol.SiteScore;
import org.asyndgan.protocol.port.SiteRoundLog;
import org.asyndgan.runtime.checkpoint.Snapshot;
import org.asyndgan.runtime.checkpoint.SnapshotStore;

/**
 * Sends at most one distinct reply per round, in rising order, whatever the centre does to the topics.
 *
 * <p>A reply is saved, then recorded in the audit log, and only then sent. After a crash it is sent again unchanged.
 */
public final class ReplyOutbox {

    private final SiteRoundLog log;
    private final Ledger ledger;
    private final SnapshotStore store;

    public ReplyOutbox(SiteRoundLog log, Ledger ledger, SnapshotStore store) {
        this.log = log;
        this.ledger = ledger;
        this.store = store;
    }

    /** The round of the latest reply; -1 before the first. */
    int lastRound() {
        return ledger.lastRound();
    }

    void send(RoundReply reply) {
        if (reply.round() <= lastRound()) {
            throw new IllegalStateException("Round " + reply.round() + " has already been answered");
        }
        log.requireOpen();
        var saved = new SavedReply(
                reply.round(),
                reply.revision(),
                reply.score().stream().toList(),
                reply.update().map(RoundReply.Update::patients).orElse(0),
                reply.keptModel().stream().boxed().toList(),
                reply.intensities());
        float[] weights =
                reply.update().map(update -> update.weights().toArray()).orElse(new float[0]);
        store.save(reply.round(), Snapshot.of(saved).with(Snapshot.WEIGHTS, () -> weights));
        ledger.record(reply);
        log.send(reply, log::requireOpen);
    }

    /** Sends the latest reply again if the topic lacks it, but without weights if the site no longer sends any. */
    void recover(boolean sendsWeights) {
        if (log.lastReply() < lastRound()) {
            RoundReply reply = store.latest(SavedReply.class)
                    .filter(saved -> saved.state().round() == lastRound())
                    .map(saved -> restore(saved, sendsWeights))
                    .orElse(RoundReply.empty(lastRound(), 0).withSendsWeights(sendsWeights));
            log.send(reply, log::requireOpen);
        }
    }

    private static RoundReply restore(Snapshot<SavedReply> snapshot, boolean sendsWeights) {
        SavedReply saved = snapshot.state();
        float[] weights = snapshot.tensor(Snapshot.WEIGHTS);
        return new RoundReply(
                saved.round(),
                saved.revision(),
                saved.score().stream().findFirst(),
                sendsWeights && saved.patients() > 0
                        ? Optional.of(
                                new RoundReply.Update(saved.patients(), FloatTensor.adopt(weights, weights.length)))
                        : Optional.empty(),
                saved.keptModel().stream().mapToLong(Long::longValue).findFirst(),
                sendsWeights,
                /* leaves= */ false,
                saved.intensities());
    }

    /** The site's audit log, which outlasts the run's other state. */
    public interface Ledger {

        /** The round of the latest recorded reply; -1 if there is none. */
        int lastRound();

        /** Records durably that a reply is about to leave, or throws. */
        void record(RoundReply reply);
    }

    /** A reply without its weights. It has at most one score and one checksum, and 0 patients if it has no update. */
    record SavedReply(
            int round,
            int revision,
            List<SiteScore> score,
            int patients,
            List<Long> keptModel,
            IntensityVerdict intensities) {}
}
