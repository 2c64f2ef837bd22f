package org.asyndgan.nn.graph;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.nn.kernel.ParameterVector;
import org.asyndgan.nn.layer.BatchShape;
import org.asyndgan.nn.layer.Constant;
import org.asyndgan.nn.layer.Operator;

/** A network's named inputs, its operators in the order of evaluation, and its named outputs. */
public final class Graph {

    private final String name;
    private final ParameterVector parameters = new ParameterVector();
    private final Map<String, Value> inputs = new LinkedHashMap<>();
    private final Set<String> vectorInputs = new HashSet<>();
    private final Map<String, Value> outputs = new LinkedHashMap<>();
    private final Map<Value, Node> producers = new LinkedHashMap<>();
    private final Map<Value, List<Node>> consumers = new HashMap<>();

    private Graph(String name) {
        this.name = name;
    }

    /**
     * Records a forward function.
     *
     * @param name for messages, such as "generator"
     * @throws IllegalArgumentException if a name is repeated or a value is unused
     */
    public static Graph trace(String name, Consumer<Graph> forward) {
        var graph = new Graph(name);
        forward.accept(graph);
        graph.inputs.forEach((input, value) -> graph.requireUsed(value, "its input '" + input + "'"));
        for (Node node : graph.nodes()) {
            graph.requireUsed(
                    node.result(), "the result of " + node.operator().getClass().getSimpleName());
        }
        Set<String> names = new HashSet<>();
        graph.parameters.tensors().forEach(tensor -> graph.requireNew(names.add(tensor.name()), tensor.name()));
        return graph;
    }

    private void requireUsed(Value value, String description) {
        if (uses(value) == 0) {
            throw new IllegalArgumentException("The " + name + " does not use " + description);
        }
    }

    private void requireNew(boolean isNew, String declared) {
        if (!isNew) {
            throw new IllegalArgumentException("The " + name + " declares '" + declared + "' twice");
        }
    }

    /** Declares an input [B, C, H, W]. All such inputs have the same height and width. */
    public Value input(String input, int channels) {
        var value = new Value(this, channels);
        requireNew(inputs.put(input, value) == null, input);
        return value;
    }

    /** Declares an input with one vector per sample, [B, C, 1, 1]. */
    public Value vectorInput(String input, int channels) {
        vectorInputs.add(input);
        return input(input, channels);
    }

    /** Declares a fixed tensor [B, C, H, W]. */
    public Value constant(FloatTensor tensor) {
        return add(new Constant(tensor), tensor.dim(1));
    }

    /** Declares an output, which may have any size. */
    public void output(String output, Value value) {
        requireNew(outputs.put(output, value) == null, output);
    }

    Value add(Operator operator, int channels, Value... operands) {
        var node = new Node(operator, List.of(operands), new Value(this, channels));
        producers.put(node.result(), node);
        for (Value operand : operands) {
            consumers.computeIfAbsent(operand, _ -> new ArrayList<>()).add(node);
        }
        return node.result();
    }

    public String name() {
        return name;
    }

    public ParameterVector parameters() {
        return parameters;
    }

    public Map<String, Value> inputs() {
        return Collections.unmodifiableMap(inputs);
    }

    public Map<String, Value> outputs() {
        return Collections.unmodifiableMap(outputs);
    }

    public List<Node> nodes() {
        return List.copyOf(producers.values());
    }

    /** The nodes that read a value, once per operand. */
    public List<Node> consumers(Value value) {
        return List.copyOf(consumers.getOrDefault(value, List.of()));
    }

    /** Whether a node may overwrite its first operand, because nothing else needs it in either pass. */
    public boolean mayOverwrite(Node node) {
        if (!node.operator().worksInPlace()) {
            return false;
        }
        Value operand = node.operands().get(0);
        Node producer = producers.get(operand);
        return uses(operand) == 1 && producer != null && producer.operator().allowsInPlace(node.operator());
    }

    private int uses(Value value) {
        return consumers(value).size() + Collections.frequency(outputs.values(), value);
    }

    /** The size of one input in a pass of the given size. */
    public BatchShape inputShape(String input, BatchShape pass) {
        return vectorInputs.contains(input) ? new BatchShape(pass.batch(), 1, 1) : pass;
    }

    /**
     * Returns the size of a pass over the given inputs.
     *
     * @throws IllegalArgumentException if they do not match the declared inputs or each other
     */
    public BatchShape shapeOf(NamedTensors given) {
        if (!given.names().equals(inputs.keySet())) {
            throw new IllegalArgumentException(
                    "The " + name + " takes the inputs " + inputs.keySet() + ", but was given " + given);
        }
        Map<String, BatchShape> shapes = new HashMap<>();
        BatchShape pass = null;
        for (String input : inputs.keySet()) {
            shapes.put(input, checkedShape(input, given.get(input)));
            if (pass == null || !vectorInputs.contains(input)) {
                pass = shapes.get(input);
            }
        }
        for (String input : inputs.keySet()) {
            if (!shapes.get(input).equals(inputShape(input, pass))) {
                throw new IllegalArgumentException("The " + name + " was given " + given
                        + "; B, H and W must agree, except that vectors are [B, C, 1, 1]");
            }
        }
        return pass;
    }

    private BatchShape checkedShape(String input, FloatTensor tensor) {
        int channels = inputs.get(input).channels();
        if (tensor.rank() != 4 || tensor.dim(0) < 1 || tensor.dim(1) != channels) {
            throw new IllegalArgumentException("The " + name + " takes '" + input + "' as [B, " + channels
                    + ", H, W] with B at least 1, but was given " + tensor);
        }
        return BatchShape.of(tensor);
    }

    /** One application of an operator. */
    public record Node(Operator operator, List<Value> operands, Value result) {}
}
