package org.asyndgan.nn.backend;

import org.asyndgan.base.CodedException;
import org.asyndgan.nn.graph.Graph;

/** A library that evaluates networks on one device. Thread-safe. */
public interface Backend {

    /** Returns a one-line description for the start-up log. */
    String describe();

    /**
     * Identifies what bitwise reproducibility depends on: backend, versions, device type and thread count. Snapshots
     * record it.
     */
    String fingerprint();

    /** Whether native memory is host memory, as opposed to device memory. */
    default boolean isOnHost() {
        return true;
    }

    /** Creates a network with weights initialised from the seed; the caller closes it. */
    Execution open(Graph network, long seed);

    /**
     * Estimates the memory to train a network with Adam on one input shape.
     *
     * @param parameters parameter count
     * @param largest element count of the largest parameter tensor
     * @param mapBytes size of all feature maps and their gradients
     * @param operandBytes size of all convolution operands
     */
    MemoryEstimate memory(long parameters, long largest, long mapBytes, long operandBytes);

    /** Returns where {@link StoredVector}s of this total size are kept; by default outside the heap. */
    default MemoryEstimate memoryOfVectors(long bytes) {
        return new MemoryEstimate(0, bytes);
    }

    /** The service interface for backends in other modules. */
    interface Provider {

        /** The backend's name in settings. */
        String name();

        /**
         * Loads the backend.
         *
         * @param device {@code cpu} or {@code cuda}
         * @throws CodedException if this machine has no such device, or its libraries cannot be loaded
         */
        Backend start(String device);
    }
}
