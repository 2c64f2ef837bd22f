package org.asyndgan.core.simulation;

import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.core.checkpoint.Snapshot;
import org.asyndgan.core.checkpoint.SnapshotException;
import org.asyndgan.core.checkpoint.SnapshotStore;
import org.asyndgan.core.checkpoint.StateJson;

/** The latest snapshot, in memory, with its state as the JSON of a file. It survives the crash of its worker. */
public final class MemorySnapshots implements SnapshotStore {

    private Snapshot<String> latest;
    private boolean full;

    /** Sets whether the disk is full. */
    public void fill(boolean isFull) {
        full = isFull;
    }

    @Override
    public void save(long step, Snapshot<?> snapshot) {
        if (full) {
            throw new SnapshotException(ErrorCode.SNAPSHOT_NOT_WRITTEN, "No space left on device", null);
        }
        Map<String, Supplier<float[]>> copies = new TreeMap<>();
        snapshot.tensors().forEach((name, tensor) -> {
            float[] copy = tensor.get().clone();
            copies.put(name, copy::clone);
        });
        latest = new Snapshot<>(StateJson.write(snapshot.state()), copies);
    }

    @Override
    public <S> Optional<Snapshot<S>> latest(Class<S> state) {
        return Optional.ofNullable(latest)
                .map(saved -> new Snapshot<>(StateJson.read(saved.state(), state), saved.tensors()));
    }
}
