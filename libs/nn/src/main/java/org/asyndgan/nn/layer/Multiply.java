package org.asyndgan.nn.layer;

import org.asyndgan.nn.kernel.ParallelFor;
import org.asyndgan.nn.kernel.Workspace;

/** The element-wise product y = a · b of two values of one shape. */
public record Multiply() implements BinaryLayer {

    @Override
    public Stage bind(Workspace workspace, Signal a, Signal b) {
        if (!BatchShape.of(a.value()).equals(BatchShape.of(b.value()))) {
            throw new IllegalArgumentException(
                    "Cannot multiply " + a.value() + " by " + b.value() + "; height and width must agree");
        }
        return new Bound(a, b, Signal.like(workspace, a.value()));
    }

    private record Bound(Signal a, Signal b, Signal output) implements Stage {

        @Override
        public void forward(long[] sampleSeeds) {
            multiply(a.value().values(), b.value().values(), output.value().values());
        }

        @Override
        public void backward(Wanted wanted) {
            float[] dy = output.gradient().values();
            multiply(dy, b.value().values(), a.gradient().values());
            multiply(dy, a.value().values(), b.gradient().values());
        }

        private static void multiply(float[] left, float[] right, float[] product) {
            ParallelFor.share(product.length, product.length, (from, to) -> {
                for (int i = from; i < to; i++) {
                    product[i] = left[i] * right[i];
                }
            });
        }
    }
}
