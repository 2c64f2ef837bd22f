package org.asyndgan.generator.algorithm.shape;

import java.util.List;
import java.util.SplittableRandom;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;

/**
 * How the members of an {@link Atlas} differ from its mean shape, from which new deformations are mixed.
 *
 * @param grid in the coordinates of the mean pose
 * @param velocities one per member; see {@link Registration}
 */
record Deformations(Lattice grid, Pose mean, boolean isVolume, List<VectorField> velocities) {
    /** The share of the mixed velocity that is kept. Noise replaces the rest, which makes members harder to recognise. */
    private static final double GAIN = 0.7;

    /** The random velocity, relative to the real ones and, for cases that are all alike, to the organs' spread. */
    private static final double NOISE = 0.55;

    private static final double MIN_NOISE = 0.015;

    /** The number of independent random values along the longer side of a slice. */
    private static final double NOISE_KNOTS = 6;

    /** The organs end about this many standard deviations from their centroid. */
    private static final double REACH = 3;

    /** Keeps a divisor above 0. */
    private static final double TINY = 1e-6;

    /** The displacement from each point of a new shape back to the mean shape, for one weight per member. */
    VectorField sample(double[] weights, SplittableRandom random) {
        VectorField noise = smoothNoise(random);
        VectorField inverse = new VectorField(grid);
        for (int axis = isVolume ? 0 : 1; axis < 3; axis++) {
            for (int cell = 0; cell < grid.cells; cell++) {
                double mixed = 0;
                double variance = 0;
                for (int i = 0; i < weights.length; i++) {
                    double term = weights[i] * velocities.get(i).along(axis)[cell];
                    mixed += term;
                    variance += term * term;
                }
                // Interpolation has halved the noise.
                double amplitude = 2 * Math.max(NOISE * Math.sqrt(variance), MIN_NOISE * mean.spread(axis));
                inverse.along(axis)[cell] = (float) (amplitude * noise.along(axis)[cell] - GAIN * mixed);
            }
        }
        return inverse.flow();
    }

    private VectorField smoothNoise(SplittableRandom random) {
        Lattice coarse = grid.coarsened(Math.max(grid.size(1), grid.size(2)) / NOISE_KNOTS);
        VectorField knots = new VectorField(coarse);
        for (int cell = 0; cell < coarse.cells; cell++) {
            for (int axis = 0; axis < 3; axis++) {
                knots.along(axis)[cell] = (float) Statistics.normal(random);
            }
        }
        VectorField noise = knots.resampled(grid);
        for (int axis = isVolume ? 0 : 1; axis < 3; axis++) {
            grid.smooth(noise.along(axis), 1);
            removeShiftAndStretch(noise.along(axis), axis);
        }
        return noise;
    }

    /** Subtracts the line that fits a component best near the organs, because the pose already varies as in the real cases. */
    private void removeShiftAndStretch(float[] field, int axis) {
        double[] offsets = new double[grid.cells];
        double[] weights = new double[grid.cells];
        grid.forEach((cell, z, y, x) -> {
            offsets[cell] = mean.offset(axis, axis == 0 ? z : axis == 1 ? y : x);
            double squaredRadius = Statistics.square(mean.offset(0, z))
                    + Statistics.square(mean.offset(1, y))
                    + Statistics.square(mean.offset(2, x));
            weights[cell] = Math.max(TINY, 1 - squaredRadius / (REACH * REACH));
        });
        double shift = sum(weights, cell -> field[cell]) / sum(weights, cell -> 1);
        double stretch = sum(weights, cell -> field[cell] * offsets[cell])
                / sum(weights, cell -> Math.max(TINY, Statistics.square(offsets[cell])));
        for (int cell = 0; cell < field.length; cell++) {
            field[cell] -= (float) (shift + stretch * offsets[cell]);
        }
    }

    private static double sum(double[] weights, IntToDoubleFunction value) {
        return IntStream.range(0, weights.length)
                .mapToDouble(cell -> weights[cell] * value.applyAsDouble(cell))
                .reduce(0, Double::sum);
    }
}
