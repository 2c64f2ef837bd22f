package org.asyndgan.nn.layer;

import org.asyndgan.nn.kernel.FeatureMaps;
import org.asyndgan.nn.kernel.Matrix;
import org.asyndgan.nn.kernel.Workspace;

/**
 * A 1 × 1 convolution whose weights differ per sample: y[b, o] = Σ w[b, o · I + i] · x[b, i].
 *
 * <p>The operands are x [B, I, H, W] and a vector w [B, O · I, 1, 1]; the result is [B, O, H, W].
 */
public record ChannelMix() implements BinaryLayer {

    @Override
    public Stage bind(Workspace workspace, Signal input, Signal weights) {
        weights.requireVector("A channel mix");
        FeatureMaps x = input.value();
        int outputs = weights.value().channels() / x.channels();
        return new Bound(input, weights, Signal.allocate(workspace, x.batch(), outputs, x.height(), x.width()));
    }

    private record Bound(Signal input, Signal weights, Signal output) implements Stage {

        @Override
        public void forward(long[] sampleSeeds) {
            for (int row = 0; row < input.value().batch(); row++) {
                write(weightsOf(row).times(maps(input.value(), row)), output.value(), row);
            }
        }

        @Override
        public void backward(Wanted wanted) {
            for (int row = 0; row < input.value().batch(); row++) {
                Matrix dy = maps(output.gradient(), row);
                write(weightsOf(row).transposed().times(dy), input.gradient(), row);
                write(dy.times(maps(input.value(), row).transposed()), weights.gradient(), row);
            }
        }

        /** Returns one sample's weights, [O, I]. */
        private Matrix weightsOf(int row) {
            FeatureMaps w = weights.value();
            return Matrix.copyOf(
                    w.values(),
                    row * w.channels(),
                    output.value().channels(),
                    input.value().channels());
        }

        /** Returns one sample's maps, [C, H · W]. */
        private static Matrix maps(FeatureMaps x, int row) {
            return Matrix.copyOf(x.values(), row * x.channels() * x.plane(), x.channels(), x.plane());
        }

        private static void write(Matrix sample, FeatureMaps target, int row) {
            float[] values = sample.values();
            System.arraycopy(values, 0, target.values(), row * values.length, values.length);
        }
    }
}
