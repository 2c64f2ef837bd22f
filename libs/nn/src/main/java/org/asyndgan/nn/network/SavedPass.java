package org.asyndgan.nn.network;

import java.util.Optional;

/**
 * The saved activations of a forward pass, which allow a later backward pass without recomputation.
 *
 * <p>Use it only on its network's thread. Closing the network releases it.
 */
public interface SavedPass extends AutoCloseable {

    /**
     * Makes this the network's last forward pass again. Its backward pass needs the parameters that it was computed
     * with.
     *
     * @return the previous last pass, if any, which is now saved instead
     * @throws IllegalStateException if it was already resumed or closed
     */
    Optional<SavedPass> resume();

    /** Releases the buffers for reuse. */
    @Override
    void close();
}
