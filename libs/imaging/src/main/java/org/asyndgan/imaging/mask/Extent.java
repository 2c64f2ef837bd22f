package org.asyndgan.imaging.mask;

/** Accumulates the bounding box and the moments of a set of voxels. Voxel i extends from i to i + 1. */
public final class Extent {

    private final int[] min = {Integer.MAX_VALUE, Integer.MAX_VALUE, Integer.MAX_VALUE};
    private final int[] max = new int[3];
    private final long[] sums = new long[3];
    private final long[] squares = new long[3];
    private int count;

    public void add(int z, int y, int x) {
        count++;
        include(0, z);
        include(1, y);
        include(2, x);
    }

    private void include(int axis, int at) {
        min[axis] = Math.min(min[axis], at);
        max[axis] = Math.max(max[axis], at);
        sums[axis] += at;
        squares[axis] += (long) at * at;
    }

    public int count() {
        return count;
    }

    public int min(int axis) {
        return min[axis];
    }

    public int length(int axis) {
        return max[axis] - min[axis] + 1;
    }

    public double centre(int axis) {
        return (double) sums[axis] / count + 0.5;
    }

    /** The standard deviation along an axis, including the voxels' own extent. */
    public double spread(int axis) {
        double mean = (double) sums[axis] / count;
        return Math.sqrt((double) squares[axis] / count - mean * mean + 1.0 / 12);
    }
}
