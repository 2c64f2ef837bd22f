package org.asyndgan.nn.layer;

import org.asyndgan.nn.kernel.FeatureMaps;
import org.asyndgan.nn.kernel.Workspace;

/**
 * Routes the last N channels around a layer: y = [f(a), b] for x = [a, b], [B, C + N, H, W] → [B, F + N, n · H, n · W].
 * If f upsamples, b is upsampled by nearest neighbour.
 *
 * @param inner the layer f, which multiplies height and width by the same integer n ≥ 1
 * @param bypassed the number of bypassed channels N
 */
public record ChannelBypass(Layer inner, int bypassed) implements Layer {

    @Override
    public Stage bind(Workspace workspace, Signal input) {
        FeatureMaps x = input.value();
        var own = Signal.allocate(workspace, x.batch(), x.channels() - bypassed, x.height(), x.width());
        return new Bound(workspace, input, own, inner.bind(workspace, own), bypassed);
    }

    private static final class Bound implements Stage {

        private final Signal input;
        private final Signal own;
        private final Stage inner;
        private final Signal output;
        private final int factor;

        Bound(Workspace workspace, Signal input, Signal own, Stage inner, int bypassed) {
            this.input = input;
            this.own = own;
            this.inner = inner;
            FeatureMaps f = inner.output().value();
            this.factor = f.height() / input.value().height();
            this.output = Signal.allocate(workspace, f.batch(), f.channels() + bypassed, f.height(), f.width());
        }

        @Override
        public Signal output() {
            return output;
        }

        @Override
        public void forward(long[] sampleSeeds) {
            float[] x = input.value().values();
            int taken = own.value().size() / batch();
            int given = input.value().size() / batch();
            for (int row = 0; row < batch(); row++) {
                System.arraycopy(x, row * given, own.value().values(), row * taken, taken);
            }
            inner.forward(sampleSeeds);
            float[] y = output.value().values();
            float[] f = inner.output().value().values();
            int made = f.length / batch();
            int whole = y.length / batch();
            for (int row = 0; row < batch(); row++) {
                System.arraycopy(f, row * made, y, row * whole, made);
                for (int i = 0; i < whole - made; i++) {
                    y[row * whole + made + i] = x[row * given + taken + source(i)];
                }
            }
        }

        @Override
        public void backward(Wanted wanted) {
            float[] dy = output.gradient().values();
            float[] df = inner.output().gradient().values();
            float[] dx = input.gradient().values();
            int made = df.length / batch();
            int whole = dy.length / batch();
            int taken = own.value().size() / batch();
            int given = input.value().size() / batch();
            for (int row = 0; row < batch(); row++) {
                System.arraycopy(dy, row * whole, df, row * made, made);
            }
            inner.backward(wanted);
            if (!wanted.input()) {
                return;
            }
            for (int row = 0; row < batch(); row++) {
                System.arraycopy(own.gradient().values(), row * taken, dx, row * given, taken);
                for (int i = taken; i < given; i++) {
                    dx[row * given + i] = 0;
                }
                for (int i = 0; i < whole - made; i++) {
                    dx[row * given + taken + source(i)] += dy[row * whole + made + i];
                }
            }
        }

        @Override
        public void addSampleGradients(int row) {
            inner.addSampleGradients(row);
        }

        /** Maps output index i to its input index, both within one sample's bypassed channels. */
        private int source(int i) {
            int wide = output.value().width();
            int width = input.value().width();
            return i / wide / factor * width + i % wide / factor;
        }

        private int batch() {
            return input.value().batch();
        }
    }
}
