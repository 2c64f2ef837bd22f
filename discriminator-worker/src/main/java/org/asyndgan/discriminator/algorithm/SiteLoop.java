package org.asyndgan.discriminator.algorithm;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.discriminator.algorithm.copycheck.CopyAlarm;
import org.asyndgan.discriminator.algorithm.copycheck.CopyCheck;
import org.asyndgan.discriminator.algorithm.denoiser.SiteDenoiser;
import org.asyndgan.discriminator.algorithm.gradient.Responder;
import org.asyndgan.discriminator.algorithm.gradient.SiteDiscriminator;
import org.asyndgan.protocol.CopyCheckStatus;
import org.asyndgan.protocol.LogLostException;
import org.asyndgan.protocol.Participation;
import org.asyndgan.protocol.ParticipationState;
import org.asyndgan.protocol.SiteAnswer;
import org.asyndgan.protocol.SiteCorrection;
import org.asyndgan.protocol.SiteRefusal;
import org.asyndgan.protocol.SyntheticBatch;
import org.asyndgan.protocol.port.SiteInbox;
import org.asyndgan.protocol.port.SiteOutbox;
import org.asyndgan.runtime.checkpoint.Snapshot;
import org.asyndgan.runtime.checkpoint.SnapshotSchedule;

/**
 * A site's duty cycle: reads synthetic batches and sends one answer for each. The denoiser answers draft batches,
 * and the discriminator all others. Not thread-safe.
 *
 * <p>The centre controls the log, including its offsets, so the loop trusts only its {@link AnswerJournal}:
 *
 * <ul>
 *   <li>A gradient is sent only after its batch has passed the copy check and is in the journal.
 *   <li>After a restart the loop restores its latest snapshot and replays exactly the batches in the journal.
 *   <li>If it cannot replay them, D warms up again, so that no weights answer two different batches.
 *   <li>If the log contradicts the journal, the site pauses (ADG-451).
 * </ul>
 *
 * <p>Discard the loop after an exception, because its state may be ahead of the log.
 */
public final class SiteLoop {

    /** How often in a run retention may prevent a replay. Without a limit, the centre could force endless warm-ups. */
    private static final int MAX_LOST_REPLAYS = 3;

    private static final String LOST_IN_RESTART = "was being answered when the site restarted";

    private final SiteDiscriminator discriminator;
    private final SiteDenoiser denoiser;
    private final Optional<CopyCheck> copyCheck;
    private final String session;
    private final boolean sendsRealScores;
    private final SiteInbox inbox;
    private final SiteOutbox outbox;
    private final SnapshotSchedule snapshots;
    private final AnswerJournal journal;
    private final LongSupplier nanoTime;
    private final SiteObserver observer;
    private final Deque<SiteInbox.Delivery> unread = new ArrayDeque<>();
    private Participation participation = new Participation(ParticipationState.LEFT, "has not joined yet");

    /** The next offset to read. */
    private long position;

    /** The position of the last answer in the log, according to the brokers. */
    private long logged;

    private long replayed;
    private int lostReplays;
    private long snapshotNumber;
    private long snapshotPosition;

    /**
     * Creates a loop; call {@link #recover} before polling.
     *
     * @param session a random id, regenerated whenever the worker starts
     * @param sendsRealScores whether the discriminator's loss leaves the site
     * @param nanoTime monotonic clock, used only to measure computing times
     * @throws IllegalArgumentException if the site has answered from another denoiser
     */
    public <L extends SiteInbox & SiteOutbox> SiteLoop(
            SiteDiscriminator discriminator,
            SiteDenoiser denoiser,
            Optional<CopyCheck> copyCheck,
            String session,
            boolean sendsRealScores,
            L link,
            SnapshotSchedule snapshots,
            AnswerJournal journal,
            LongSupplier nanoTime,
            SiteObserver observer) {
        if (denoiser.isLoaded() && !journal.allowsDenoiser(denoiser.fingerprint())) {
            throw new IllegalArgumentException("The site has answered from another denoiser; leave this one out");
        }
        this.discriminator = discriminator;
        this.denoiser = denoiser;
        this.copyCheck = copyCheck;
        this.session = session;
        this.sendsRealScores = sendsRealScores;
        this.inbox = link;
        this.outbox = link;
        this.snapshots = snapshots;
        this.journal = journal;
        this.nanoTime = nanoTime;
        this.observer = observer;
    }

    /** Restores the latest snapshot and joins the run. Must be called first; subsequent polls replay the rest. */
    public void recover() {
        snapshots.latest(SiteState.class).ifPresent(this::restore);
        transitionTo(Participation.JOINED);
        journal.claim();
        logged = outbox.answered();
        if (position > journal.position() || logged > journal.position()) {
            pause("the log or a snapshot has answers that the site has not recorded");
            skipReplay();
        } else if (!journal.agreesWith(logged)) {
            contradict("the log has lost answers that the site has sent");
        } else if (!isReplaying()) {
            endReplay();
        } else if (denoiser.answers() < journal.drafts() && !denoiser.isLoaded()) {
            observer.lost(position, journal.position(), "the site no longer has its denoiser");
            skipReplay();
        } else if (journal.canReplayAfter(answers())) {
            seek(position);
        } else {
            observer.lost(position, journal.position(), "the engine has changed, or the snapshot is too old");
            skipReplay();
        }
    }

