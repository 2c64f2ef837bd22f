package org.asyndgan.nn.layer;

import org.asyndgan.nn.kernel.FeatureMaps;
import org.asyndgan.nn.kernel.ParallelFor;
import org.asyndgan.nn.kernel.Workspace;

/**
 * A residual connection, y = x + f(x), added in place to f's output.
 *
 * @param inner the shape-preserving layer f. The backward pass of its last layer must neither read its own output nor
 *     modify the output gradient; an {@link InstanceNorm} without activation meets this requirement
 */
public record Residual(Layer inner) implements Layer {

    @Override
    public Stage bind(Workspace workspace, Signal input) {
        return new Bound(inner.bind(workspace, input), input);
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
