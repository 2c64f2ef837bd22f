package org.asyndgan.imaging.volume;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.ToDoubleBiFunction;

/**
 * Interprets the geometry fields of a NIfTI-1 or NIfTI-2 header.
 *
 * @param bytes {@link #LENGTH_1} or {@link #LENGTH_2} bytes in the file's byte order
 */
record NiftiHeader(ByteBuffer bytes) {

    static final int LENGTH_1 = 348;
    static final int LENGTH_2 = 540;

    /** Values of a² below this are rounding errors and are treated as 0, as in nifti1_io.c. */
    private static final double HALF_TURN = 1e-7;

    private static final int SLICE_DIM_SHIFT = 4;
    private static final int SLICE_DIM_MASK = 3;
    private static final int SPACE_UNITS_MASK = 7;
    private static final double METRES = 1000;
    private static final double MICROMETRES = 0.001;

    /** Returns slice_dim of dim_info as 0 … 2, if it is set. */
    Optional<Integer> sliceAxis() {
        int sliceDim = (int) NiftiField.DIM_INFO.get(bytes) >> SLICE_DIM_SHIFT & SLICE_DIM_MASK;
        return sliceDim == 0 ? Optional.empty() : Optional.of(sliceDim - 1);
    }

    /** Returns the geometry of the sform, if there is a valid one. */
    Optional<Geometry> sform(int[] size) {
        double[] rows = NiftiField.SROW.getAll(bytes);
        return geometry(NiftiField.SFORM_CODE, size, (row, column) -> rows[4 * row + column]);
    }

    /** Returns the geometry of the qform, if there is a valid one. */
    Optional<Geometry> qform(int[] size) {
        double[][] affine = qformAffine(NiftiField.QUATERN.getAll(bytes), NiftiField.PIXDIM.getAll(bytes));
        return geometry(NiftiField.QFORM_CODE, size, (row, column) -> affine[row][column]);
    }

    /** The qform affine: the rotation of the quaternion (a, b, c, d), scaled by the voxel size, plus the offset. */
    private static double[][] qformAffine(double[] quaternion, double[] pixdim) {
        double b = quaternion[0];
        double c = quaternion[1];
        double d = quaternion[2];
        double a = Math.sqrt(Math.max(0, 1 - b * b - c * c - d * d));
        if (a * a < HALF_TURN) {
            double length = Math.sqrt(b * b + c * c + d * d);
            a = 0;
            b /= length;
            c /= length;
            d /= length;
        }
        double[][] affine = {
            {a * a + b * b - c * c - d * d, 2 * (b * c - a * d), 2 * (b * d + a * c), quaternion[3]},
            {2 * (b * c + a * d), a * a + c * c - b * b - d * d, 2 * (c * d - a * b), quaternion[4]},
            {2 * (b * d - a * c), 2 * (c * d + a * b), a * a + d * d - b * b - c * c, quaternion[5]}
        };
        for (double[] row : affine) {
            for (int column = 0; column < 3; column++) {
                row[column] *= Math.abs(pixdim[column + 1]);
            }
            row[2] *= pixdim[0] < 0 ? -1 : 1;
        }
        return affine;
    }

    /** Converts an affine [3][4] from NIfTI's RAS to DICOM's LPS, in mm. Empty if its code is unset. */
    private Optional<Geometry> geometry(NiftiField code, int[] size, ToDoubleBiFunction<Integer, Integer> affine) {
        double[][] columns = new double[4][3];
        for (int row = 0; row < 3; row++) {
            for (int column = 0; column < 4; column++) {
                columns[column][row] = affine.applyAsDouble(row, column) * (row < 2 ? -unit() : unit());
            }
        }
        return Optional.of(Geometry.ofAxes(size, Arrays.copyOf(columns, 3), columns[3]))
                .filter(geometry -> code.get(bytes) > 0 && geometry.isProper());
    }

    /**
     * Returns the fallback geometry for a file with neither sform nor qform. Columns follow i and rows follow -j, so
     * anterior is displayed at the top if j increases towards it.
     */
    Geometry unplaced(int[] size) {
        double[][] axes = new double[3][3];
        for (int axis = 0; axis < 3; axis++) {
            double stored = Math.abs(NiftiField.PIXDIM.getAll(bytes)[axis + 1]) * unit();
            axes[axis][axis] = (axis == 1 ? -1 : 1) * (stored > 0 && Double.isFinite(stored) ? stored : 1);
        }
        return Geometry.ofAxes(size, axes, new double[3]);
    }

    boolean hasKnownUnit() {
        return ((int) NiftiField.XYZT_UNITS.get(bytes) & SPACE_UNITS_MASK) <= 3;
    }

    /** The spatial unit in mm. */
    private double unit() {
        return switch ((int) NiftiField.XYZT_UNITS.get(bytes) & SPACE_UNITS_MASK) {
            case 1 -> METRES;
            case 3 -> MICROMETRES;
            default -> 1;
        };
    }
}
