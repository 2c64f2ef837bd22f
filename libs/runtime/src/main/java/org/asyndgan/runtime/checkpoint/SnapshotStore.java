package org.asyndgan.runtime.checkpoint;

import java.util.Optional;

/** Keeps the snapshots of one worker. */
public interface SnapshotStore {

    SnapshotStore NONE = new SnapshotStore() {

        @Override
        public void save(long step, Snapshot<?> snapshot) {}

        @Override
        public <S> Optional<Snapshot<S>> latest(Class<S> state) {
            return Optional.empty();
        }
    };

    /**
     * Writes a snapshot, replacing an existing one of the same step. The snapshot is durable when this method returns.
     *
     * @param step the sort key of snapshots, at least 0
     * @throws SnapshotException ADG-301 if it cannot be written; earlier ones are untouched
     */
    void save(long step, Snapshot<?> snapshot);

    /** Removes all snapshots but the latest, once the training that they could resume has ended. */
    default void keepOnlyLatest() {}

    /**
     * Reads the latest snapshot that is not damaged.
     *
     * @return empty if there is no snapshot at all
     * @throws SnapshotException ADG-302 if all snapshots are damaged, ADG-305 if its state has other fields, ADG-306 if
     *     it belongs to a different training run
     */
    <S> Optional<Snapshot<S>> latest(Class<S> state);
}
