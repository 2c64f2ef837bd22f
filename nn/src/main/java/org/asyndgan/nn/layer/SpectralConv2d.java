package org.asyndgan.nn.layer;

import org.asyndgan.nn.kernel.FeatureMaps;
import org.asyndgan.nn.kernel.Initializer;
import org.asyndgan.nn.kernel.ParallelFor;
import org.asyndgan.nn.kernel.Parameter;
import org.asyndgan.nn.kernel.ParameterVector;
import org.asyndgan.nn.kernel.SpectralNorm;
import org.asyndgan.nn.kernel.Workspace;

/**
 * A convolution whose weight is divided by its largest singular value σ (Miyato et al. 2018): y = (x ⋆ w) / σ + bias.
 *
 * <p>Backward, with u and v the singular vectors, held constant as usual, and G = ∂L/∂(w/σ): ∂L/∂w = (G − ⟨G, w/σ⟩ u
 * vᵀ) / σ, where ⟨G, w/σ⟩ = Σ ∂L/∂y · (y − bias).
 */
public final class SpectralConv2d implements Layer {

    private final Conv2d convolution;
    private final Bias bias;
    private final SpectralNorm norm;
    private final int iterations;

    /** Declares {@code name.weight} and {@code name.bias}. */
    public SpectralConv2d(ParameterVector parameters, String name, Conv2d.Geometry geometry, Initializer weights) {
        this(parameters, name, geometry, weights, SpectralNorm.ITERATIONS);
    }

    /** Uses a custom number of power iterations for σ. */
    public SpectralConv2d(
            ParameterVector parameters, String name, Conv2d.Geometry geometry, Initializer weights, int iterations) {
        this.convolution = new Conv2d(parameters, name, geometry, false, weights);
        this.bias = Bias.declare(parameters, name, geometry.outputs(), true);
        this.iterations = iterations;
        this.norm = new SpectralNorm(parameters, convolution.weight(), iterations);
    }

    /** The underlying convolution, without normalisation or bias. */
    public Conv2d convolution() {
        return convolution;
    }

    /** The bias, [O]. */
    public Parameter bias() {
        return bias.parameter().orElseThrow();
    }

    /** The number of power iterations for σ, which start from a constant vector. */
    public int iterations() {
        return iterations;
    }

    @Override
    public int outputChannels(int inputChannels) {
        return convolution.outputChannels(inputChannels);
    }

    @Override
    public boolean allowsInPlace(Operator next) {
        return true;
    }

    @Override
    public Stage bind(Workspace workspace, Signal input) {
        Stage inner = convolution.bind(workspace, input);
        return new Bound(
                norm, bias, inner, Signal.like(workspace, inner.output().value()));
    }

    private record Bound(SpectralNorm norm, Bias bias, Stage inner, Signal output) implements Stage {

        @Override
        public void forward(long[] sampleSeeds) {
            inner.forward(sampleSeeds);
            norm.refresh();
            FeatureMaps y = output.value();
            float[] raw = inner.output().value().values();
            float inverse = (float) (1 / norm.sigma());
            ParallelFor.share(y.planes(), y.size(), (from, to) -> {
                for (int map = from; map < to; map++) {
                    float shift = bias.of(map % y.channels());
                    for (int i = map * y.plane(); i < (map + 1) * y.plane(); i++) {
                        y.values()[i] = raw[i] * inverse + shift;
                    }
                }
            });
        }

        @Override
        public void backward(Wanted wanted) {
            // A pass with other weights may have run since the forward pass.
            norm.refresh();
            FeatureMaps dy = output.gradient();
            float[] inside = inner.output().gradient().values();
            float inverse = (float) (1 / norm.sigma());
            ParallelFor.share(dy.size(), dy.size(), (from, to) -> {
                for (int i = from; i < to; i++) {
                    inside[i] = dy.values()[i] * inverse;
                }
            });
            double along = wanted.parameters() ? along(dy, 0, dy.planes()) : 0;
            inner.backward(wanted);
            if (wanted.parameters()) {
                norm.subtractRankOne(along / norm.sigma());
                bias.addGradient(dy);
            }
        }

        @Override
        public void addSampleGradients(int row) {
            FeatureMaps dy = output.gradient();
            inner.addSampleGradients(row);
            norm.subtractRankOne(along(dy, row * dy.channels(), (row + 1) * dy.channels()) / norm.sigma());
            bias.addSampleGradient(dy, row);
        }

        /** The contribution of a range of feature maps to ⟨G, w/σ⟩. */
        private double along(FeatureMaps dy, int from, int to) {
            float[] raw = inner.output().value().values();
            double sum = 0;
            for (int map = from; map < to; map++) {
                sum += Sums.centredDot(raw, 0, dy.values(), map * dy.plane(), dy.plane());
            }
            return sum / norm.sigma();
        }
    }
}
