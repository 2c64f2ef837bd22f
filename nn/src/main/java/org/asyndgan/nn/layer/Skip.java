package org.asyndgan.nn.layer;

import org.asyndgan.nn.kernel.FeatureMaps;
import org.asyndgan.nn.kernel.ParallelFor;
import org.asyndgan.nn.kernel.Workspace;

/**
 * A skip connection by channel concatenation: y = [x, f(x)], [B, C, H, W] → [B, C + F, H, W].
 *
 * @param inner the layer f, which must preserve the batch size, height and width
 */
public record Skip(Layer inner) implements Layer {

    @Override
    public Stage bind(Workspace workspace, Signal input) {
        Stage stage = InPlace.bindPreserving(inner, workspace, input);
        FeatureMaps x = input.value();
        FeatureMaps f = stage.output().value();
        if (f.plane() != x.plane()) {
            throw new IllegalArgumentException("A map of " + x.height() + " × " + x.width()
                    + " pixels is returned by the inner layer as " + f.height() + " × " + f.width()
                    + "; height and width must be divisible by 2 at every level");
        }
        Signal output = Signal.allocate(workspace, x.batch(), x.channels() + f.channels(), x.height(), x.width());
        return new Bound(input, stage, output);
    }

    private record Bound(Signal input, Stage inner, Signal output) implements Stage {

        @Override
        public void forward(long[] sampleSeeds) {
            inner.forward(sampleSeeds);
            FeatureMaps x = input.value();
            FeatureMaps f = inner.output().value();
            x.copyChannels(0, output.value(), 0, x.channels());
            f.copyChannels(0, output.value(), x.channels(), f.channels());
        }

        @Override
        public void backward(Wanted wanted) {
            float[] dy = output.gradient().values();
            FeatureMaps df = inner.output().gradient();
            float[] dx = input.gradient().values();
            int batch = input.value().batch();
            int own = dx.length / batch;
            output.gradient().copyChannels(input.value().channels(), df, 0, df.channels());
            inner.backward(wanted);
            if (wanted.input()) {
                ParallelFor.share(batch, dx.length, (from, to) -> {
                    for (int row = from; row < to; row++) {
                        add(dy, row * (dy.length / batch), dx, row * own, own);
                    }
                });
            }
        }

        @Override
        public void addSampleGradients(int row) {
            inner.addSampleGradients(row);
        }

        private static void add(float[] terms, int from, float[] sums, int at, int length) {
            int shift = from - at;
            for (int i = at; i < at + length; i++) {
                sums[i] += terms[i + shift];
            }
        }
    }
}
