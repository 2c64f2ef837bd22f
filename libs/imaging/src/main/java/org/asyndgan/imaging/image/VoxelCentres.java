package org.asyndgan.imaging.image;

import java.util.stream.IntStream;

/**
 * The coordinates of a rectangular grid's slices, rows and columns. Each array is strictly increasing, and is not copied.
 *
 * <p>Voxel (z, y, x) has the position (z · H + y) · W + x, as in a {@link LabelMap} of stacked slices.
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
public record VoxelCentres(double[] slices, double[] rows, double[] columns, LengthUnit unit) {

    /** The unit of a grid, and of the distances in it. */
    public enum LengthUnit {
        MILLIMETRES("mm"),
        PIXELS("pixels");

        private final String symbol;

        LengthUnit(String symbol) {
            this.symbol = symbol;
        }

        public String symbol() {
            return symbol;
        }
    }

    public VoxelCentres {
        for (double[] axis : new double[][] {slices, rows, columns}) {
            if (axis.length == 0 || !IntStream.range(1, axis.length).allMatch(i -> axis[i] > axis[i - 1])) {
                throw new IllegalArgumentException("The coordinates along each axis of a grid must increase");
            }
        }
    }

    public static VoxelCentres inPixels(int slices, int height, int width) {
        return new VoxelCentres(evenly(slices, 1), evenly(height, 1), evenly(width, 1), LengthUnit.PIXELS);
    }

    /** Returns coordinates that start at 0. */
    public static double[] evenly(int count, double spacing) {
        return IntStream.range(0, count).mapToDouble(i -> i * spacing).toArray();
    }

    /** The largest distance between two voxels. */
    public double diagonal() {
        return Math.hypot(extent(slices), Math.hypot(extent(rows), extent(columns)));
    }

    private static double extent(double[] axis) {
        return axis[axis.length - 1] - axis[0];
    }
}
