package org.asyndgan.core.site;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.core.checkpoint.SnapshotSchedule;
import org.asyndgan.core.protocol.CopyCheckStatus;
import org.asyndgan.core.protocol.Participation;
import org.asyndgan.core.protocol.ParticipationState;
import org.asyndgan.core.protocol.SiteAnswer;
import org.asyndgan.core.protocol.SiteGradient;
import org.asyndgan.core.protocol.SiteRefusal;
import org.asyndgan.core.protocol.SyntheticBatch;

/**
 * A site's duty cycle on one thread: reads synthetic batches and sends one answer for each.
 *
 * <p>After a restart the loop resumes from its latest snapshot and does not resend answers that are already in the log.
 * Discard the loop after an exception, because its state may be ahead of the log.
 */
public final class SiteLoop {

    private final SiteDiscriminator discriminator;
    private final Optional<CopyCheck> copyCheck;
    private final String session;
    private final boolean sendsRealScores;
    private final SiteInbox inbox;
    private final SiteOutbox outbox;
    private final SnapshotSchedule snapshots;
    private final AnswerCounter sent;
    private final LongSupplier nanoTime;
    private final SiteObserver observer;
    private final Deque<SiteInbox.Delivery> unread = new ArrayDeque<>();
    private Participation participation = new Participation(ParticipationState.LEFT, "has not joined yet");

    /** The next offset to read. */
    private long position;

    /** The batches before this position had already been answered at start-up. */
    private long answered;

    private long replayed;

    /**
     * Creates a loop; call {@link #recover} before polling.
     *
     * @param session a random id, regenerated whenever the worker starts
     * @param sendsRealScores whether losses and scores of real images, and computing times, leave the site
     * @param nanoTime monotonic clock, used only to measure computing times
     * @throws IllegalArgumentException if real scores or the copy check are combined with differential privacy
     */
    public <L extends SiteInbox & SiteOutbox> SiteLoop(
            SiteDiscriminator discriminator,
            Optional<CopyCheck> copyCheck,
            String session,
            boolean sendsRealScores,
            L link,
            SnapshotSchedule snapshots,
            AnswerCounter sent,
            LongSupplier nanoTime,
            SiteObserver observer) {
        if (sendsRealScores && discriminator.privacy().isPresent()) {
            throw new IllegalArgumentException(
                    "Scores of real images are not covered by differential privacy; leave send-real-scores off");
        }
        if (copyCheck.isPresent() && discriminator.privacy().isPresent()) {
            throw new IllegalArgumentException(
                    "Alarms of the copy check are not covered by differential privacy; turn it off");
        }
        this.discriminator = discriminator;
        this.copyCheck = copyCheck;
        this.session = session;
        this.sendsRealScores = sendsRealScores;
        this.inbox = link;
        this.outbox = link;
        this.snapshots = snapshots;
        this.sent = sent;
        this.nanoTime = nanoTime;
        this.observer = observer;
    }

    /** Restores the latest snapshot and joins the run. Must be called first; subsequent polls replay the rest. */
    public void recover() {
        snapshots.latest(SiteState.class).ifPresent(snapshot -> {
            discriminator.restore(snapshot);
            position = snapshot.state().position();
        });
        transitionTo(Participation.JOINED);
        answered = outbox.answered();
        inbox.startAt(position);
        if (!isReplaying()) {
            observer.started(position, 0);
        }
    }

    /**
     * Processes at most one batch, so that the caller can stop between batches.
     *
     * @return 0 if there was nothing to do
     */
    public int pollOnce() {
        if (isJoined() && unread.isEmpty()) {
            unread.addAll(inbox.poll());
        }
        if (!isJoined() || unread.isEmpty()) {
            return 0;
        }
        boolean wasReplaying = isReplaying();
        SiteInbox.Delivery next = unread.remove();
        if (next instanceof SiteInbox.Received received) {
            if (wasReplaying || passesCopyCheck(received)) {
                take(received);
            }
        } else if (next instanceof SiteInbox.Invalid invalid) {
            refuseAll(invalid, invalid.reason());
        } else {
            skip(next);
        }
        if (wasReplaying && !isReplaying()) {
            observer.started(position, replayed);
        }
        if (snapshots.isDue()) {
            snapshot();
        }
        return 1;
    }

