package org.asyndgan.nn.network;

import java.util.HashMap;
import java.util.Map;
import org.asyndgan.nn.backend.Backend;
import org.asyndgan.nn.backend.BoundGraph;
import org.asyndgan.nn.backend.Engine;
import org.asyndgan.nn.backend.MemoryEstimate;
import org.asyndgan.nn.graph.Graph;
import org.asyndgan.nn.kernel.Workspace;
import org.asyndgan.nn.layer.BatchShape;

/** Limits the memory that a network's saved passes may use. */
final class SavedPassBudget {

    private static final MemoryEstimate NOTHING = new MemoryEstimate(0, 0);

    private final Graph network;
    private final Map<BatchShape, MemoryEstimate> ofPass = new HashMap<>();

    /** The network's own memory estimate at the largest input shape so far. */
    private MemoryEstimate ofNetwork = NOTHING;

    private MemoryEstimate taken = NOTHING;

    SavedPassBudget(Graph network) {
        this.network = network;
    }

    /** Whether one more pass of this input shape fits the budget. */
    boolean hasRoomFor(BatchShape input) {
        MemoryEstimate more = ofPass(input);
        return ofNetwork.leavesRoomFor(taken.plus(more));
    }

    /** Reserves memory for one pass and returns the amount reserved. */
    MemoryEstimate take(BatchShape input) {
        MemoryEstimate more = ofPass(input);
        taken = taken.plus(more);
        return more;
    }

    private MemoryEstimate ofPass(BatchShape input) {
        return ofPass.computeIfAbsent(input, this::measure);
    }

    private MemoryEstimate measure(BatchShape input) {
        try (var shared = Workspace.measuring();
                var own = shared.child()) {
            BoundGraph.bind(network, own, input);
            Backend backend = Engine.backend();
            MemoryEstimate all = backend.memory(
                    network.parameters().count(),
                    network.parameters().largest(),
                    shared.heapBytes() + own.heapBytes(),
                    shared.nativeBytes() + own.nativeBytes());
            ofNetwork = new MemoryEstimate(
                    Math.max(ofNetwork.heapBytes(), all.heapBytes()),
                    Math.max(ofNetwork.nativeBytes(), all.nativeBytes()));
            return backend.memory(0, 0, own.heapBytes(), own.nativeBytes());
        }
    }

    void release(MemoryEstimate pass) {
        taken = taken.minus(pass);
    }
}
