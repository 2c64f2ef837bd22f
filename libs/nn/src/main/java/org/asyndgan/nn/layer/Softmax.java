package org.asyndgan.nn.layer;

import org.asyndgan.nn.kernel.FeatureMaps;
import org.asyndgan.nn.kernel.ParallelFor;
import org.asyndgan.nn.kernel.Workspace;

/** Softmax over the channels of each pixel. Its gradient is ∂L/∂xₖ = yₖ · (∂L/∂yₖ − Σⱼ yⱼ · ∂L/∂yⱼ). */
public record Softmax() implements Layer {

    @Override
    public Stage bind(Workspace workspace, Signal input) {
        return new Bound(input, Signal.like(workspace, input.value()));
    }

    private record Bound(Signal input, Signal output) implements Stage {

        @Override
        public void forward(long[] sampleSeeds) {
            float[] x = input.value().values();
            float[] y = output.value().values();
            forEachPixel((first, end, stride) -> {
                float max = x[first];
                for (int i = first; i < end; i += stride) {
                    max = Math.max(max, x[i]);
                }
                float sum = 0;
                for (int i = first; i < end; i += stride) {
                    y[i] = (float) Math.exp(x[i] - max);
                    sum += y[i];
                }
                for (int i = first; i < end; i += stride) {
                    y[i] /= sum;
                }
            });
        }

        @Override
        public void backward(Wanted wanted) {
            float[] y = output.value().values();
            float[] dy = output.gradient().values();
            float[] dx = input.gradient().values();
            forEachPixel((first, end, stride) -> {
                float mean = 0;
                for (int i = first; i < end; i += stride) {
                    mean += y[i] * dy[i];
                }
                for (int i = first; i < end; i += stride) {
                    dx[i] = y[i] * (dy[i] - mean);
                }
            });
        }

        private void forEachPixel(Pixel pixel) {
            FeatureMaps x = input.value();
            int length = x.channels() * x.plane();
            ParallelFor.share(x.batch(), 8L * x.size(), (from, to) -> {
                for (int row = from; row < to; row++) {
                    for (int i = 0; i < x.plane(); i++) {
                        pixel.visit(row * length + i, (row + 1) * length, x.plane());
                    }
                }
            });
        }
    }

    /** Works on the channels of one pixel, which lie {@code stride} apart. */
    private interface Pixel {
        void visit(int first, int end, int stride);
    }
}
