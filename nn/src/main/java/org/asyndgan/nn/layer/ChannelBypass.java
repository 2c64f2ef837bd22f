package org.asyndgan.nn.layer;

import java.util.Arrays;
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
        Stage stage = inner.bind(workspace, own);
        FeatureMaps f = stage.output().value();
        Signal output = Signal.allocate(workspace, f.batch(), f.channels() + bypassed, f.height(), f.width());
        return new Bound(input, own, stage, output, f.height() / x.height());
    }

    private record Bound(Signal input, Signal own, Stage inner, Signal output, int factor) implements Stage {

        @Override
        public void forward(long[] sampleSeeds) {
            input.value().copyChannels(0, own.value(), 0, own.value().channels());
            inner.forward(sampleSeeds);
            FeatureMaps f = inner.output().value();
            f.copyChannels(0, output.value(), 0, f.channels());
            float[] x = input.value().values();
            float[] y = output.value().values();
            forEachBypassed((from, to) -> y[to] = x[from]);
        }

        @Override
        public void backward(Wanted wanted) {
            FeatureMaps df = inner.output().gradient();
            output.gradient().copyChannels(0, df, 0, df.channels());
            inner.backward(wanted);
            if (wanted.input()) {
                float[] dy = output.gradient().values();
                float[] dx = input.gradient().values();
                Arrays.fill(dx, 0);
                own.gradient()
                        .copyChannels(0, input.gradient(), 0, own.gradient().channels());
                forEachBypassed((from, to) -> dx[from] += dy[to]);
            }
        }

        @Override
        public void addSampleGradients(int row) {
            inner.addSampleGradients(row);
        }

        /** Calls the action with the input position and the output position of every bypassed output element. */
        private void forEachBypassed(Link action) {
            FeatureMaps x = input.value();
            FeatureMaps y = output.value();
            int bypassed = x.channels() - own.value().channels();
            for (int row = 1; row <= x.batch(); row++) {
                int from = (row * x.channels() - bypassed) * x.plane();
                int to = (row * y.channels() - bypassed) * y.plane();
                for (int line = 0; line < bypassed * y.height(); line++) {
                    int source = from + line / factor * x.width();
                    for (int i = 0; i < y.width(); i++) {
                        action.accept(source + i / factor, to + line * y.width() + i);
                    }
                }
            }
        }
    }

    private interface Link {
        void accept(int input, int output);
    }
}
