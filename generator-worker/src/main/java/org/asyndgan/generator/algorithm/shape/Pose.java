package org.asyndgan.generator.algorithm.shape;

import java.util.Arrays;
import java.util.function.IntToDoubleFunction;
import org.asyndgan.imaging.mask.Extent;

/** The centroid of a structure and its standard deviation along each axis, in voxels. Immutable. */
final class Pose {

    private final double[] centre = new double[3];
    private final double[] spread = new double[3];
    private final double[] inverse = new double[3];

    Pose(IntToDoubleFunction centre, IntToDoubleFunction spread) {
        Arrays.setAll(this.centre, centre);
        Arrays.setAll(this.spread, spread);
        Arrays.setAll(inverse, axis -> 1 / this.spread[axis]);
    }

    static Pose of(Extent extent) {
        return new Pose(extent::centre, extent::spread);
    }

    /** The pose of a whole image. */
    static Pose ofFrame(Voxels mask) {
        return new Pose(axis -> mask.length(axis) / 2.0, axis -> mask.length(axis) / Math.sqrt(12));
    }

    double centre(int axis) {
        return centre[axis];
    }

    double spread(int axis) {
        return spread[axis];
    }

    /** The product of the spreads, which is proportional to the volume. */
    double size() {
        return spread[0] * spread[1] * spread[2];
    }

    /** Converts a position to standard deviations from the centroid. */
    double offset(int axis, double position) {
        return (position - centre[axis]) * inverse[axis];
    }

    /** The inverse of {@link #offset}. */
    double position(int axis, double offset) {
        return centre[axis] + offset * spread[axis];
    }

    /** The position that has the same offset in another pose. */
    double moved(int axis, double position, Pose to) {
        return to.position(axis, offset(axis, position));
    }
}