    private void restore(Snapshot<SiteState> snapshot) {
        SiteState state = snapshot.state();
        discriminator.restore(new Snapshot<>(state.discriminator(), snapshot.tensors()));
        denoiser.skipTo(state.draftAnswers());
        copyCheck.ifPresent(check -> check.restore(state.copyCheck()));
        position = state.position();
        lostReplays = state.lostReplays();
        snapshotNumber = state.number();
        snapshotPosition = position;
    }

    /**
     * Processes at most one batch, so that the caller can stop between batches.
     *
     * @return 0 if there was nothing to do
     */
    public int pollOnce() {
        if (isJoined() && unread.isEmpty()) {
            fetch();
        }
        if (!isJoined() || unread.isEmpty()) {
            return 0;
        }
        SiteInbox.Delivery next = unread.remove();
        if (next.offset() < position || next.offset() == Long.MAX_VALUE) {
            contradict("the log has delivered offset " + next.offset() + " at position " + position);
        } else if (isReplaying()) {
            replay(next);
        } else {
            switch (next) {
                case SiteInbox.Received received -> answer(received);
                case SiteInbox.Invalid(long offset, String reason) -> refuseAll(offset + 1, reason);
                case SiteInbox.Missed(long offset) ->
                    refuseAll(offset + 1, "was deleted by retention before the site read it");
            }
        }
        if (snapshots.isDue()) {
            snapshot();
        }
        return 1;
    }

    private void fetch() {
        try {
            unread.addAll(inbox.poll());
        } catch (LogLostException e) {
            contradict("the log has lost records that the site has read");
        }
    }

    private void answer(SiteInbox.Received received) {
        long start = nanoTime.getAsLong();
        if (!passesCopyCheck(received)) {
            return;
        }
        long stepsBefore = discriminator.steps();
        switch (answerOrLeave(received.batch())) {
            case SiteCorrection correction -> {
                outbox.requireOpen();
                journal.addGradient(received, stepsBefore, discriminator.steps(), denoiser.fingerprint(), logged);
                position = received.offset() + 1;
                send(received.batch(), correction, start);
            }
            case SiteRefusal refusal -> refuse(received.offset() + 1, refusal);
        }
    }

    /**
     * Pauses if a batch raises an alarm.
     *
     * <p>The batch is then refused, so that it cannot pause the site again. The pause is recorded first, so that a
     * crash cannot lose it.
     */
    private boolean passesCopyCheck(SiteInbox.Received received) {
        Responder responder = responderFor(received.batch());
        if (copyCheck.isEmpty() || !responder.accepts(received.batch())) {
            return true;
        }
        SyntheticBatch revealed = responder.revealedBy(received.batch());
        CopyCheck check = copyCheck.get();
        // Meanwhile, D computes the part of its step that can still be discarded.
        Optional<CopyAlarm> alarm = Overlap.run(
                "copy-check",
                () -> check.check(revealed),
                () -> responder.prepare(received.batch()),
                result -> result.ifPresent(raised -> report(raised, received)));
        return alarm.isEmpty();
    }

    private void report(CopyAlarm alarm, SiteInbox.Received received) {
        transitionTo(Participation.COPY_ALARM);
        observer.copyAlarm(alarm);
        String reason = "has raised a copy check alarm (" + ErrorCode.COPY_ALARM + ")";
        refuse(received.offset() + 1, new SiteRefusal(received.batch().id(), reason));
        snapshot();
    }

    private void replay(SiteInbox.Delivery next) {
        long answers = answers();
        if (next.offset() < journal.offsetAfter(answers)) {
            // This record was refused.
            position = next.offset() + 1;
            return;
        }
        switch (next) {
            case SiteInbox.Received received
            when journal.contains(answers, discriminator.steps(), received) -> retrain(received);
            case SiteInbox.Received _, SiteInbox.Invalid _ ->
                contradict("the record at offset " + next.offset() + " is not the batch that the site has answered");
            case SiteInbox.Missed missed -> skipDeleted(missed);
        }
    }

    private void skipDeleted(SiteInbox.Missed next) {
        if (++lostReplays > MAX_LOST_REPLAYS) {
            contradict("batches that a replay needs have been deleted " + lostReplays + " times");
        } else {
            observer.lost(position, journal.position(), "retention has deleted batches that a replay needs");
            position = next.offset() + 1;
            skipReplay();
        }
    }

    /** Repeats a step. The latest gradient is sent again, with the same bits, if it has not reached the log. */
    private void retrain(SiteInbox.Received received) {
        SyntheticBatch batch = received.batch();
        long start = nanoTime.getAsLong();
        Responder responder = responderFor(batch);
        SyntheticBatch revealed = responder.revealedBy(batch);
        boolean passes = copyCheck.isEmpty()
                || Overlap.run(
                        "copy-check", () -> copyCheck.get().passesAgain(revealed), () -> responder.prepare(batch));
        SiteAnswer answer = answerOrLeave(batch);
        position = received.offset() + 1;
        replayed++;
        if (position == journal.position() && logged < position) {
            switch (answer) {
                case SiteCorrection correction when passes -> send(batch, correction, start);
                case SiteCorrection _, SiteRefusal _ -> refuseAll(position, LOST_IN_RESTART);
            }
        }
        if (!isReplaying()) {
            endReplay();
        }
    }

