package org.asyndgan.discriminator.algorithm.outgoing;

/** A covariance matrix Σ, which may be singular, built as a sum. Not thread-safe. */
final class Covariance {

    /** A pivot below this is rounding error: the coordinate is constant, or follows from the earlier ones. */
    private static final double MIN_PIVOT = 1e-9;

    /** Only the lower triangle is used. */
    private final double[][] matrix;

    Covariance(int size) {
        this.matrix = new double[size][size];
    }

    /** Adds weight · x xᵀ. */
    void add(double weight, double[] x) {
        for (int i = 0; i < matrix.length; i++) {
            for (int j = 0; j <= i; j++) {
                matrix[i][j] += weight * x[i] * x[j];
            }
        }
    }

    double variance(int coordinate) {
        return matrix[coordinate][coordinate];
    }

    /** Returns the Cholesky factor L, with Σ = L Lᵀ. */
    double[][] factor() {
        double[][] factor = new double[matrix.length][matrix.length];
        for (int i = 0; i < matrix.length; i++) {
            for (int j = 0; j <= i; j++) {
                double rest = matrix[i][j];
                for (int k = 0; k < j; k++) {
                    rest -= factor[i][k] * factor[j][k];
                }
                if (i == j) {
                    factor[i][i] = rest > MIN_PIVOT ? Math.sqrt(rest) : 0;
                } else if (factor[j][j] > 0) {
                    factor[i][j] = rest / factor[j][j];
                }
            }
        }
        return factor;
    }
}
