package org.asyndgan.nn.layer;

import org.asyndgan.nn.kernel.FeatureMaps;
import org.asyndgan.nn.kernel.Initializer;
import org.asyndgan.nn.kernel.ParallelFor;
import org.asyndgan.nn.kernel.Parameter;
import org.asyndgan.nn.kernel.ParameterVector;
import org.asyndgan.nn.kernel.Workspace;

/**
 * Instance norm (Ulyanov et al. 2016) with a per-channel affine transform and a fused activation: y = act(γ[c] · (x −
 * μ) / √(σ² + ε) + β[c]), where ε = 10⁻⁵, and μ and σ² are the mean and biased variance of each map (b, c), so samples
 * are independent.
 *
 * <p>Backward, with x̂ = (x − μ) / √(σ² + ε), g = ∂L/∂(γx̂ + β) and n elements per map: ∂L/∂β = Σg, ∂L/∂γ = Σg·x̂,
 * ∂L/∂x = γ / √(σ² + ε) · (g − Σg / n − x̂ · Σg·x̂ / n).
 */
public final class InstanceNorm implements Layer {

    public static final double EPSILON = 1e-5;

    private final int channels;
    private final Activation activation;
    private final ParameterVector parameters;
    private final Parameter scale;
    private final Parameter shift;

    /** Declares {@code name.weight} (γ) and {@code name.bias} (β, initialised to 0). */
    public InstanceNorm(
            ParameterVector parameters, String name, int channels, Activation activation, Initializer scales) {
        this.channels = channels;
        this.activation = activation;
        this.parameters = parameters;
        this.scale = parameters.declare(name + ".weight", scales, channels);
        this.shift = parameters.declare(name + ".bias", new Initializer.Constant(0), channels);
    }

    public Activation activation() {
        return activation;
    }

    /** The scale γ, [C]. */
    public Parameter scale() {
        return scale;
    }

    /** The shift β, [C]. */
    public Parameter shift() {
        return shift;
    }

    /** A ReLU needs only the signs of its output, so an operator that keeps them may overwrite it. */
    @Override
    public boolean allowsInPlace(Operator next) {
        return activation == Activation.NONE || (activation == Activation.RELU && next.keepsSigns());
    }

    @Override
    public Stage bind(Workspace workspace, Signal input) {
        return new Bound(workspace, input);
    }

    private final class Bound implements Stage {

        private final Signal input;
        private final Signal output;
        private final int plane;
        // One entry per feature map, at index b · C + c.
        private final double[] mean;
        private final double[] inverseDeviation;
        private final double[] sumGradient;
        private final double[] sumProduct;

        Bound(Workspace workspace, Signal input) {
            this.input = input;
            FeatureMaps x = input.value();
            this.plane = x.plane();
            if (plane < 2) {
                throw new IllegalArgumentException("Normalising " + x + " would use one element per map, which"
                        + " always becomes 0; use larger images or fewer levels");
            }
            int maps = x.batch() * channels;
            this.mean = new double[maps];
            this.inverseDeviation = new double[maps];
            this.sumGradient = new double[maps];
            this.sumProduct = new double[maps];
            this.output = Signal.like(workspace, x);
        }

        @Override
        public Signal output() {
            return output;
        }

        @Override
        public void forward(long[] sampleSeeds) {
            ParallelFor.share(mean.length, 3L * input.value().size(), (from, to) -> {
                for (int map = from; map < to; map++) {
                    normalize(map);
                }
            });
        }

        private void normalize(int map) {
            float[] x = input.value().values();
            float[] y = output.value().values();
            int at = map * plane;
            double n = plane;
            double mu = Sums.sum(x, at, plane) / n;
            // Centre on the mean rounded to float; the variance is then corrected for the rounding error.
            float centre = (float) mu;
            for (int i = at; i < at + plane; i++) {
                y[i] = x[i] - centre;
            }
            double squares = Sums.centredDot(x, centre, y, at, plane);
            double variance = Math.max(0, squares / n - (mu - centre) * (mu - centre));
            mean[map] = mu;
            inverseDeviation[map] = 1 / Math.sqrt(variance + EPSILON);
            double slope = gamma(map) * inverseDeviation[map];
            float a = (float) slope;
            float b = (float) (beta(map) - slope * mean[map]);
            for (int i = at; i < at + plane; i++) {
                y[i] = a * x[i] + b;
            }
            activation.forward(y, at, plane);
        }

        @Override
        public void backward(Wanted wanted) {
            ParallelFor.share(mean.length, 4L * input.value().size(), (from, to) -> {
                for (int map = from; map < to; map++) {
                    backpropagate(map, wanted.input());
                }
            });
            if (wanted.parameters()) {
                addParameterGradients();
            }
        }

        private void backpropagate(int map, boolean wantsInput) {
            float[] x = input.value().values();
            float[] g = output.gradient().values();
            int at = map * plane;
            float centre = (float) mean[map];
            activation.backward(output.value().values(), g, at, plane);
            double sum = Sums.sum(g, at, plane);
            double product = Sums.centredDot(x, centre, g, at, plane) - (mean[map] - centre) * sum;
            sumGradient[map] = sum;
            sumProduct[map] = product * inverseDeviation[map];
            if (wantsInput) {
                backpropagateToInput(map);
            }
        }

        private void backpropagateToInput(int map) {
            double n = plane;
            double slope = gamma(map) * inverseDeviation[map];
            double ofX = -slope * inverseDeviation[map] * sumProduct[map] / n;
            float a = (float) slope;
            float b = (float) ofX;
            float c = (float) (-slope * sumGradient[map] / n - ofX * mean[map]);
            float[] x = input.value().values();
            float[] g = output.gradient().values();
            float[] dx = input.gradient().values();
            int end = (map + 1) * plane;
            for (int i = map * plane; i < end; i++) {
                dx[i] = a * g[i] + (b * x[i] + c);
            }
        }

        private void addParameterGradients() {
            float[] gradients = parameters.gradients();
            for (int map = 0; map < mean.length; map++) {
                int channel = map % channels;
                gradients[scale.offset() + channel] += (float) sumProduct[map];
                gradients[shift.offset() + channel] += (float) sumGradient[map];
            }
        }

        private double gamma(int map) {
            return parameters.values()[scale.offset() + map % channels];
        }

        private double beta(int map) {
            return parameters.values()[shift.offset() + map % channels];
        }
    }
}
