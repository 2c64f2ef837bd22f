package org.asyndgan.nn.torch;

import java.util.Arrays;
import java.util.HashSet;
import java.util.Set;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.nn.backend.Execution;
import org.asyndgan.nn.backend.NetworkDefinition;
import org.asyndgan.nn.backend.SampleGradientConsumer;
import org.asyndgan.nn.backend.Weights;

/** One network on the device: its weights, the last forward pass and the saved passes. */
final class TorchExecution implements Execution {

    private final Libtorch libtorch;
    private final NetworkDefinition network;
    private final TorchWeights weights;
    private final Set<String> checkedShapes = new HashSet<>();
    private final Set<RecordedPass> kept = new HashSet<>();

    /** The last forward pass; null before the first one and after {@link #keep}. */
    private RecordedPass last;

    TorchExecution(Libtorch libtorch, NetworkDefinition network, long seed) {
        this.libtorch = libtorch;
        this.network = network;
        this.weights = new TorchWeights(
                libtorch, network.parameters().tensors(), network.parameters().initialValues(seed));
    }

    @Override
    public FloatTensor forward(FloatTensor input, long[] sampleSeeds) {
        requireFit(input);
        releaseLast();
        return libtorch.call(() -> {
            last = new RecordedPass(input, sampleSeeds);
            return libtorch.downloadShaped(last.graph.output());
        });
    }

    /** Rejects an invalid shape with the layer's error message instead of libtorch's. */
    private void requireFit(FloatTensor input) {
        String shape = Arrays.toString(input.shape());
        if (!checkedShapes.contains(shape)) {
            network.requireFit(input.dim(0), input.dim(2), input.dim(3));
            checkedShapes.add(shape);
        }
    }

    private void releaseLast() {
        if (last != null) {
            last.graph.release();
            last = null;
        }
    }

    @Override
    public Kept keep() {
        RecordedPass pass = last;
        kept.add(pass);
        last = null;
        return pass;
    }

    @Override
    public FloatTensor inputGradient(FloatTensor outputGradient) {
        return libtorch.call(() -> libtorch.downloadShaped(last.graph.inputGradient(libtorch.upload(outputGradient))));
    }

    @Override
    public void accumulateGradients(FloatTensor outputGradient) {
        libtorch.run(() -> last.graph.accumulateGradients(libtorch.upload(outputGradient), weights));
    }

    @Override
    public void perSampleGradients(FloatTensor outputGradient, SampleGradientConsumer use) {
        FloatTensor input = last.input;
        long[] seeds = last.sampleSeeds;
        for (int row = 0; row < input.dim(0); row++) {
            forward(input.rows(row, row + 1), seeds.length == 0 ? seeds : Arrays.copyOfRange(seeds, row, row + 1));
            weights.zeroGradients();
            accumulateGradients(outputGradient.rows(row, row + 1));
            use.accept(row, weights.gradients());
        }
    }

    @Override
    public Weights weights() {
        return weights;
    }

    @Override
    public void close() {
        releaseLast();
        kept.forEach(pass -> pass.graph.release());
        weights.close();
    }

    /** A forward pass together with its arguments, which are kept so that individual samples can be recomputed. */
    private final class RecordedPass implements Kept {

        private final FloatTensor input;
        private final long[] sampleSeeds;
        private final AutogradGraph graph;

        RecordedPass(FloatTensor input, long[] sampleSeeds) {
            this.input = input;
            this.sampleSeeds = sampleSeeds;
            var pass = new ForwardPass(libtorch, weights, sampleSeeds);
            this.graph = new AutogradGraph(pass, network.layer(), libtorch.upload(input));
        }

        @Override
        public void resume() {
            kept.remove(this);
            releaseLast();
            last = this;
        }

        @Override
        public void release() {
            kept.remove(this);
            graph.release();
        }
    }
}
