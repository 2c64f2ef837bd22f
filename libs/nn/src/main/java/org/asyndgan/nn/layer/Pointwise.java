package org.asyndgan.nn.layer;

import org.asyndgan.nn.kernel.FeatureMaps;
import org.asyndgan.nn.kernel.ParallelFor;
import org.asyndgan.nn.kernel.Workspace;

/** An element-wise activation, applied in place. */
public record Pointwise(Activation activation) implements Layer {

    @Override
    public boolean worksInPlace() {
        return true;
    }

    @Override
    public Stage bind(Workspace workspace, Signal input) {
        return new Bound(activation, input);
    }

    private record Bound(Activation activation, Signal output) implements Stage {

        @Override
        public void forward(long[] sampleSeeds) {
            FeatureMaps y = output.value();
            ParallelFor.share(y.size(), y.size(), (from, to) -> activation.forward(y.values(), from, to - from));
        }

        @Override
        public void backward(Wanted wanted) {
            FeatureMaps y = output.value();
            float[] gradient = output.gradient().values();
            ParallelFor.share(
                    y.size(), y.size(), (from, to) -> activation.backward(y.values(), gradient, from, to - from));
        }
    }
}
