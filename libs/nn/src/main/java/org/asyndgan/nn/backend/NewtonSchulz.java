package org.asyndgan.nn.backend;

import org.asyndgan.nn.kernel.Matrix;

/**
 * Orthogonalises a matrix approximately. NS is four iterations X ← X · (aI + bA + cA²) with A = XᵀX, which move the
 * singular values from (0, 1] towards 1 (Jordan et al. 2024).
 */
public final class NewtonSchulz {

    public static final int ITERATIONS = 4;
    public static final float A = 3.4445f;
    public static final float B = -4.775f;
    public static final float C = 2.0315f;

    /** Added to ‖X‖, so that a zero matrix stays zero. */
    public static final double EPSILON = 1e-9;

    private NewtonSchulz() {}

    /**
     * Returns NS(X / ‖X‖). Every iteration multiplies X by a polynomial P in A, and A becomes PAP. The iterations
     * therefore run on these small square matrices, and X is multiplied only once.
     */
    static Matrix orthogonalize(Matrix x, int columns) {
        Matrix gram = x.transposed().times(x);
        double squaredNorm = 0;
        for (int i = 0; i < columns; i++) {
            squaredNorm += gram.values()[i * columns + i];
        }
        float inverseNorm = (float) (1 / (Math.sqrt(squaredNorm) + EPSILON));
        scale(gram, inverseNorm * inverseNorm);
        Matrix polynomial = polynomial(gram, columns);
        Matrix product = polynomial;
        for (int iteration = 1; iteration < ITERATIONS; iteration++) {
            gram = polynomial.times(gram).times(polynomial);
            polynomial = polynomial(gram, columns);
            product = product.times(polynomial);
        }
        scale(product, inverseNorm);
        return x.times(product);
    }

    /** Returns aI + bA + cA². */
    private static Matrix polynomial(Matrix gram, int side) {
        Matrix result = gram.times(gram);
        float[] sum = result.values();
        float[] linear = gram.values();
        for (int i = 0; i < sum.length; i++) {
            sum[i] = B * linear[i] + C * sum[i];
        }
        for (int i = 0; i < side; i++) {
            sum[i * side + i] += A;
        }
        return result;
    }

    private static void scale(Matrix matrix, float factor) {
        float[] values = matrix.values();
        for (int i = 0; i < values.length; i++) {
            values[i] *= factor;
        }
    }
}
