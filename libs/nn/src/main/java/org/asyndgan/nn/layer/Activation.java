package org.asyndgan.nn.layer;

/**
 * Element-wise activation functions; derivatives are computed from the output y.
 *
 * <p>The loops are branch-free so that the JIT compiler vectorises them. The mask min(1, max(0, y · 10³⁸)) is 1 for y ≥
 * 10⁻³⁸ and 0 for y ≤ 0.
 */
public enum Activation {
    /** y = x. */
    NONE(1) {
        @Override
        void forward(float[] x, int at, int length) {
            // The identity leaves the values unchanged.
        }

        @Override
        void backward(float[] y, float[] dy, int at, int length) {
            // The identity leaves the gradient unchanged.
        }
    },

    /** y = max(0, x). */
    RELU(0) {
        @Override
        void forward(float[] x, int at, int length) {
            for (int i = at; i < at + length; i++) {
                x[i] = Math.max(0, x[i]);
            }
        }

        @Override
        void backward(float[] y, float[] dy, int at, int length) {
            for (int i = at; i < at + length; i++) {
                dy[i] *= Math.min(1, y[i] * HUGE);
            }
        }
    },

    /** y = max(x, 0.2 · x), with the slope used by the reference implementation's discriminator. */
    LEAKY_RELU(0.2f),

    /** y = max(x, 0.01 · x), with the slope used by nnU-Net (Isensee et al. 2021). */
    SLIGHTLY_LEAKY_RELU(0.01f),

    /** y = x, clipped to [−1, 1]. */
    HARD_TANH(1) {
        @Override
        void forward(float[] x, int at, int length) {
            for (int i = at; i < at + length; i++) {
                x[i] = Math.max(-1, Math.min(1, x[i]));
            }
        }

        @Override
        void backward(float[] y, float[] dy, int at, int length) {
            for (int i = at; i < at + length; i++) {
                dy[i] *= Math.min(1, (1 - Math.abs(y[i])) * HUGE);
            }
        }
    },

    /** y = tanh x, dy/dx = 1 − y². */
    TANH(1) {
        @Override
        void forward(float[] x, int at, int length) {
            for (int i = at; i < at + length; i++) {
                x[i] = (float) Math.tanh(x[i]);
            }
        }

        @Override
        void backward(float[] y, float[] dy, int at, int length) {
            for (int i = at; i < at + length; i++) {
                dy[i] *= 1 - y[i] * y[i];
            }
        }
    },

    /**
     * y = 1 / (1 + e⁻ˣ), dy/dx = y · (1 − y).
     *
     * <p>{@code Math.exp} is not vectorised. Instead eˣ = (p / q)⁸, where p / q is the [4/4] Padé approximant at x / 8.
     * This changes y by less than 10⁻⁸.
     */
    SIGMOID(0.25f) {
        @Override
        void forward(float[] x, int at, int length) {
            for (int i = at; i < at + length; i++) {
                x[i] = Math.max(-SATURATED, Math.min(SATURATED, x[i]));
            }
            for (int i = at; i < at + length; i++) {
                float square = x[i] * x[i];
                float even = 1 + square * (3 / (28f * 64) + square * (1 / (1680f * 4096)));
                float odd = x[i] * (1 / 16f + square * (1 / (84f * 512)));
                float p = eighthPower(even + odd);
                x[i] = p / (p + eighthPower(even - odd));
            }
        }

        @Override
        void backward(float[] y, float[] dy, int at, int length) {
            for (int i = at; i < at + length; i++) {
                dy[i] *= y[i] * (1 - y[i]);
            }
        }
    };

    /** The sigmoid's argument is clipped to this magnitude, beyond which y is within 3 · 10⁻⁹ of 0 or 1. */
    private static final float SATURATED = 20;

    private static final float HUGE = 1e38f;

    private final float slope;

    Activation(float slope) {
        this.slope = slope;
    }

    /** The derivative just below x = 0. */
    public float slope() {
        return slope;
    }

    private static float eighthPower(float x) {
        float square = x * x;
        float fourth = square * square;
        return fourth * fourth;
    }

    /** Applies the activation in place, replacing x with y. Unless overridden, it is a leaky ReLU. */
    void forward(float[] x, int at, int length) {
        for (int i = at; i < at + length; i++) {
            x[i] = Math.max(x[i], slope * x[i]);
        }
    }

    /** Backpropagates in place, replacing ∂L/∂y with ∂L/∂x. */
    void backward(float[] y, float[] dy, int at, int length) {
        for (int i = at; i < at + length; i++) {
            dy[i] *= slope + (1 - slope) * Math.min(1, Math.max(0, y[i] * HUGE));
        }
    }
}
