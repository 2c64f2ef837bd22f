package org.asyndgan.nn.layer;

import org.asyndgan.nn.kernel.FeatureMaps;
import org.asyndgan.nn.kernel.ParallelFor;
import org.asyndgan.nn.kernel.Workspace;

/**
 * Concatenates a layer's output with its n × n average-pooled input: y = [f(x), x̄], [B, C, H, W] →
 * [B, F + C, H/n, W/n].
 *
 * <p>Re-injects the generator's mask after instance norm has removed its information; a lightweight alternative to
 * SPADE (Park et al. 2019).
 *
 * @param inner the layer f, which divides height and width by the same integer n ≥ 1
 */
public record ConcatInput(Layer inner) implements Layer {

    @Override
    public Stage bind(Workspace workspace, Signal input) {
        Stage stage = InPlace.bindPreserving(inner, workspace, input);
        FeatureMaps x = input.value();
        FeatureMaps f = stage.output().value();
        int factor = x.height() / f.height();
        if (factor < 1 || f.height() * factor != x.height() || f.width() * factor != x.width()) {
            throw new IllegalArgumentException("Maps of " + x.height() + " × " + x.width()
                    + " pixels cannot be concatenated with maps of " + f.height() + " × " + f.width()
                    + ", which must be smaller by an integer factor");
        }
        Signal output = Signal.allocate(workspace, x.batch(), f.channels() + x.channels(), f.height(), f.width());
        return new Bound(input, stage, output, factor);
    }

    private record Bound(Signal input, Stage inner, Signal output, int factor) implements Stage {

        @Override
        public void forward(long[] sampleSeeds) {
            inner.forward(sampleSeeds);
            float[] f = inner.output().value().values();
            float[] y = output.value().values();
            int batch = output.value().batch();
            int own = f.length / batch;
            int whole = y.length / batch;
            ParallelFor.share(batch, y.length, (from, to) -> {
                for (int row = from; row < to; row++) {
                    System.arraycopy(f, row * own, y, row * whole, own);
                    pool(row, y, row * whole + own);
                }
            });
        }

        private void pool(int row, float[] y, int at) {
            float[] x = input.value().values();
            int width = input.value().width();
            int small = output.value().width();
            float share = 1f / (factor * factor);
            int lines = input.value().channels() * output.value().height();
            int start = row * input.value().channels() * input.value().plane();
            if (factor == 1) {
                System.arraycopy(x, start, y, at, lines * small);
                return;
            }
            for (int i = 0; i < lines * small; i++) {
                int corner = start + i / small * factor * width + i % small * factor;
                float sum = 0;
                for (int down = 0; down < factor; down++) {
                    for (int across = 0; across < factor; across++) {
                        sum += x[corner + down * width + across];
                    }
                }
                y[at + i] = sum * share;
            }
        }

        @Override
        public void backward(Wanted wanted) {
            float[] dy = output.gradient().values();
            FeatureMaps df = inner.output().gradient();
            int batch = df.batch();
            output.gradient().copyChannels(0, df, 0, df.channels());
            inner.backward(wanted);
            if (wanted.input()) {
                ParallelFor.share(batch, input.value().size(), (from, to) -> {
                    for (int row = from; row < to; row++) {
                        addSpread(row, dy, row * (dy.length / batch) + df.size() / batch);
                    }
                });
            }
        }

        @Override
        public void addSampleGradients(int row) {
            inner.addSampleGradients(row);
        }

        private void addSpread(int row, float[] dy, int at) {
            float[] dx = input.gradient().values();
            int width = input.value().width();
            int small = output.value().width();
            float share = 1f / (factor * factor);
            int each = dx.length / output.value().batch();
            for (int i = 0; i < each; i++) {
                dx[row * each + i] += share * dy[at + i / width / factor * small + i % width / factor];
            }
        }
    }
}
