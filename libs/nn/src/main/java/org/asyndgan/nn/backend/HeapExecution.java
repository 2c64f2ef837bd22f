package org.asyndgan.nn.backend;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.nn.backend.BoundShape.Bound;
import org.asyndgan.nn.graph.Graph;
import org.asyndgan.nn.graph.NamedTensors;
import org.asyndgan.nn.kernel.ParameterVector;
import org.asyndgan.nn.kernel.Workspace;
import org.asyndgan.nn.layer.BatchShape;

/** Runs a network on the nd4j backend. Caches buffers per input shape, and copies inputs and outputs. */
final class HeapExecution implements Execution {

    /** The number of shapes whose buffers are cached; a run alternates between a few batch sizes. */
    private static final int SHAPES_KEPT = 4;

    private final Graph graph;
    private final ParameterVector vector;
    private final HeapWeights weights;
    private final Map<Use, BoundShape> bound = new LinkedHashMap<>(SHAPES_KEPT, 0.75f, true);
    private Bound last;

    HeapExecution(Graph network, long seed) {
        this.graph = network;
        this.vector = network.parameters();
        vector.initialize(seed);
        this.weights = new HeapWeights(vector.values(), vector.gradients(), vector::changed);
    }

    @Override
    public NamedTensors forward(NamedTensors inputs, long[] sampleSeeds) {
        vector.publish();
        last = next(new Use(graph.shapeOf(inputs), /* hasBackward= */ true));
        return last.graph().forward(inputs, sampleSeeds);
    }

    @Override
    public NamedTensors predict(NamedTensors inputs) {
        vector.publish();
        return next(new Use(graph.shapeOf(inputs), /* hasBackward= */ false))
                .graph()
                .forward(inputs, new long[0]);
    }

    private Bound next(Use use) {
        BoundShape shape = bound(use);
        if (!shape.hasRoom()) {
            bound.values().forEach(BoundShape::trim);
        }
        return shape.next();
    }

    private BoundShape bound(Use use) {
        BoundShape present = bound.get(use);
        if (present != null) {
            return present;
        }
        if (bound.size() >= SHAPES_KEPT) {
            closeEldest();
        }
        BoundShape created =
                new BoundShape(graph, use.shape(), use.hasBackward() ? new Workspace() : Workspace.forwardOnly());
        bound.put(use, created);
        return created;
    }

    private void closeEldest() {
        bound.values().stream().filter(BoundShape::isIdle).findFirst().ifPresent(shape -> {
            bound.values().remove(shape);
            shape.close();
        });
    }

    @Override
    public Kept keep() {
        return new KeptBound(last);
    }

    @Override
    public FloatTensor inputGradient(String input, NamedTensors outputGradients) {
        vector.publish();
        return last.graph().inputGradients(Set.of(input), outputGradients).get(input);
    }

    @Override
    public void accumulateGradients(NamedTensors outputGradients) {
        vector.publish();
        last.graph().accumulateGradients(outputGradients);
    }

    @Override
    public Weights weights() {
        return weights;
    }

    @Override
    public void close() {
        bound.values().forEach(BoundShape::close);
        vector.close();
    }

    private record Use(BatchShape shape, boolean hasBackward) {}

    private final class KeptBound implements Kept {

        private final Bound pass;

        KeptBound(Bound pass) {
            this.pass = pass;
            pass.shape().keep(pass);
        }

        @Override
        public void resume() {
            release();
            last = pass;
        }

        @Override
        public void release() {
            pass.shape().release(pass);
        }
    }
}
