package org.asyndgan.runtime.checkpoint;

import java.time.Duration;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * Decides when a worker's state is saved: immediately if there is no snapshot, then once per minute.
 *
 * <p>A failure, such as a full disk, is reported but not fatal, because the state can be rebuilt from the log. Not
 * thread-safe.
 */
public final class SnapshotSchedule {

    /** Delay between the end of one attempt and the next attempt. */
    public static final Duration INTERVAL = Duration.ofMinutes(1);

    private final SnapshotStore store;
    private final LongSupplier nanoTime;
    private final Observer observer;
    private long savedStep = -1;
    private long dueNanos;

    /** Creates a schedule driven by the monotonic clock {@code nanoTime}. */
    public SnapshotSchedule(SnapshotStore store, LongSupplier nanoTime, Observer observer) {
        this.store = store;
        this.nanoTime = nanoTime;
        this.observer = observer;
        this.dueNanos = nanoTime.getAsLong();
    }

    /** A schedule that saves nothing, for training that is never resumed. */
    public static SnapshotSchedule none() {
        return new SnapshotSchedule(SnapshotStore.NONE, () -> 0, new Observer() {});
    }

    /** Reads the latest intact snapshot; see {@link SnapshotStore#latest}. */
    public <S> Optional<Snapshot<S>> latest(Class<S> state) {
        Optional<Snapshot<S>> latest = store.latest(state);
        latest.ifPresent(found -> beginInterval());
        return latest;
    }

    public boolean isDue() {
        return nanoTime.getAsLong() - dueNanos >= 0;
    }

    /** Saves the state, unless this step has just been saved. */
    public void save(long step, Snapshot<?> snapshot) {
        if (step != savedStep) {
            replace(step, snapshot);
        }
        beginInterval();
    }

    /** Saves the state even if this step has already been saved; returns whether that succeeded. */
    public boolean replace(long step, Snapshot<?> snapshot) {
        try {
            store.save(step, snapshot);
            savedStep = step;
            observer.snapshotted(step);
        } catch (SnapshotException e) {
            savedStep = -1;
            observer.snapshotFailed(step, e.getMessage());
        }
        beginInterval();
        return savedStep == step;
    }

    /** See {@link SnapshotStore#keepOnlyLatest}. */
    public void keepOnlyLatest() {
        store.keepOnlyLatest();
    }

    private void beginInterval() {
        dueNanos = nanoTime.getAsLong() + INTERVAL.toNanos();
    }

    /** Receives the outcome of each attempt. */
    public interface Observer {

        /** Called when a snapshot of this step has been written to disk. */
        default void snapshotted(long step) {}

        /** Called when a snapshot of this step could not be written. The worker continues. */
        default void snapshotFailed(long step, String why) {}
    }
}
