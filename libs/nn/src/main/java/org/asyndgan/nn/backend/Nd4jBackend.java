package org.asyndgan.nn.backend;

import org.asyndgan.nn.graph.Graph;
import org.asyndgan.nn.kernel.NativeLibrary;

/** The default backend: native oneDNN convolutions, and Java loops over heap arrays for all other layers. */
final class Nd4jBackend implements Backend {

    static final String NAME = "nd4j";

    /** The number of heap vectors per network: parameters, gradient, Adam's two moments and a working copy. */
    private static final int COPIES_ON_HEAP = 5;

    @Override
    public String describe() {
        return NativeLibrary.describe();
    }

    @Override
    public String fingerprint() {
        return NativeLibrary.fingerprint();
    }

    @Override
    public Execution open(Graph network, long seed) {
        return new HeapExecution(network, seed);
    }

    @Override
    public MemoryEstimate memoryOfVectors(long bytes) {
        return new MemoryEstimate(bytes, 0);
    }

    @Override
    public MemoryEstimate memory(long parameters, long largest, long mapBytes, long operandBytes) {
        return new MemoryEstimate(
                Float.BYTES * (COPIES_ON_HEAP * parameters + largest) + mapBytes,
                Float.BYTES * (2 * parameters + largest) + operandBytes);
    }
}
