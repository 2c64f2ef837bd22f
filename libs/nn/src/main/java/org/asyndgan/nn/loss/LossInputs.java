package org.asyndgan.nn.loss;

import java.util.List;
import java.util.Map;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.nn.graph.Graph;
import org.asyndgan.nn.graph.Value;

/** The tensors that a {@link Loss} may read. Unlike a network, a loss knows their shapes. */
public final class LossInputs {

    private final Graph graph;
    private final Map<String, int[]> shapes;

    LossInputs(Graph graph, Map<String, int[]> shapes) {
        this.graph = graph;
        this.shapes = shapes;
    }

    /** The names of the network's outputs, in order. */
    public List<String> outputs() {
        return shapes.keySet().stream()
                .filter(name -> !name.equals(Loss.TARGET))
                .toList();
    }

    /** Returns an output of the network, or {@link Loss#TARGET}. */
    public Value get(String name) {
        Value declared = graph.inputs().get(name);
        return declared != null ? declared : graph.input(name, shape(name)[1]);
    }

    /** Returns the shape [B, C, H, W] of an output, or of {@link Loss#TARGET}. */
    public int[] shape(String name) {
        if (!shapes.containsKey(name)) {
            throw new IllegalArgumentException("The loss reads '" + name + "', but the outputs are " + outputs());
        }
        return shapes.get(name).clone();
    }

    public Value constant(FloatTensor tensor) {
        return graph.constant(tensor);
    }
}