    /**
     * Pauses if a new batch raises an alarm, unless alarms are only reported.
     *
     * <p>The batch is then refused, so that it cannot pause the site again. The pause is published first, so that a
     * crash cannot lose it, and the snapshot prevents a replay from training on the batch.
     */
    private boolean passesCopyCheck(SiteInbox.Received received) {
        if (copyCheck.isEmpty() || !discriminator.accepts(received.batch())) {
            return true;
        }
        CopyCheck check = copyCheck.get();
        boolean isFirst = check.status() != CopyCheckStatus.ALARM;
        Optional<CopyCheck.Alarm> alarm = check.check(received.batch());
        if (alarm.isPresent() && check.mode() == CopyCheck.Mode.PAUSE) {
            transitionTo(Participation.COPY_ALARM);
            observer.copyAlarm(alarm.get());
            position = received.offset() + 1;
            send(new SiteRefusal(
                    received.batch().id(), "has raised a copy check alarm (" + ErrorCode.COPY_ALARM + ")"));
            snapshot();
            return false;
        }
        if (alarm.isPresent() && isFirst) {
            present();
            observer.copyAlarm(alarm.get());
        }
        return true;
    }

    private void take(SiteInbox.Received received) {
        boolean wasAnswered = received.offset() < answered;
        if (!discriminator.pay(received.batch(), wasAnswered)) {
            // Leave the batch unanswered, because the budget may be raised later.
            leave(Participation.BUDGET_SPENT);
            return;
        }
        long start = nanoTime.getAsLong();
        SiteAnswer answer = answerOrLeave(received.batch());
        if (answer instanceof SiteGradient gradient && (!wasAnswered || discriminator.answers() >= sent.count())) {
            // DP-SGD needs no such check, because the ledger charges again for a step with a different history.
            if (discriminator.privacy().isEmpty() && sent.conflictsWith(gradient)) {
                observer.rewound(sent.count());
                discriminator.skipTo(sent.count());
                snapshots.replace(position, discriminator.snapshot(position));
                take(received);
                return;
            }
            sent.add(gradient);
        }
        position = received.offset() + 1;
        if (wasAnswered) {
            replayed++;
        } else if (answer instanceof SiteGradient untimed) {
            SiteGradient gradient = untimed.withComputeMillis((nanoTime.getAsLong() - start) / 1_000_000);
            outbox.answer(sendsRealScores ? gradient : gradient.withoutRealImages(), position);
            observer.answered(received.batch(), gradient);
            discriminator.learnAhead();
        } else if (answer instanceof SiteRefusal refusal) {
            send(refusal);
        }
    }

    /** Answers a batch. If D diverges or hits its limit, the site fails without saving and the run continues. */
    private SiteAnswer answerOrLeave(SyntheticBatch batch) {
        try {
            return discriminator.answer(batch);
        } catch (CodedException e) {
            if (e.code() == ErrorCode.DISCRIMINATOR_DIVERGED || e.code() == ErrorCode.ANSWER_LIMIT) {
                transitionTo(Participation.failed(e.code()));
            }
            throw e;
        }
    }

    /** Skips deleted batches and saves a snapshot, so that no later replay needs them. */
    private void skip(SiteInbox.Delivery missed) {
        if (isReplaying()) {
            observer.lost(position, answered);
            position = answered;
            unread.clear();
            inbox.startAt(position);
        } else {
            refuseAll(missed, "was deleted by retention before the site read it");
        }
        snapshot();
    }

    private void refuseAll(SiteInbox.Delivery delivery, String reason) {
        position = delivery.offset() + 1;
        if (position > answered) {
            send(SiteRefusal.ofAll(discriminator.masks().site(), reason));
        }
    }

    private void send(SiteRefusal refusal) {
        outbox.answer(refusal, position);
        observer.refused(position - 1, refusal.reason());
    }

    /**
     * Saves the state and asks the generator to continue without this site. To rejoin, open a new loop.
     *
     * @param next any state except JOINED. The site's worker stays PAUSED until an operator resumes it
     */
    public void leave(Participation next) {
        snapshot();
        transitionTo(next);
    }

    private void transitionTo(Participation next) {
        if (!next.equals(participation)) {
            participation = participation.transitionTo(next);
            observer.changing(next);
            if (isJoined()) {
                outbox.share(discriminator.masks().all());
            }
            present();
        }
    }

    private void present() {
        CopyCheckStatus copies = copyCheck.map(CopyCheck::status).orElse(CopyCheckStatus.OFF);
        outbox.present(discriminator.masks().manifest(session, participation, copies, discriminator.privacy()));
    }

    private boolean isJoined() {
        return participation.is(ParticipationState.JOINED);
    }

    /** Saves the state now, unless nothing has been read yet. */
    public void snapshot() {
        if (position > 0) {
            snapshots.save(position, discriminator.snapshot(position));
        }
    }

    /** Whether the loop is replaying batches that were answered before the restart. */
    private boolean isReplaying() {
        return position < answered;
    }
}
