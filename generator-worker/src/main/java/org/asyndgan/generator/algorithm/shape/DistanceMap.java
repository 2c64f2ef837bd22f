package org.asyndgan.generator.algorithm.shape;

import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.asyndgan.imaging.image.DistanceTransform;
import org.asyndgan.imaging.mask.Extent;

/**
 * The signed distance from a shape's outline, negative inside. Immutable.
 *
 * <p>The image frame is not an outline: a shape continues beyond each face of the grid that it touches.
 */
final class DistanceMap {

    private static final float FAR = 1e9f;

    final Lattice grid;
    private final float[] values;
    private final double[] spacing;

    /** The bounds of the grid's cell centres, or infinite where the shape continues. */
    private final double[] min = new double[3];

    private final double[] max = new double[3];

    /** Adopts the values; {@code spacing} is the size of a voxel in their unit. */
    DistanceMap(Lattice grid, float[] values, double[] spacing) {
        this.grid = grid;
        this.values = values;
        this.spacing = spacing;
        for (int axis = 0; axis < 3; axis++) {
            min[axis] = touches(axis, 0) ? -FAR : grid.min(axis) + grid.step(axis) / 2;
            max[axis] = touches(axis, grid.size(axis) - 1) ? FAR : grid.max(axis) - grid.step(axis) / 2;
        }
    }

    private boolean touches(int axis, int layer) {
        int stride = grid.stride(axis);
        for (int start = layer * stride; start < grid.cells; start += stride * grid.size(axis)) {
            for (int cell = start; cell < start + stride; cell++) {
                if (values[cell] < 0) {
                    return true;
                }
            }
        }
        return false;
    }

    /** Measures the classes of a mask that lie within an extent, on at most {@code maxCells} cells. */
    static DistanceMap of(Voxels mask, IntPredicate isInside, Extent extent, double[] spacing, int maxCells) {
        double[] min = new double[3];
        double[] max = new double[3];
        for (int axis = 0; axis < 3; axis++) {
            int margin = 2 + extent.length(axis) / 6;
            min[axis] = Math.max(0, extent.min(axis) - margin);
            max[axis] = Math.min(mask.length(axis), extent.min(axis) + extent.length(axis) + margin);
        }
        Lattice grid = Lattice.over(min, max, spacing, maxCells);
        double[] toInside = new double[grid.cells];
        double[] toOutside = new double[grid.cells];
        // A shape that fills the grid has no outline to measure from.
        double limit = Statistics.square(Math.max(max[1] - min[1], max[2] - min[2]) * spacing[1] / 2 + spacing[0]);
        grid.forEach((cell, z, y, x) -> (isInside.test(mask.at(z, y, x)) ? toOutside : toInside)[cell] = limit);
        for (int axis = 0; axis < 3; axis++) {
            double step = grid.step(axis) * spacing[axis];
            DistanceTransform.alongAxis(toInside, grid.stride(axis), grid.size(axis), step);
            DistanceTransform.alongAxis(toOutside, grid.stride(axis), grid.size(axis), step);
        }
        double half = Math.min(grid.step(0) * spacing[0], grid.step(2) * spacing[2]) / 2;
        float[] values = new float[grid.cells];
        for (int cell = 0; cell < values.length; cell++) {
            values[cell] =
                    (float) (toInside[cell] > 0 ? Math.sqrt(toInside[cell]) - half : half - Math.sqrt(toOutside[cell]));
        }
        return new DistanceMap(grid, values, spacing);
    }

    /** Returns a copy without the steps of the voxel grid. */
    DistanceMap smoothed() {
        float[] copy = values.clone();
        grid.smooth(copy, 0.3);
        return new DistanceMap(grid, copy, spacing);
    }

    /** The distance at a point. Beyond the sides of the grid a rising slope continues, so that a cut shape closes. */
    double at(double z, double y, double x) {
        double value = grid.sample(values, z, y, x);
        if (!covers(z, y, x)) {
            return value + Math.sqrt(excess(0, z) + excess(1, y) + excess(2, x));
        }
        double row = grid.mirrored(1, y);
        double column = grid.mirrored(2, x);
        return row == y && column == x ? value : Math.max(value, 2 * value - grid.sample(values, z, row, column));
    }

    /** Whether the shape touches a face of the grid. */
    boolean isCut() {
        return IntStream.range(0, 3).anyMatch(axis -> grid.size(axis) > 1 && max[axis] - min[axis] > FAR / 2);
    }

    /** Whether a point may be inside the shape. */
    boolean covers(double z, double y, double x) {
        return x >= min[2] && x <= max[2] && y >= min[1] && y <= max[1] && z >= min[0] && z <= max[0];
    }

    /** Whether the shape may come within this many voxels of a position along an axis. */
    boolean isNear(int axis, double position, double distance) {
        return position >= min[axis] - distance && position <= max[axis] + distance;
    }

    private double excess(int axis, double position) {
        double excess = position < min[axis] ? min[axis] - position : position > max[axis] ? position - max[axis] : 0;
        return Statistics.square(excess * spacing[axis]);
    }
}
