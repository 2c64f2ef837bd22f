package org.asyndgan.imaging.space;

import java.util.Arrays;
import java.util.stream.IntStream;

/**
 * Converts between three addresses of a scan's voxels: patient coordinates (LPS, mm), the indices (i, j, k) of its file, and
 * the position in the tall image that stacks its slices as they are shown. For a DICOM series, k counts its slices. Immutable.
 */
public final class VoxelGrid {

    private final int[] size;
    private final double[][] axes;
    private final int[] steps;
    private final int first;
    private final double[] across;
    private final double[] down;
    private final double[] normal;

    /** The first voxel of each slice, and its ascending height along the normal. A single slice gets a neighbour. */
    private final double[][] corners;

    private final double[] heights;

    /**
     * Keeps the arrays, which must not change.
     *
     * @param size the number of voxels along i, j and k
     * @param axes the step along each, [3][3], in mm; between uneven slices, its mean
     * @param origins the first voxel of each slice, [slices][3]
     * @param steps what {@link #index} gains along each; it is negative where the tall image runs the other way
     */
    public VoxelGrid(int[] size, double[][] axes, double[][] origins, int[] steps) {
        this.size = size;
        this.axes = axes;
        this.steps = steps;
        this.first = IntStream.range(0, 3)
                .map(axis -> Math.max(0, -steps[axis] * (size[axis] - 1)))
                .sum();
        this.across = axes[0];
        this.down = axes[1];
        double[] front = Vector.normal(across, down);
        this.normal = Vector.plus(new double[3], Math.signum(Vector.dot(front, axes[2])), front);
        this.corners = new double[Math.max(2, size(2))][];
        Arrays.setAll(corners, k -> k < size(2) ? origins[k] : Vector.plus(corners[0], 1, axes[2]));
        this.heights = Arrays.stream(corners)
                .mapToDouble(corner -> Vector.dot(corner, normal))
                .toArray();
    }

    /** The number of voxels along i, j or k. */
    public int size(int axis) {
        return size[axis];
    }

    /** The distance between neighbours along i, j or k in mm; between uneven slices, its mean. */
    public double spacing(int axis) {
        return Vector.length(axes[axis]);
    }

    /** The position of slice k along its normal, in mm. A single slice has a neighbour at the distance of its thickness. */
    public double height(int k) {
        return heights[k];
    }

    /** The position of a voxel in the tall image. */
    public int index(int i, int j, int k) {
        return first + i * steps[0] + j * steps[1] + k * steps[2];
    }

    /** What {@link #index} gains with one step along i, j or k. */
    public int step(int axis) {
        return steps[axis];
    }

    /** The patient coordinates of a point in slice k. */
    public double[] position(double i, double j, int k) {
        return Vector.plus(Vector.plus(corners[k], i, across), j, down);
    }

    /** The continuous indices (i, j, k) of a point. Voxel centres have whole ones, also where slices are uneven or sheared. */
    public double[] locate(double... point) {
        double height = Vector.dot(point, normal);
        int found = Arrays.binarySearch(heights, height);
        int below = Math.clamp(found < 0 ? -found - 2 : found, 0, heights.length - 2);
        double part = (height - heights[below]) / (heights[below + 1] - heights[below]);
        double[] corner = Vector.plus(corners[below], part, Vector.minus(corners[below + 1], corners[below]));
        double[] offset = Vector.minus(point, corner);
        // The normal equations, because rows and columns need not be perpendicular.
        double aa = Vector.dot(across, across);
        double ad = Vector.dot(across, down);
        double dd = Vector.dot(down, down);
        double a = Vector.dot(offset, across);
        double d = Vector.dot(offset, down);
        double determinant = aa * dd - ad * ad;
        return new double[] {(a * dd - d * ad) / determinant, (d * aa - a * ad) / determinant, below + part};
    }
}
