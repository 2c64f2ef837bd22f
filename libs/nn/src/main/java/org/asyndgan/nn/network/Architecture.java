package org.asyndgan.nn.network;

import java.util.List;
import org.asyndgan.nn.backend.Engine;
import org.asyndgan.nn.backend.MemoryEstimate;
import org.asyndgan.nn.graph.Graph;
import org.asyndgan.nn.kernel.Parameter;
import org.asyndgan.nn.layer.BatchShape;

/** A network's definition with its hyperparameters, for all engines. See CONTRIBUTING.md. */
public interface Architecture {

    /** Declares the inputs, computes symbolically with them, and declares the outputs. */
    void forward(Graph graph);

    /** The name in messages. */
    default String name() {
        return "network";
    }

    /** Creates the network on the current engine, with weights initialised from the seed; the caller closes it. */
    default Network open(long seed) {
        return new GraphNetwork(trace(), seed);
    }

    /** Creates the optimiser for a network of this architecture; by default the AsynDGAN paper's Adam. */
    default Optimizer optimizer(Parameters parameters) {
        return new Adam(parameters, AdamSettings.GAN);
    }

    /** Estimates the memory to train the network with Adam on one input shape. */
    default MemoryEstimate memory(int batch, int height, int width) {
        return MemoryEstimate.of(trace(), new BatchShape(batch, height, width));
    }

    /** Estimates the memory of this many stored versions of the weights. */
    default MemoryEstimate memoryOfVersions(int versions) {
        return Engine.backend()
                .memoryOfVectors((long) Float.BYTES * trace().parameters().count() * versions);
    }

    /** The tensors of the parameter vector, in order. No network is created. */
    default List<Parameter> layout() {
        return trace().parameters().tensors();
    }

    default int parameterCount() {
        return trace().parameters().count();
    }

    private Graph trace() {
        return Graph.trace(name(), this::forward);
    }
}
