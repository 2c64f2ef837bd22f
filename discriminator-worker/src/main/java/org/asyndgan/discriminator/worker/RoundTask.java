package org.asyndgan.discriminator.worker;

import java.time.Duration;
import java.util.function.LongSupplier;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.discriminator.algorithm.round.SiteRounds;
import org.asyndgan.runtime.RunTask;

/** Runs a site's rounds until it has the final model, or the trainer has been silent for too long. */
final class RoundTask implements RunTask {

    /** Long enough for a trainer that fails before a weekend. */
    static final Duration MAX_SILENCE = Duration.ofDays(4);

    private final SiteRounds rounds;
    private final LongSupplier nanoTime;
    private final Observer observer;
    private long workedAt;
    private boolean isInterrupted;

    RoundTask(SiteRounds rounds, LongSupplier nanoTime, Observer observer) {
        this.rounds = rounds;
        this.nanoTime = nanoTime;
        this.observer = observer;
        this.workedAt = nanoTime.getAsLong();
    }

    @Override
    public int pollOnce() {
        try {
            observer.working(rounds.activity());
            int work = rounds.pollOnce();
            workedAt = work > 0 ? nanoTime.getAsLong() : workedAt;
            return work;
        } catch (ConsentEndedException e) {
            isInterrupted = true;
        } catch (RuntimeException e) {
            isInterrupted = true;
            if (e instanceof CodedException coded && coded.code() == ErrorCode.TRAINING_DIVERGED) {
                // A worker that serves only this run exits next.
                rounds.leave();
            }
            observer.failed(e);
        }
        return 0;
    }

    @Override
    public boolean isDone() {
        return !isInterrupted && (rounds.isDone() || nanoTime.getAsLong() - workedAt > MAX_SILENCE.toNanos());
    }

    /** Also called if the run was closed by a decline or an error. */
    @Override
    public void finish() {
        rounds.leave();
        observer.finished();
    }

    @Override
    public void leave() {
        observer.left();
    }

    /** Receives the progress and the end of the task. */
    interface Observer {

        void working(String activity);

        /** Pauses or abandons the run, or throws the error. */
        void failed(RuntimeException error);

        void finished();

        void left();
    }
}
