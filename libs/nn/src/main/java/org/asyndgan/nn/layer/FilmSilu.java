package org.asyndgan.nn.layer;

import org.asyndgan.nn.kernel.FeatureMaps;
import org.asyndgan.nn.kernel.ParallelFor;
import org.asyndgan.nn.kernel.Workspace;

/**
 * Feature-wise linear modulation (FiLM, Perez et al. 2018) fused with SiLU: y = u · sigmoid u, u = (1 + γ) · x + β.
 *
 * <p>The operands are x [B, C, H, W] and a vector [B, 2C, 1, 1] that holds γ and then β.
 */
public record FilmSilu() implements BinaryLayer {

    @Override
    public Stage bind(Workspace workspace, Signal x, Signal modulation) {
        modulation.requireVector("A modulation");
        return new Bound(x, modulation, workspace.like(x.value()), Signal.like(workspace, x.value()));
    }

    /** Works sample by sample, so that the maps stay in the cache between loops. */
    private record Bound(Signal input, Signal modulation, FeatureMaps sigmoid, Signal output) implements Stage {

        @Override
        public void forward(long[] sampleSeeds) {
            ParallelFor.share(sigmoid.batch(), 4L * sigmoid.size(), (from, to) -> {
                for (int row = from; row < to; row++) {
                    forwardSample(row);
                }
            });
        }

        private void forwardSample(int row) {
            int channels = sigmoid.channels();
            int plane = sigmoid.plane();
            int start = row * channels * plane;
            int end = start + channels * plane;
            float[] vector = modulation.value().values();
            float[] y = output.value().values();
            for (int channel = 0; channel < channels; channel++) {
                int gamma = 2 * row * channels + channel;
                affine(
                        input.value().values(),
                        1 + vector[gamma],
                        vector[gamma + channels],
                        y,
                        start + channel * plane,
                        plane);
            }
            float[] gate = sigmoid.values();
            System.arraycopy(y, start, gate, start, end - start);
            Activation.SIGMOID.forward(gate, start, end - start);
            for (int i = start; i < end; i++) {
                y[i] *= gate[i];
            }
        }

        @Override
        public void backward(Wanted wanted) {
            ParallelFor.share(sigmoid.batch(), 4L * sigmoid.size(), (from, to) -> {
                for (int row = from; row < to; row++) {
                    backwardSample(row);
                }
            });
        }

        /** Uses ∂y/∂u = sigmoid u + y · (1 − sigmoid u), and replaces ∂L/∂y with ∂L/∂u. */
        private void backwardSample(int row) {
            int channels = sigmoid.channels();
            int plane = sigmoid.plane();
            int start = row * channels * plane;
            int end = start + channels * plane;
            float[] y = output.value().values();
            float[] gate = sigmoid.values();
            float[] du = output.gradient().values();
            for (int i = start; i < end; i++) {
                du[i] *= gate[i] + y[i] * (1 - gate[i]);
            }
            float[] vectorGradient = modulation.gradient().values();
            for (int channel = 0; channel < channels; channel++) {
                int gamma = 2 * row * channels + channel;
                int at = start + channel * plane;
                vectorGradient[gamma] = (float) Sums.centredDot(input.value().values(), 0, du, at, plane);
                vectorGradient[gamma + channels] = (float) Sums.sum(du, at, plane);
                affine(
                        du,
                        1 + modulation.value().values()[gamma],
                        0,
                        input.gradient().values(),
                        at,
                        plane);
            }
        }

        private static void affine(float[] x, float scale, float shift, float[] y, int at, int length) {
            for (int i = at; i < at + length; i++) {
                y[i] = scale * x[i] + shift;
            }
        }
    }
}
