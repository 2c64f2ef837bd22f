package org.asyndgan.core.generator;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.asyndgan.core.protocol.BatchId;
import org.asyndgan.nn.network.Network;
import org.asyndgan.nn.network.SavedPass;

/** Keeps the activations of forward passes, so that a late gradient needs no second forward pass. */
final class ActivationCache {

    private final Network network;
    private final boolean keepsEarlier;
    private final Map<List<BatchId>, SavedPass> earlier = new HashMap<>();
    private List<BatchId> last = List.of();

    /** @param keepsEarlier whether passes are kept when the next one begins, as far as memory allows */
    ActivationCache(Network network, boolean keepsEarlier) {
        this.network = network;
        this.keepsEarlier = keepsEarlier;
    }

    /** To be called before each forward pass, with its batches, if it has any. */
    void begin(List<BatchId> batches) {
        if (keepsEarlier && !last.isEmpty()) {
            network.keep().ifPresent(this::keepLast);
        }
        last = batches;
    }

    private void keepLast(SavedPass pass) {
        // Batches that are drawn again have an older pass, and those that are closed need none.
        SavedPass needless = last.isEmpty() ? pass : earlier.put(last, pass);
        if (needless != null) {
            needless.close();
        }
    }

    /** Makes the pass of these batches the last one again; false if it has to be repeated. */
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

    /** The batches of the last pass are closed. */
    void endLast() {
        last = List.of();
    }

    /** Frees every pass that has a batch other than these. */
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
