package org.asyndgan.nn.backend;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.nn.graph.Graph;
import org.asyndgan.nn.graph.NamedTensors;
import org.asyndgan.nn.graph.Value;
import org.asyndgan.nn.kernel.FeatureMaps;
import org.asyndgan.nn.kernel.Workspace;
import org.asyndgan.nn.layer.BatchShape;
import org.asyndgan.nn.layer.BinaryLayer;
import org.asyndgan.nn.layer.Layer;
import org.asyndgan.nn.layer.LinearOperator;
import org.asyndgan.nn.layer.Signal;
import org.asyndgan.nn.layer.Stage;
import org.asyndgan.nn.layer.Stage.Wanted;

/**
 * A graph bound to the buffers of one pass on the nd4j backend.
 *
 * <p>The backward pass visits the nodes in reverse. At each node, it sums the result's gradient over all uses, in a
 * fixed order. The first layer that reads a value writes directly into the value's gradient buffer, and linear
 * operators add to it, so only further layers need a buffer of their own.
 */
public final class BoundGraph {

    private final Graph graph;
    private final Workspace workspace;
    private final Map<Value, Slot> slots = new HashMap<>();
    private final List<Consumer<long[]>> forwardSteps = new ArrayList<>();

    /** The stage of each layer, by its result. */
    private final Map<Value, Stage> stages = new LinkedHashMap<>();

    private BoundGraph(Graph graph, Workspace workspace) {
        this.graph = graph;
        this.workspace = workspace;
    }

    /**
     * Allocates the buffers of one pass, or only counts them if the workspace is measuring.
     *
     * @throws IllegalArgumentException if an operator rejects the size of its operands
     */
    public static BoundGraph bind(Graph graph, Workspace workspace, BatchShape shape) {
        return bind(graph, workspace, input -> graph.inputShape(input, shape));
    }

    /**
     * Runs a graph without parameters, such as a loss, in new heap buffers. Its inputs may differ in size, and tensors
     * that it does not declare are ignored.
     */
    public static BoundGraph evaluate(Graph graph, NamedTensors inputs) {
        BoundGraph bound = bind(graph, new Workspace(), input -> BatchShape.of(inputs.get(input)));
        bound.forward(inputs, new long[0]);
        return bound;
    }

    private static BoundGraph bind(Graph graph, Workspace workspace, Function<String, BatchShape> inputShape) {
        var bound = new BoundGraph(graph, workspace);
        graph.inputs()
                .forEach((name, value) ->
                        bound.slots.put(value, new Slot(bound.allocate(value, inputShape.apply(name)))));
        for (Graph.Node node : graph.nodes()) {
            Signal result = switch (node.operator()) {
                case LinearOperator linear -> bound.bindLinear(linear, node);
                case Layer layer -> bound.bindLayer(node, inputs -> layer.bind(bound.workspace, inputs.getFirst()));
                case BinaryLayer layer ->
                    bound.bindLayer(node, inputs -> layer.bind(bound.workspace, inputs.get(0), inputs.get(1)));
            };
            bound.slots.put(node.result(), new Slot(result));
            if (!workspace.hasBackward()) {
                workspace.reuseAllBut(bound.readLater());
            }
        }
        return bound;
    }

    /** The maps of the outputs, and of the operands of the nodes that are not bound yet. */
    private Set<FeatureMaps> readLater() {
        return slots.keySet().stream()
                .filter(value -> graph.outputs().containsValue(value)
                        || graph.consumers(value).stream().anyMatch(node -> !slots.containsKey(node.result())))
                .map(value -> slots.get(value).signal.value())
                .collect(Collectors.toSet());
    }

    /** Only layers read values in the backward pass, so any other value can share the buffer of its gradient. */
    private Signal allocate(Value value, BatchShape shape) {
        FeatureMaps gradient = workspace.gradient(shape.batch(), value.channels(), shape.height(), shape.width());
        boolean isSaved = graph.consumers(value).stream().anyMatch(node -> switch (node.operator()) {
            case Layer _, BinaryLayer _ -> true;
            case LinearOperator _ -> false;
        });
        return new Signal(isSaved || !workspace.hasBackward() ? workspace.like(gradient) : gradient, gradient);
    }

    private Signal bindLayer(Graph.Node node, Function<List<Signal>, Stage> binding) {
        List<Signal> inputs = new ArrayList<>();
        node.operands().forEach(operand -> inputs.add(inputOf(node, slots.get(operand))));
        Stage stage = binding.apply(inputs);
        stages.put(node.result(), stage);
        forwardSteps.add(stage::forward);
        return stage.output();
    }

