package org.asyndgan.nn.torch;

import java.util.HashSet;
import java.util.Set;
import java.util.function.Function;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.nn.backend.BoundGraph;
import org.asyndgan.nn.backend.Weights;
import org.asyndgan.nn.device.DeviceExecution;
import org.asyndgan.nn.graph.Graph;
import org.asyndgan.nn.graph.NamedTensors;
import org.asyndgan.nn.kernel.Workspace;
import org.asyndgan.nn.layer.BatchShape;
import org.bytedeco.pytorch.Tensor;

/** One network on the device: its weights, the last forward pass and the saved passes. */
final class TorchExecution implements DeviceExecution {

    private final Libtorch libtorch;
    private final Graph network;
    private final TorchWeights weights;
    private final Set<BatchShape> checkedShapes = new HashSet<>();
    private final Set<RecordedPass> kept = new HashSet<>();

    /** The last forward pass; null before the first one and after {@link #keep}. */
    private RecordedPass last;

    TorchExecution(Libtorch libtorch, Graph network, long seed) {
        this.libtorch = libtorch;
        this.network = network;
        this.weights = new TorchWeights(
                libtorch, network.parameters().tensors(), network.parameters().initialValues(seed));
    }

    @Override
    public NamedTensors forward(NamedTensors inputs, long[] sampleSeeds) {
        requireFit(network.shapeOf(inputs));
        releaseLast();
        return libtorch.call(() -> {
            last = new RecordedPass(inputs, sampleSeeds);
            return NamedTensors.generate(
                    network.outputs().keySet(), name -> libtorch.downloadShaped(last.graph.output(name)));
        });
    }

    @Override
    public NamedTensors predict(NamedTensors inputs) {
        requireFit(network.shapeOf(inputs));
        return training().predict(inputs);
    }

    /** Rejects an invalid shape with the layer's error message instead of libtorch's. */
    private void requireFit(BatchShape shape) {
        if (!checkedShapes.contains(shape)) {
            try (var workspace = Workspace.measuring()) {
                BoundGraph.bind(network, workspace, shape);
            }
            checkedShapes.add(shape);
        }
    }

    private Function<String, Tensor> uploaded(NamedTensors tensors) {
        return name -> libtorch.upload(tensors.get(name));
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
    public FloatTensor inputGradient(String input, NamedTensors outputGradients) {
        return libtorch.call(() -> libtorch.downloadShaped(last.graph.inputGradient(input, uploaded(outputGradients))));
    }

    @Override
    public void accumulateGradients(NamedTensors outputGradients) {
        libtorch.run(() -> last.graph.accumulateGradients(uploaded(outputGradients), weights));
    }

    @Override
    public TorchTraining training() {
        return new TorchTraining(libtorch, network, weights);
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

    /** A forward pass that can be kept for a later backward pass. */
    private final class RecordedPass implements Kept {

        private final AutogradGraph graph;

        RecordedPass(NamedTensors inputs, long[] sampleSeeds) {
            var pass = new ForwardPass(libtorch, weights, sampleSeeds);
            this.graph = new AutogradGraph(pass, network, uploaded(inputs));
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
