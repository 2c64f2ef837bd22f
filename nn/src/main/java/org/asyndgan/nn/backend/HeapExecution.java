package org.asyndgan.nn.backend;

import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.nn.backend.BoundShape.Bound;
import org.asyndgan.nn.kernel.FeatureMaps;
import org.asyndgan.nn.kernel.ParameterVector;
import org.asyndgan.nn.layer.Layer;
import org.asyndgan.nn.layer.Stage.Wanted;

/** Runs a network on the nd4j backend. Caches buffers per input shape, and copies inputs and outputs. */
final class HeapExecution implements Execution {

    /** The number of shapes whose buffers are cached; a run alternates between a few batch sizes. */
    private static final int SHAPES_KEPT = 4;

    private final Layer layer;
    private final ParameterVector vector;
    private final HeapWeights weights;
    private final Map<String, BoundShape> bound = new LinkedHashMap<>(SHAPES_KEPT, 0.75f, true);
    private Bound last;

    HeapExecution(NetworkDefinition network, long seed) {
        this.layer = network.layer();
        this.vector = network.parameters();
        vector.initialize(seed);
        this.weights = new HeapWeights(vector.values(), vector.gradients(), vector::changed);
    }

    @Override
    public FloatTensor forward(FloatTensor input, long[] sampleSeeds) {
        vector.publish();
        Bound current = next(input);
        FeatureMaps x = current.input().value();
        input.copyTo(0, x.values(), 0, x.size());
        current.stage().forward(sampleSeeds);
        last = current;
        return copyOf(current.stage().output().value());
    }

    private Bound next(FloatTensor input) {
        BoundShape shape = bound(input);
        if (!shape.hasRoom()) {
            bound.values().forEach(BoundShape::trim);
        }
        return shape.next();
    }

    private BoundShape bound(FloatTensor input) {
        String shape = Arrays.toString(input.shape());
        BoundShape present = bound.get(shape);
        if (present != null) {
            return present;
        }
        if (bound.size() >= SHAPES_KEPT) {
            closeEldest();
        }
        BoundShape created = new BoundShape(layer, input);
        bound.put(shape, created);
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
    public FloatTensor inputGradient(FloatTensor outputGradient) {
        backward(outputGradient, Wanted.INPUT);
        return copyOf(last.input().gradient());
    }

    @Override
    public void accumulateGradients(FloatTensor outputGradient) {
        backward(outputGradient, Wanted.PARAMETERS);
    }

    @Override
    public void perSampleGradients(FloatTensor outputGradient, SampleGradientConsumer use) {
        backward(outputGradient, Wanted.ROWS);
        for (int row = 0; row < outputGradient.dim(0); row++) {
            vector.zeroGradients();
            last.stage().addSampleGradients(row);
            use.accept(row, vector.gradients());
        }
    }

    private void backward(FloatTensor outputGradient, Wanted wanted) {
        vector.publish();
        FeatureMaps dy = last.stage().output().gradient();
        outputGradient.copyTo(0, dy.values(), 0, dy.size());
        last.stage().backward(wanted);
    }

    private static FloatTensor copyOf(FeatureMaps maps) {
        return FloatTensor.of(maps.values(), maps.shape());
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
