package org.asyndgan.nn.kernel;

import java.util.Arrays;

/**
 * The largest singular value σ of a convolution's weight as a matrix [kH · kW · in, out], with its vectors u and v, by
 * power iteration.
 *
 * <p>Unlike Miyato et al. 2018, there is no warm start: the start vector and iteration count are fixed. So σ depends
 * only on the weight, and resuming or recomputing a pass needs no extra state. An iteration costs two multiplications
 * per weight.
 */
public final class SpectralNorm {

    /** The number of power iterations, enough to estimate σ of a trained weight to within about 1%. */
    public static final int ITERATIONS = 8;

    private static final double MIN_NORM = 1e-12;

    private final ParameterVector parameters;
    private final Parameter weight;
    private final int iterations;
    private final float[] left;
    private final float[] right;

    /** The weight's rows and columns. The JIT vectorises only loops whose arrays have the same index. */
    private float[][] rows = {};

    private float[][] columns = {};
    private double sigma = 1;
    private long version = -1;

    /** Creates the estimator for a weight [kH, kW, in, out]. */
    public SpectralNorm(ParameterVector parameters, Parameter weight, int iterations) {
        this.parameters = parameters;
        this.weight = weight;
        this.iterations = iterations;
        this.right = new float[weight.shape().get(weight.shape().size() - 1)];
        this.left = new float[weight.size() / right.length];
    }

    /** Recomputes σ, u and v if the parameters have changed. */
    public void refresh() {
        if (version == parameters.version()) {
            return;
        }
        copyWeight();
        Arrays.fill(right, (float) (1 / Math.sqrt(right.length)));
        for (int i = 0; i < iterations; i++) {
            combine(columns, right, left);
            sigma = combine(rows, left, right);
        }
        version = parameters.version();
    }

    private void copyWeight() {
        if (rows.length == 0) {
            rows = new float[left.length][right.length];
            columns = new float[right.length][left.length];
        }
        for (int row = 0; row < rows.length; row++) {
            System.arraycopy(parameters.values(), weight.offset() + row * right.length, rows[row], 0, right.length);
            for (int o = 0; o < right.length; o++) {
                columns[o][row] = rows[row][o];
            }
        }
    }

    /** Sets {@code sum} to the normalised linear combination of the vectors, and returns the norm that it had. */
    private static double combine(float[][] vectors, float[] factors, float[] sum) {
        Arrays.fill(sum, 0);
        for (int j = 0; j < vectors.length; j++) {
            float[] vector = vectors[j];
            float factor = factors[j];
            for (int i = 0; i < sum.length; i++) {
                sum[i] += vector[i] * factor;
            }
        }
        double squares = 0;
        for (double element : sum) {
            squares += element * element;
        }
        double length = Math.max(MIN_NORM, Math.sqrt(squares));
        for (int i = 0; i < sum.length; i++) {
            sum[i] = (float) (sum[i] / length);
        }
        return length;
    }

    /** σ, as of the last {@link #refresh}. */
    public double sigma() {
        return sigma;
    }

    /** Subtracts factor · u vᵀ from the weight's gradient. */
    public void subtractRankOne(double factor) {
        float[] gradients = parameters.gradients();
        for (int row = 0; row < left.length; row++) {
            float times = (float) (factor * left[row]);
            int at = weight.offset() + row * right.length;
            for (int o = 0; o < right.length; o++) {
                gradients[at + o] -= times * right[o];
            }
        }
    }
}
