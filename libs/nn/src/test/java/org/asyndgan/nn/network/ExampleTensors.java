package org.asyndgan.nn.network;

import java.util.List;
import java.util.function.Function;
import org.asyndgan.base.CounterRandom;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.nn.graph.Graph;
import org.asyndgan.nn.graph.NamedTensors;
import org.asyndgan.nn.layer.BatchShape;

/** Random inputs and gradients for any architecture. */
public final class ExampleTensors {

    private ExampleTensors() {}

    /** Makes each input from its shape. */
    public static NamedTensors inputs(Architecture architecture, BatchShape pass, Function<int[], FloatTensor> tensor) {
        Graph graph = Graph.trace("network", architecture::forward);
        return NamedTensors.generate(graph.inputs().keySet(), name -> {
            BatchShape shape = graph.inputShape(name, pass);
            return tensor.apply(
                    new int[] {shape.batch(), graph.inputs().get(name).channels(), shape.height(), shape.width()});
        });
    }

    public static NamedTensors inputs(Architecture architecture, int batch, int height, int width) {
        return inputs(architecture, new BatchShape(batch, height, width), shape -> gaussian(11, shape));
    }

    /** Returns a different random gradient for each output. */
    public static NamedTensors gradients(NamedTensors outputs) {
        List<String> names = List.copyOf(outputs.names());
        return NamedTensors.generate(
                outputs.names(),
                name -> gaussian(12L + names.indexOf(name), outputs.get(name).shape()));
    }

    private static FloatTensor gaussian(long seed, int... shape) {
        return FloatTensor.generate(new CounterRandom(seed, 0)::gaussian, shape);
    }
}
