package org.asyndgan.cli.attack;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.apache.commons.math3.linear.Array2DRowRealMatrix;
import org.apache.commons.math3.linear.EigenDecomposition;
import org.apache.commons.math3.stat.StatUtils;
import org.apache.commons.math3.stat.correlation.Covariance;
import org.apache.commons.math3.util.FastMath;
import org.apache.commons.math3.util.MathArrays;

/**
 * The log ratio of the generated to the real density (DOMIAS, van Breugel, Sun, Qian and van der Schaar 2023): ln
 * p_G(x) - ln p_R(x). It is high near training images that the generator has memorised.
 *
 * <p>Both densities are Gaussian kernel density estimates with Scott's bandwidth, on the leading principal components
 * of the pooled points. One component is used per 5 real points, up to a maximum of 10.
 */
public final class DensityRatio {

    private static final int MAX_COMPONENTS = 10;
    private static final int POINTS_PER_COMPONENT = 5;
    private static final double MIN_RELATIVE_VARIANCE = 1e-9;

    private final double[] mean;
    private final double[][] components;
    private final Density generated;
    private final Density real;

    /**
     * Estimates both densities.
     *
     * @param generated points from the generator, at least 2
     * @param real points that the generator was not trained on, at least 2, of the same dimension
     */
    public DensityRatio(List<double[]> generated, List<double[]> real) {
        double[][] all = Stream.concat(generated.stream(), real.stream()).toArray(double[][]::new);
        int size = all[0].length;
        this.mean = new double[size];
        Arrays.setAll(
                mean,
                i -> Stream.of(all).mapToDouble(point -> point[i] / all.length).sum());
        EigenDecomposition axes =
                new EigenDecomposition(new Covariance(new Array2DRowRealMatrix(all)).getCovarianceMatrix());
        int maxComponents = Math.min(MAX_COMPONENTS, Math.max(1, real.size() / POINTS_PER_COMPONENT));
        List<double[]> components = new ArrayList<>();
        for (int axis = 0; axis < Math.min(maxComponents, size); axis++) {
            double variance = axes.getRealEigenvalue(axis);
            if (components.isEmpty() || variance > MIN_RELATIVE_VARIANCE * axes.getRealEigenvalue(0)) {
                double scale = 1 / Math.sqrt(Math.max(variance, Double.MIN_NORMAL));
                components.add(axes.getEigenvector(axis).mapMultiply(scale).toArray());
            }
        }
        this.components = components.toArray(double[][]::new);
        this.generated = new Density(generated.stream().map(this::reduced).toList());
        this.real = new Density(real.stream().map(this::reduced).toList());
    }

    /** Returns ln p_G - ln p_R at a point. */
    public double log(double[] point) {
        double[] reduced = reduced(point);
        return generated.log(reduced) - real.log(reduced);
    }

    private double[] reduced(double[] point) {
        return new Array2DRowRealMatrix(components, false).operate(MathArrays.ebeSubtract(point, mean));
    }

    /** A sum of Gaussian kernels, one per point, scaled by the spread of the points along each axis. */
    private static final class Density {

        /** The minimum spread, relative to the standard deviation of all points, which is 1. */
        private static final double MIN_SPREAD = 0.01;

        private final List<double[]> points;
        private final double[] bandwidth;

        Density(List<double[]> points) {
            this.points = points;
            int axes = points.get(0).length;
            double scott = FastMath.pow(points.size(), -1.0 / (axes + 4));
            this.bandwidth = new double[axes];
            for (int axis = 0; axis < axes; axis++) {
                int at = axis;
                double spread = Math.sqrt(StatUtils.variance(
                        points.stream().mapToDouble(point -> point[at]).toArray()));
                bandwidth[axis] = scott * Math.max(MIN_SPREAD, spread);
            }
        }

        double log(double[] at) {
            double[] exponents =
                    points.stream().mapToDouble(point -> exponent(point, at)).toArray();
            double max = Arrays.stream(exponents).max().orElseThrow();
            double sum =
                    Arrays.stream(exponents).map(e -> FastMath.exp(e - max)).sum();
            double volume = Arrays.stream(bandwidth).map(FastMath::log).sum();
            return max + FastMath.log(sum / points.size()) - volume;
        }

        private double exponent(double[] point, double[] at) {
            return -StatUtils.sumSq(MathArrays.ebeDivide(MathArrays.ebeSubtract(point, at), bandwidth)) / 2;
        }
    }
}
