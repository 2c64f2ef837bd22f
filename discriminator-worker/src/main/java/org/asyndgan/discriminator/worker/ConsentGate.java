package org.asyndgan.discriminator.worker;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.asyndgan.discriminator.stage.Facts;
import org.asyndgan.discriminator.stage.SiteStage;
import org.asyndgan.protocol.ParticipationState;
import org.asyndgan.protocol.RoundNetwork;
import org.asyndgan.protocol.RoundReply;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.SharedMask;
import org.asyndgan.protocol.SiteAnswer;
import org.asyndgan.protocol.SiteCorrection;
import org.asyndgan.protocol.SiteManifest;
import org.asyndgan.protocol.SiteRefusal;
import org.asyndgan.protocol.port.SiteInbox;
import org.asyndgan.protocol.port.SiteOutbox;
import org.asyndgan.protocol.port.SiteRoundLog;

/**
 * The one way by which a site's data reaches the centre. Before every write it reads the latest decisions, and lets masks and
 * answers through only in the stage {@link SiteStage.Answering}, and replies only in {@link SiteStage.Rounds}.
 *
 * <p>Three things need no consent, because they say only that the site does not take part: its state, the refusal of the batch
 * that has made it pause, and its notice to the trainer that it leaves.
 */
final class ConsentGate {

    private final SiteDriver driver;

    ConsentGate(SiteDriver driver) {
        this.driver = driver;
    }

    /** Unwinds work that was about to send. The stage has already changed, and the caller must discard that work. */
    static final class Shut extends RuntimeException {
        private static final long serialVersionUID = 1;
    }

    void require(SiteStage.Working stage) {
        if (!driver.observe(Facts.Observed.NOTHING).equals(stage)) {
            throw new Shut();
        }
    }

    /** @param beforeSharing runs once the masks may leave */
    <L extends SiteInbox & SiteOutbox> Batches around(L link, Runnable beforeSharing) {
        return new Batches(link, link, beforeSharing);
    }

    SiteRoundLog around(SiteRoundLog log, RunSettings run) {
        return new Replies(log, RoundReply.leaving(run));
    }

    /** The topics of the batches and their answers, for one loop. */
    final class Batches implements SiteInbox, SiteOutbox {

        private final SiteInbox inbox;
        private final SiteOutbox outbox;
        private final Runnable beforeSharing;
        private boolean hasJoined;
        private boolean hasLeft;

        private Batches(SiteInbox inbox, SiteOutbox outbox, Runnable beforeSharing) {
            this.inbox = inbox;
            this.outbox = outbox;
            this.beforeSharing = beforeSharing;
        }

        @Override
        public void requireOpen() {
            require(new SiteStage.Answering());
        }

        @Override
        public void share(List<SharedMask> masks, Runnable check) {
            requireOpen();
            driver.join();
            beforeSharing.run();
            outbox.share(masks, () -> {
                requireOpen();
                check.run();
            });
        }

        /** A manifest counts the site's images, so only the state leaves unless the centre already has those counts. */
        @Override
        public void present(SiteManifest manifest) {
            if (manifest.participation().is(ParticipationState.JOINED)) {
                requireOpen();
                hasJoined = true;
            } else {
                driver.leave(manifest.participation());
                hasLeft = true;
            }
            outbox.present(
                    hasJoined
                            ? manifest
                            : SiteManifest.stateOnly(manifest.site(), manifest.session(), manifest.participation()));
        }

        @Override
        public void answer(SiteAnswer answer, long position) {
            boolean needsConsent = switch (answer) {
                case SiteCorrection _ -> true;
                case SiteRefusal _ -> !hasLeft;
            };
            if (needsConsent) {
                requireOpen();
            }
            outbox.answer(answer, position);
        }

        @Override
        public long answered() {
            return outbox.answered();
        }

        @Override
        public void startAt(long offset) {
            inbox.startAt(offset);
        }

        @Override
        public List<Delivery> poll() {
            return inbox.poll();
        }
    }

    private final class Replies implements SiteRoundLog {

        private final SiteRoundLog log;
        private final RoundReply leaving;

        Replies(SiteRoundLog log, RoundReply leaving) {
            this.log = log;
            this.leaving = leaving;
        }

        @Override
        public void requireOpen() {
            require(new SiteStage.Rounds());
        }

        @Override
        public void send(RoundReply reply, Runnable check) {
            Runnable consent = reply.equals(leaving) ? () -> {} : this::requireOpen;
            consent.run();
            log.send(reply, () -> {
                consent.run();
                check.run();
            });
        }

        @Override
        public Optional<RoundNetwork> poll(Duration wait) {
            return log.poll(wait);
        }

        @Override
        public int lastReply() {
            return log.lastReply();
        }
    }
}