    /** Returns an operand's value with a gradient buffer that the layer may replace. */
    private Signal inputOf(Graph.Node layer, Slot operand) {
        FeatureMaps x = operand.signal.value();
        Signal input;
        if (layer.operator().worksInPlace() && !graph.mayOverwrite(layer)) {
            Signal copy = Signal.like(workspace, x);
            forwardSteps.add(seeds -> x.writeTo(copy.value(), /* accumulates= */ false));
            input = copy;
            operand.terms.add(input.gradient()::writeTo);
        } else if (operand.isWrittenByLayer) {
            input = new Signal(x, workspace.gradient(x.batch(), x.channels(), x.height(), x.width()));
            operand.terms.add(input.gradient()::writeTo);
        } else {
            input = operand.signal;
            operand.isWrittenByLayer = true;
        }
        return input;
    }

    private Signal bindLinear(LinearOperator operator, Graph.Node node) {
        List<Slot> operands = node.operands().stream().map(slots::get).toList();
        List<FeatureMaps> values =
                operands.stream().map(slot -> slot.signal.value()).toList();
        BatchShape shape = operator.shape(values);
        Signal result = graph.mayOverwrite(node) ? operands.get(0).signal : allocate(node.result(), shape);
        forwardSteps.add(seeds -> operator.forward(values, result.value()));
        for (int i = 0; i < operands.size(); i++) {
            int operand = i;
            operands.get(i)
                    .terms
                    .add((dx, accumulates) -> operator.backward(operand, result.gradient(), dx, accumulates));
        }
        return result;
    }

    NamedTensors forward(NamedTensors inputs, long[] sampleSeeds) {
        graph.inputs()
                .forEach((name, value) ->
                        write(inputs.get(name), slots.get(value).signal.value(), /* accumulates= */ false));
        forwardSteps.forEach(step -> step.accept(sampleSeeds));
        return NamedTensors.generate(graph.outputs().keySet(), this::output);
    }

    /** Returns a copy of an output. Call this before a backward pass. */
    public FloatTensor output(String name) {
        return copyOf(slots.get(graph.outputs().get(name)).signal.value());
    }

    /** Computes ∂L/∂input for several inputs in one backward pass. */
    public NamedTensors inputGradients(Set<String> names, NamedTensors outputGradients) {
        backward(names.stream().map(graph.inputs()::get).collect(Collectors.toSet()), outputGradients, Wanted.INPUT);
        return NamedTensors.generate(
                names, name -> copyOf(sumGradient(graph.inputs().get(name), outputGradients)));
    }

    void accumulateGradients(NamedTensors outputGradients) {
        backward(stages.keySet(), outputGradients, Wanted.PARAMETERS);
    }

    /** Backpropagates through the targets and the values that depend on them. */
    private void backward(Set<Value> targets, NamedTensors outputGradients, Wanted wanted) {
        List<Graph.Node> nodes = graph.nodes();
        Set<Value> needed = new HashSet<>(targets);
        for (Graph.Node node : nodes) {
            if (!Collections.disjoint(needed, node.operands())) {
                needed.add(node.result());
            }
        }
        for (int i = nodes.size() - 1; i >= 0; i--) {
            Graph.Node node = nodes.get(i);
            if (!needed.contains(node.result())) {
                continue;
            }
            sumGradient(node.result(), outputGradients);
            Stage stage = stages.get(node.result());
            if (stage != null) {
                stage.backward(Collections.disjoint(needed, node.operands()) ? wanted : wanted.withInput());
            }
        }
    }

    /** Completes the gradient of a value whose consumers have been backpropagated. */
    private FeatureMaps sumGradient(Value value, NamedTensors outputGradients) {
        Slot slot = slots.get(value);
        FeatureMaps gradient = slot.signal.gradient();
        boolean accumulates = slot.isWrittenByLayer;
        for (GradientTerm term : slot.terms) {
            term.writeTo(gradient, accumulates);
            accumulates = true;
        }
        for (Map.Entry<String, Value> output : graph.outputs().entrySet()) {
            if (output.getValue().equals(value)) {
                write(outputGradients.get(output.getKey()), gradient, accumulates);
                accumulates = true;
            }
        }
        return gradient;
    }

    private static void write(FloatTensor source, FeatureMaps target, boolean accumulates) {
        float[] values = target.values();
        if (!accumulates) {
            source.copyTo(0, values, 0, values.length);
            return;
        }
        for (int i = 0; i < values.length; i++) {
            values[i] += source.at(i);
        }
    }

    private static FloatTensor copyOf(FeatureMaps maps) {
        return FloatTensor.of(maps.values(), maps.shape());
    }

    /** The buffers of a value, and the sources of its gradient. */
    private static final class Slot {

        private final Signal signal;
        private final List<GradientTerm> terms = new ArrayList<>();
        private boolean isWrittenByLayer;

        Slot(Signal signal) {
            this.signal = signal;
        }
    }

    /** One consumer's contribution to the gradient of a value. */
    private interface GradientTerm {
        void writeTo(FeatureMaps gradient, boolean accumulates);
    }
}
