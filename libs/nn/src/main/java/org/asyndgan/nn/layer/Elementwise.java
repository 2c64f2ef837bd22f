package org.asyndgan.nn.layer;

import org.asyndgan.nn.kernel.ParallelFor;
import org.asyndgan.nn.kernel.Workspace;

/** An element-wise function that keeps its input for the backward pass, unlike an {@link Activation}. */
public record Elementwise(Kind kind) implements Layer {

    @Override
    public Stage bind(Workspace workspace, Signal input) {
        return new Bound(kind, input, Signal.like(workspace, input.value()));
    }

    /** The functions, each with its derivative. */
    public enum Kind {
        /** y = log x. */
        LOG {
            @Override
            void value(float[] x, float[] y, int from, int to) {
                for (int i = from; i < to; i++) {
                    y[i] = (float) Math.log(x[i]);
                }
            }

            @Override
            void derivative(float[] x, float[] slope, int from, int to) {
                RECIPROCAL.value(x, slope, from, to);
            }
        },

        /** y = 1 / x. */
        RECIPROCAL {
            @Override
            void value(float[] x, float[] y, int from, int to) {
                for (int i = from; i < to; i++) {
                    y[i] = 1 / x[i];
                }
            }

            @Override
            void derivative(float[] x, float[] slope, int from, int to) {
                for (int i = from; i < to; i++) {
                    slope[i] = -1 / (x[i] * x[i]);
                }
            }
        },

        /**
         * y = log(1 + eˣ) = max(x, 0) − log p, with p = sigmoid |x|. To be vectorised, −log p is the series of 2 artanh
         * s at s = (1 − p) / (1 + p) ≤ ⅓; the omitted terms are below 10⁻⁸.
         */
        SOFTPLUS {
            @Override
            void value(float[] x, float[] y, int from, int to) {
                for (int i = from; i < to; i++) {
                    y[i] = Math.abs(x[i]);
                }
                Activation.SIGMOID.forward(y, from, to - from);
                for (int i = from; i < to; i++) {
                    float s = (1 - y[i]) / (1 + y[i]);
                    float q = s * s;
                    float tail = 2 / 7f + q * (2 / 9f + q * (2 / 11f + q * (2 / 13f)));
                    y[i] = Math.max(x[i], 0) + s * (2 + q * (2 / 3f + q * (2 / 5f + q * tail)));
                }
            }

            @Override
            void derivative(float[] x, float[] slope, int from, int to) {
                System.arraycopy(x, from, slope, from, to - from);
                Activation.SIGMOID.forward(slope, from, to - from);
            }
        };

        abstract void value(float[] x, float[] y, int from, int to);

        abstract void derivative(float[] x, float[] slope, int from, int to);
    }

    private record Bound(Kind kind, Signal input, Signal output) implements Stage {

        @Override
        public void forward(long[] sampleSeeds) {
            float[] x = input.value().values();
            float[] y = output.value().values();
            ParallelFor.share(x.length, 4L * x.length, (from, to) -> kind.value(x, y, from, to));
        }

        @Override
        public void backward(Wanted wanted) {
            float[] dy = output.gradient().values();
            float[] dx = input.gradient().values();
            ParallelFor.share(dx.length, 4L * dx.length, (from, to) -> {
                kind.derivative(input.value().values(), dx, from, to);
                for (int i = from; i < to; i++) {
                    dx[i] *= dy[i];
                }
            });
        }
    }
}
