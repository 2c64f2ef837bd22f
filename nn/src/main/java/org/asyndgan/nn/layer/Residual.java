package org.asyndgan.nn.layer;

import java.util.List;
import org.asyndgan.nn.kernel.FeatureMaps;
import org.asyndgan.nn.kernel.ParallelFor;
import org.asyndgan.nn.kernel.Workspace;

/**
 * A residual connection, y = x + f(x).
 *
 * @param inner the shape-preserving layer f
 */
public record Residual(Layer inner) implements Layer {

    @Override
    public Stage bind(Workspace workspace, Signal input) {
        Stage branch = InPlace.bindPreserving(inner, workspace, input);
        if (!InPlace.isSafe(inner, this)) {
            branch = new Sequential.Bound(List.of(branch, InPlace.copy(workspace, branch.output())));
        }
        return new Bound(branch, input);
    }

    private record Bound(Stage inner, Signal input) implements Stage {

        @Override
        public Signal output() {
            return inner.output();
        }

        @Override
        public void forward(long[] sampleSeeds) {
            inner.forward(sampleSeeds);
            add(input.value(), output().value());
        }

        @Override
        public void backward(Wanted wanted) {
            inner.backward(wanted);
            if (wanted.input()) {
                add(output().gradient(), input.gradient());
            }
        }

        @Override
        public void addSampleGradients(int row) {
            inner.addSampleGradients(row);
        }

        private static void add(FeatureMaps term, FeatureMaps sum) {
            float[] terms = term.values();
            float[] sums = sum.values();
            ParallelFor.share(sums.length, sums.length, (from, to) -> {
                for (int i = from; i < to; i++) {
                    sums[i] += terms[i];
                }
            });
        }
    }
}
