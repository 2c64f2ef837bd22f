package org.asyndgan.nn.network;

import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import org.asyndgan.nn.backend.Backend;
import org.asyndgan.nn.backend.Engine;
import org.asyndgan.nn.backend.MemoryEstimate;
import org.asyndgan.nn.backend.NetworkDefinition;
import org.asyndgan.nn.kernel.Workspace;
import org.asyndgan.nn.layer.Signal;

/** Limits the memory that a network's saved passes may use. */
final class SavedPassBudget {

    private static final MemoryEstimate NOTHING = new MemoryEstimate(0, 0);

    private final NetworkDefinition network;
    private final Map<String, MemoryEstimate> ofPass = new HashMap<>();

    /** The network's own memory estimate at the largest input shape so far. */
    private MemoryEstimate ofNetwork = NOTHING;

    private MemoryEstimate taken = NOTHING;

    SavedPassBudget(NetworkDefinition network) {
        this.network = network;
    }

    /** Whether one more pass of this input shape fits the budget. */
    boolean hasRoomFor(int... input) {
        MemoryEstimate more = ofPass(input);
        return ofNetwork.leavesRoomFor(taken.plus(more));
    }

    /** Reserves memory for one pass and returns the amount reserved. */
    MemoryEstimate take(int... input) {
        MemoryEstimate more = ofPass(input);
        taken = taken.plus(more);
        return more;
    }

    private MemoryEstimate ofPass(int... input) {
        return ofPass.computeIfAbsent(Arrays.toString(input), unknown -> measure(input));
    }

    private MemoryEstimate measure(int... input) {
        try (var shared = Workspace.measuring();
                var own = shared.child()) {
            network.layer().bind(own, Signal.allocate(own, input[0], input[1], input[2], input[3]));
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
