package org.asyndgan.nn.network;

import java.util.Arrays;
import java.util.Optional;
import java.util.function.Function;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.nn.backend.Engine;
import org.asyndgan.nn.backend.Execution;
import org.asyndgan.nn.backend.MemoryEstimate;
import org.asyndgan.nn.backend.NetworkDefinition;
import org.asyndgan.nn.backend.SampleGradientConsumer;
import org.asyndgan.nn.kernel.ParameterVector;
import org.asyndgan.nn.kernel.Workspace;
import org.asyndgan.nn.layer.Layer;
import org.asyndgan.nn.layer.Signal;

/** A network defined by a layer tree. Validates arguments and call order, then delegates to the backend. */
public class LayeredNetwork implements Network {

    private final NetworkDefinition declaration;
    private final Execution execution;
    private final Parameters parameters;
    private final SavedPassBudget savedPassBudget;

    /** The last forward pass; null if none is available for a backward pass. */
    private Evaluation last;

    private boolean closed;

    /**
     * Opens the network on the current backend.
     *
     * @param name for messages, such as "generator"
     * @param layer builds the layer tree and declares its parameters; called once
     */
    protected LayeredNetwork(String name, int channels, Function<ParameterVector, Layer> layer, long seed) {
        ParameterVector vector = new ParameterVector();
        this.declaration = new NetworkDefinition(name, channels, vector, layer.apply(vector));
        this.execution = Engine.backend().open(declaration, seed);
        this.parameters = new Parameters(vector.tensors(), execution.weights());
        this.savedPassBudget = new SavedPassBudget(declaration);
    }

    @Override
    public final FloatTensor forward(FloatTensor input, long... sampleSeeds) {
        requireOpen();
        requireValidInput(input, sampleSeeds);
        last = null;
        FloatTensor output;
        try {
            output = execution.forward(input, sampleSeeds);
        } catch (OutOfMemoryError e) {
            throw outOfMemory(input, e);
        }
        last = new Evaluation(input.shape(), output.shape(), execution.weights().content());
        return output;
    }

    private void requireValidInput(FloatTensor input, long[] sampleSeeds) {
        int channels = declaration.channels();
        if (input.rank() != 4 || input.dim(0) < 1 || input.dim(1) != channels) {
            throw new IllegalArgumentException("The " + name() + " takes [B, " + channels + ", H, W] with B at least 1,"
                    + " but was given " + input);
        }
        if (sampleSeeds.length != 0 && sampleSeeds.length != input.dim(0)) {
            throw new IllegalArgumentException(
                    "The " + name() + " was given " + sampleSeeds.length + " dropout seeds for " + input.dim(0)
                            + " samples; give one per sample, or none to turn dropout off");
        }
    }

    private CodedException outOfMemory(FloatTensor input, OutOfMemoryError exhausted) {
        MemoryEstimate need = need(
                declaration.parameters(), declaration.layer(), input.dim(0), input.dim(1), input.dim(2), input.dim(3));
        return new CodedException(
                ErrorCode.NETWORK_TOO_LARGE,
                "No memory is left for the " + name() + " on " + input + ", which needs " + need
                        + "; use smaller batches or images, or raise -Xmx.",
                exhausted);
    }

    @Override
    public final Optional<SavedPass> keep() {
        requireOpen();
        return last != null && savedPassBudget.hasRoomFor(last.inputShape) ? Optional.of(keepLast()) : Optional.empty();
    }

    private SavedPass keepLast() {
        SavedPass kept = new Kept(last, execution.keep(), savedPassBudget.take(last.inputShape));
        last = null;
        return kept;
    }

    @Override
    public final FloatTensor inputGradient(FloatTensor outputGradient) {
        requireGradient(outputGradient);
        return execution.inputGradient(outputGradient);
    }

    @Override
    public final void accumulateGradients(FloatTensor outputGradient) {
        requireGradient(outputGradient);
        execution.accumulateGradients(outputGradient);
    }

    @Override
    public final void perSampleGradients(FloatTensor outputGradient, SampleGradientConsumer use) {
        requireGradient(outputGradient);
        last = null;
        execution.perSampleGradients(outputGradient, use);
    }

    private void requireGradient(FloatTensor outputGradient) {
        requireOpen();
        if (last == null || last.weights != execution.weights().content()) {
            throw new IllegalStateException("The " + name()
                    + (last == null
                            ? " has no forward pass to backpropagate"
                            : " has changed since its last forward pass")
                    + "; call forward before asking for gradients");
        }
        if (!Arrays.equals(outputGradient.shape(), last.outputShape)) {
            throw new IllegalArgumentException("The " + name() + " returned float32" + Arrays.toString(last.outputShape)
                    + ", so its gradient cannot be " + outputGradient);
        }
    }

    private void requireOpen() {
        if (closed) {
            throw new IllegalStateException("The " + name() + " has been closed");
        }
    }

    private String name() {
        return declaration.name();
    }

    @Override
    public final Parameters parameters() {
        return parameters;
    }

    /**
     * Estimates the memory to train a network with Adam on one input shape.
     *
     * @throws CodedException ADG-612 if a tensor is too large for an array
     */
    protected static MemoryEstimate need(
            Function<ParameterVector, Layer> layer, int batch, int channels, int height, int width) {
        ParameterVector vector = new ParameterVector();
        return need(vector, layer.apply(vector), batch, channels, height, width);
    }

    private static MemoryEstimate need(
            ParameterVector vector, Layer layer, int batch, int channels, int height, int width) {
        try (var workspace = Workspace.measuring()) {
            layer.bind(workspace, Signal.allocate(workspace, batch, channels, height, width));
            return Engine.backend()
                    .memory(vector.count(), vector.largest(), workspace.heapBytes(), workspace.nativeBytes());
        }
    }

    @Override
    public final void close() {
        if (!closed) {
            closed = true;
            execution.close();
        }
    }

    /** The shapes of a forward pass, and the identity of the weights that it used. */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    private record Evaluation(int[] inputShape, int[] outputShape, Object weights) {}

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
