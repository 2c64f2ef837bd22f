package org.asyndgan.nn.loss;

import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.nn.backend.BoundGraph;
import org.asyndgan.nn.graph.Graph;
import org.asyndgan.nn.graph.NamedTensors;
import org.asyndgan.nn.graph.Value;

/**
 * A scalar function of a network's outputs and a target, such as the masks. It is written with the operators of a
 * {@link Graph}, so each engine derives its gradient.
 */
@FunctionalInterface
public interface Loss {

    /** The name of the traced graph's output. */
    String VALUE = "value";

    /** The name of the traced graph's input for the target. The other inputs are named after the network's outputs. */
    String TARGET = "target";

    /** Returns the loss, [1, 1, 1, 1]. */
    Value of(LossInputs inputs);

    /** Records the loss for tensors of the given shapes: the network's outputs in order, and {@link #TARGET}. */
    default Graph trace(Map<String, int[]> shapes) {
        return Graph.trace("loss", graph -> graph.output(VALUE, of(new LossInputs(graph, shapes))));
    }

    /** Computes the loss on the heap. */
    default double value(NamedTensors outputs, FloatTensor target) {
        NamedTensors inputs = outputs.with(TARGET, target);
        return BoundGraph.evaluate(trace(inputs.shapes()), inputs).output(VALUE).at(0);
    }

    /** Computes the loss and its gradient on the heap. */
    default Result evaluate(NamedTensors outputs, FloatTensor target) {
        NamedTensors inputs = outputs.with(TARGET, target);
        Graph graph = trace(inputs.shapes());
        BoundGraph pass = BoundGraph.evaluate(graph, inputs);
        FloatTensor value = pass.output(VALUE);
        Set<String> used = new LinkedHashSet<>(outputs.names());
        used.retainAll(graph.inputs().keySet());
        NamedTensors one = NamedTensors.of(VALUE, FloatTensor.generate(i -> 1, value.shape()));
        return new Result(value.at(0), pass.inputGradients(used, one));
    }

    /**
     * A loss and its gradient.
     *
     * @param gradient with respect to each output that the loss reads
     */
    record Result(double value, NamedTensors gradient) {}
}
