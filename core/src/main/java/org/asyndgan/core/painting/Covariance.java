package org.asyndgan.core.painting;

/** A covariance matrix Σ, which may be singular, with its Cholesky factor L: Σ = L Lᵀ. Immutable. */
public final class Covariance {

    /** A pivot below this is rounding error: the coordinate is constant, or follows from the earlier ones. */
    private static final double MIN_PIVOT = 1e-10;

    private final double[][] matrix;
    private final double[][] factor;

    /** Takes ownership of a symmetric, positive semi-definite matrix. */
    Covariance(double[][] matrix) {
        this.matrix = matrix;
        this.factor = new double[matrix.length][matrix.length];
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
    }

    public double at(int row, int column) {
        return matrix[row][column];
    }

    /** Returns one coordinate of L z, which has this covariance if z has the identity. */
    double correlate(int coordinate, double[] z) {
        double sum = 0;
        for (int j = 0; j <= coordinate; j++) {
            sum += factor[coordinate][j] * z[j];
        }
        return sum;
    }
}
