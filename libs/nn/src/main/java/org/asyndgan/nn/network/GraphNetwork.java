package org.asyndgan.nn.network;

import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.nn.backend.Engine;
import org.asyndgan.nn.backend.Execution;
import org.asyndgan.nn.backend.MemoryEstimate;
import org.asyndgan.nn.device.DeviceExecution;
import org.asyndgan.nn.device.DeviceTraining;
import org.asyndgan.nn.graph.Graph;
import org.asyndgan.nn.graph.NamedTensors;
import org.asyndgan.nn.layer.BatchShape;

/** A network defined by a graph. Validates arguments and call order, then delegates to the backend. */
final class GraphNetwork implements Network {

    private final Graph graph;
    private final Execution execution;
    private final Parameters parameters;
    private final SavedPassBudget savedPassBudget;

    /** The last forward pass; null if none is available for a backward pass. */
    private Evaluation last;

    private boolean closed;

    GraphNetwork(Graph graph, long seed) {
        if (graph.nodes().stream().anyMatch(node -> node.operator().mixesSamples())) {
            throw new IllegalArgumentException("The " + graph.name()
                    + " sums over the batch, which only a loss may do; use globalAveragePool to pool each sample");
        }
        this.graph = graph;
        this.execution = Engine.backend().open(graph, seed);
        this.parameters = new Parameters(graph.parameters().tensors(), execution.weights());
        this.savedPassBudget = new SavedPassBudget(graph);
    }

    @Override
    public Set<String> inputNames() {
        return graph.inputs().keySet();
    }

    @Override
    public Set<String> outputNames() {
        return graph.outputs().keySet();
    }

    @Override
    public NamedTensors forward(NamedTensors inputs, long... sampleSeeds) {
        requireOpen();
        BatchShape shape = graph.shapeOf(inputs);
        if (sampleSeeds.length != 0 && sampleSeeds.length != shape.batch()) {
            throw new IllegalArgumentException(
                    "The " + name() + " was given " + sampleSeeds.length + " dropout seeds for " + shape.batch()
                            + " samples; give one per sample, or none to turn dropout off");
        }
        NamedTensors outputs = run(inputs, () -> execution.forward(inputs, sampleSeeds));
        last = new Evaluation(shape, outputs.shapes(), execution.weights().content());
        return outputs;
    }

    @Override
    public NamedTensors predict(NamedTensors inputs) {
        requireOpen();
        return run(inputs, () -> execution.predict(inputs));
    }

    private NamedTensors run(NamedTensors inputs, Supplier<NamedTensors> pass) {
        last = null;
        try {
            return pass.get();
        } catch (OutOfMemoryError e) {
            throw outOfMemory(inputs, e);
        }
    }

    private CodedException outOfMemory(NamedTensors inputs, OutOfMemoryError exhausted) {
        MemoryEstimate need = MemoryEstimate.of(graph, graph.shapeOf(inputs));
        return new CodedException(
                ErrorCode.OUT_OF_MEMORY,
                "No memory is left for the " + name() + " on " + inputs + ", which needs " + need
                        + "; use smaller batches or images, or raise -Xmx.",
                exhausted);
    }

    @Override
    public Optional<SavedPass> keep() {
        requireOpen();
        return last != null && savedPassBudget.hasRoomFor(last.inputShape) ? Optional.of(keepLast()) : Optional.empty();
    }

    private SavedPass keepLast() {
        SavedPass kept = new Kept(last, execution.keep(), savedPassBudget.take(last.inputShape));
        last = null;
        return kept;
    }

    @Override
    public FloatTensor inputGradient(String input, NamedTensors outputGradients) {
        if (!inputNames().contains(input)) {
            throw new IllegalArgumentException(
                    "The " + name() + " has the inputs " + inputNames() + ", not '" + input + "'");
        }
        return execution.inputGradient(input, complete(outputGradients));
    }

    @Override
    public void accumulateGradients(NamedTensors outputGradients) {
        execution.accumulateGradients(complete(outputGradients));
    }

    /** Checks gradients against the last forward pass, and fills in zeros for the missing ones. */
    private NamedTensors complete(NamedTensors outputGradients) {
        requireOpen();
        if (last == null || !last.weights.equals(execution.weights().content())) {
            throw new IllegalStateException("The " + name()
                    + (last == null
                            ? " has no forward pass to backpropagate"
                            : " has changed since its last forward pass")
                    + "; call forward before asking for gradients");
        }
        outputGradients.byName().forEach(this::requireOutputShape);
        return NamedTensors.generate(
                outputNames(),
                output -> outputGradients.names().contains(output)
                        ? outputGradients.get(output)
                        : FloatTensor.zeros(last.outputShapes.get(output)));
    }

    private void requireOutputShape(String output, FloatTensor gradient) {
        int[] shape = last.outputShapes.get(output);
        if (shape == null) {
            throw new IllegalArgumentException(
                    "The " + name() + " has the outputs " + outputNames() + ", not '" + output + "'");
        }
        if (!Arrays.equals(gradient.shape(), shape)) {
            throw new IllegalArgumentException("The " + name() + " returned '" + output + "' as float32"
                    + Arrays.toString(shape) + ", so its gradient cannot be " + gradient);
        }
    }

    private void requireOpen() {
        if (closed) {
            throw new IllegalStateException("The " + name() + " has been closed");
        }
    }

    private String name() {
        return graph.name();
    }

    @Override
    public Optional<DeviceTraining> onDevice() {
        requireOpen();
        return execution instanceof DeviceExecution device ? Optional.of(device.training()) : Optional.empty();
    }

    @Override
    public Parameters parameters() {
        return parameters;
    }

    @Override
    public void close() {
        if (!closed) {
            closed = true;
            execution.close();
        }
    }

    /** The shapes of a forward pass, and the identity of the weights that it used. */
    private record Evaluation(BatchShape inputShape, Map<String, int[]> outputShapes, Object weights) {}

    private final class Kept implements SavedPass {

        private final Evaluation evaluation;
        private final Execution.Kept activations;
        private final MemoryEstimate memory;
        private boolean isReleased;

        Kept(Evaluation evaluation, Execution.Kept activations, MemoryEstimate memory) {
            this.evaluation = evaluation;
            this.activations = activations;
            this.memory = memory;
        }

        @Override
        public Optional<SavedPass> resume() {
            requireOpen();
            if (isReleased) {
                throw new IllegalStateException("This pass of the " + name() + " was already resumed or closed");
            }
            Optional<SavedPass> before = last == null ? Optional.empty() : Optional.of(keepLast());
            end();
            activations.resume();
            last = evaluation;
            return before;
        }

        private void end() {
            isReleased = true;
            savedPassBudget.release(memory);
        }

        @Override
        public void close() {
            if (!isReleased && !closed) {
                end();
                activations.release();
            }
        }
    }
}
