package org.asyndgan.nn.torch;

import org.asyndgan.nn.backend.Backend;
import org.asyndgan.nn.backend.Execution;
import org.asyndgan.nn.backend.MemoryEstimate;
import org.asyndgan.nn.graph.Graph;
import org.asyndgan.nn.kernel.Hardware;
import org.asyndgan.nn.kernel.Threads;

/** The backend that runs networks with libtorch on one device. */
final class TorchBackend implements Backend {

    /** The number of vectors stored per network: the parameters, their gradient and Adam's two moments. */
    private static final int COPIES = 4;

    /** The number of temporary vectors during an upload or download: one on the host and one on the device. */
    private static final int TRANSFER_COPIES = 2;

    private final Libtorch libtorch;
    private final String hardware;

    TorchBackend(Libtorch libtorch) {
        this.libtorch = libtorch;
        this.hardware = Hardware.processor() + (libtorch.isOnGpu() ? " and " + Hardware.gpus() : "");
    }

    @Override
    public String describe() {
        return libtorch.describe() + ", " + Threads.describe();
    }

    @Override
    public String fingerprint() {
        return libtorch.describe() + " on " + hardware + ", " + Threads.describe();
    }

    @Override
    public boolean isOnHost() {
        return !libtorch.isOnGpu();
    }

    @Override
    public Execution open(Graph network, long seed) {
        return new TorchExecution(libtorch, network, seed);
    }

    @Override
    public MemoryEstimate memory(long parameters, long largest, long mapBytes, long operandBytes) {
        return new MemoryEstimate(
                Float.BYTES * parameters,
                Float.BYTES * (COPIES + TRANSFER_COPIES) * parameters + mapBytes + operandBytes);
    }
}