    /** Continues after the latest record that was answered or refused. */
    private void endReplay() {
        if (position < journal.position() && logged < journal.position()) {
            refuseAll(journal.position(), LOST_IN_RESTART);
        }
        seek(journal.position());
        observer.started(position, replayed);
    }

    /** Pauses, and brings the state and the log into agreement, so that the site can continue when it is resumed. */
    private void contradict(String reason) {
        pause(reason);
        if (isReplaying()) {
            skipReplay();
        } else {
            refuseAll(journal.position(), "contradicts the site's records (" + ErrorCode.LOG_CONTRADICTED + ")");
            snapshot();
        }
    }

    private void pause(String reason) {
        observer.contradicted(reason);
        transitionTo(Participation.LOG_CONTRADICTED);
    }

    /**
     * Replaces the rest of the replay with a new warm-up. The site pauses if it cannot save the result, because the
     * centre could otherwise return it to the old snapshot any number of times.
     */
    private void skipReplay() {
        long end = Math.max(position, Math.max(logged, journal.position()));
        if (logged != end || journal.position() != end) {
            refuseAll(end, LOST_IN_RESTART);
        }
        // The centre can make a write fail, so none may come between the warm-up and its snapshot.
        discriminator.skipTo(journal.count() - journal.drafts(), journal.steps());
        denoiser.skipTo(journal.drafts());
        position = end;
        if (!save() && isJoined()) {
            transitionTo(Participation.STATE_NOT_SAVED);
        }
        if (isJoined()) {
            endReplay();
        }
    }

    private void seek(long offset) {
        position = offset;
        unread.clear();
        inbox.startAt(offset);
    }

    /** Answers a batch. If D diverges or a limit is reached, the site fails without saving and the run continues. */
    private SiteAnswer answerOrLeave(SyntheticBatch batch) {
        try {
            return responderFor(batch).answer(batch);
        } catch (CodedException e) {
            if (e.code() == ErrorCode.TRAINING_DIVERGED || e.code() == ErrorCode.ANSWER_LIMIT) {
                transitionTo(Participation.failed(e.code()));
            }
            throw e;
        }
    }

    private void send(SyntheticBatch batch, SiteCorrection correction, long startNanos) {
        Duration computeTime = Duration.ofNanos(nanoTime.getAsLong() - startNanos);
        outbox.answer(sendsRealScores ? correction : correction.withoutRealImages(), position);
        logged = position;
        if (batch.isDraft()) {
            observer.denoised(batch);
        } else {
            observer.answered(batch, correction, discriminator.scores(), computeTime);
        }
        responderFor(batch).learnAhead();
    }

    private void refuseAll(long end, String reason) {
        refuse(end, SiteRefusal.ofAll(discriminator.masks().site(), reason));
    }

    private void refuse(long end, SiteRefusal refusal) {
        if (isJoined()) {
            outbox.requireOpen();
        }
        journal.addRefusal(end, answers(), denoiser.answers(), logged);
        position = end;
        outbox.answer(refusal, position);
        logged = position;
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
            if (isJoined()) {
                outbox.share(discriminator.masks().all(), outbox::requireOpen);
            }
            present();
        }
    }

    private void present() {
        CopyCheckStatus copies = copyCheck.map(CopyCheck::status).orElse(CopyCheckStatus.OFF);
        outbox.present(discriminator
                .masks()
                .manifest(session, participation, copies, denoiser.isLoaded(), denoiser.keptSteps()));
    }

    private boolean isJoined() {
        return participation.is(ParticipationState.JOINED);
    }

    /** Saves the state now, unless nothing has been read since the latest snapshot. */
    public void snapshot() {
        if (position != snapshotPosition) {
            save();
        }
    }

    private boolean save() {
        Snapshot<SiteDiscriminator.State> network = discriminator.snapshot();
        CopyCheck.State counts = copyCheck.map(CopyCheck::state).orElse(CopyCheck.State.INITIAL);
        var state = new SiteState(++snapshotNumber, position, lostReplays, denoiser.answers(), network.state(), counts);
        boolean isSaved = snapshots.replace(snapshotNumber, new Snapshot<>(state, network.tensors()));
        if (isSaved) {
            snapshotPosition = position;
        }
        return isSaved;
    }

    private Responder responderFor(SyntheticBatch batch) {
        return batch.isDraft() ? denoiser : discriminator;
    }

    /** The number of gradients of both kinds, as the journal counts them. */
    private long answers() {
        return denoiser.answers() + discriminator.answers();
    }

    /** Whether the site has yet to repeat gradients that were sent before the restart. */
    private boolean isReplaying() {
        return answers() < journal.count();
    }
}
