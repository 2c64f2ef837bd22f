package org.asyndgan.generator.algorithm.folding;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.asyndgan.nn.network.Network;
import org.asyndgan.nn.network.SavedPass;
import org.asyndgan.protocol.BatchId;

/** Keeps the activations of forward passes, so that a late gradient needs no second forward pass. */
final class ActivationCache {

    private final Network network;
    private final boolean keepsEarlier;
    private final Map<List<BatchId>, SavedPass> earlier = new HashMap<>();
    private List<BatchId> last = List.of();

    /** If {@code keepsEarlier} is true, earlier passes stay cached when a new one starts, if memory allows. */
    ActivationCache(Network network, boolean keepsEarlier) {
        this.network = network;
        this.keepsEarlier = keepsEarlier;
    }

    /** Must be called before each forward pass, with the batches of that pass (possibly none). */
    void begin(List<BatchId> batches) {
        if (keepsEarlier && !last.isEmpty()) {
            network.keep().ifPresent(this::keepLast);
        }
        last = batches;
    }

    private void keepLast(SavedPass pass) {
        // Free the older pass of a regenerated batch, or this pass if its batches are already closed.
        SavedPass needless = last.isEmpty() ? pass : earlier.put(last, pass);
        if (needless != null) {
            needless.close();
        }
    }

    /** Restores the forward pass of these batches; returns false if it has to be recomputed. */
    boolean resume(List<BatchId> batches) {
        if (batches.equals(last)) {
            return true;
        }
        SavedPass pass = earlier.remove(batches);
        if (pass == null) {
            return false;
        }
        pass.resume().ifPresent(this::keepLast);
        last = batches;
        return true;
    }

    /** Marks the batches of the last pass as closed. */
    void endLast() {
        last = List.of();
    }

    /** Frees every pass that contains a batch outside this set. */
    void keep(Set<BatchId> foldable) {
        forget(batches -> !foldable.containsAll(batches));
    }

    void clear() {
        last = List.of();
        forget(batches -> true);
    }

    private void forget(Predicate<List<BatchId>> isOver) {
        List<List<BatchId>> over = earlier.keySet().stream().filter(isOver).toList();
        over.forEach(batches -> earlier.remove(batches).close());
    }
}
