package org.asyndgan.generator.algorithm.mask;

import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.IntToDoubleFunction;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;

/** The centroid of a structure and its standard deviation along each axis, in voxels. Immutable. */
final class Pose {

    private final double[] centre = new double[3];
    private final double[] spread = new double[3];

    Pose(IntToDoubleFunction centre, IntToDoubleFunction spread) {
        Arrays.setAll(this.centre, centre);
        Arrays.setAll(this.spread, spread);
    }

    /** The pose of a whole image. */
    static Pose ofImage(int depth, int side) {
        return new Pose(axis -> (axis == 0 ? depth : side) / 2.0, axis -> (axis == 0 ? depth : side) / Math.sqrt(12));
    }

    /**
     * Samples a pose with the mean and covariance of the given ones. Spreads are mixed as logarithms. */
    static Pose sample(List<Pose> poses, SplittableRandom random) {
        int count = poses.size();
        double[] weights = new double[count];
        Arrays.setAll(weights, i -> Deformation.normal(random) / Math.sqrt(Math.max(1, count - 1)));
        double rest = (1 - Arrays.stream(weights).reduce(0, Double::sum)) / count;
        ToDoubleFunction<ToDoubleFunction<Pose>> mix = value -> IntStream.range(0, count)
                .mapToDouble(i -> (weights[i] + rest) * value.applyAsDouble(poses.get(i)))
                .reduce(0, Double::sum);
        return new Pose(
                axis -> mix.applyAsDouble(pose -> pose.centre[axis]),
                axis -> Math.min(
                        poses.stream()
                                .mapToDouble(pose -> pose.spread[axis])
                                .max()
                                .orElseThrow(),
                        StrictMath.exp(mix.applyAsDouble(pose -> StrictMath.log(pose.spread[axis])))));
    }

    double centre(int axis) {
        return centre[axis];
    }

    double spread(int axis) {
        return spread[axis];
    }

    /** The same relative position in another frame. What spans most of the slices is scaled with the frame. */
    Pose moved(Pose from, Pose to) {
        IntToDoubleFunction scale = axis -> to.spread[axis] / from.spread[axis];
        return new Pose(
                axis -> to.centre[axis] + (centre[axis] - from.centre[axis]) * scale.applyAsDouble(axis),
                axis -> spread[axis]
                        * (axis == 0 && spread[axis] > 0.6 * from.spread[axis] ? scale.applyAsDouble(axis) : 1));
    }

    /** Moves it at random, by about a voxel plus a third of its spread. */
    Pose shifted(SplittableRandom random) {
        return new Pose(axis -> centre[axis] + (1 + spread[axis] / 3) * Deformation.normal(random), this::spread);
    }
}
