package org.asyndgan.imaging.volume;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Optional;

/**
 * A parsed NIfTI-1 or NIfTI-2 header.
 *
 * @param dimensions [8], the number of axes and their lengths
 * @param type the datatype code
 * @param offset file offset of the first voxel, in bytes
 * @param slope the scaling slope, as stored
 * @param intercept the scaling intercept, as stored
 * @param sliceAxis slice_dim of dim_info as 0 … 2, if set
 * @param sform the affine [3][4] of the sform, in mm, if there is one
 * @param qform the affine [3][4] of the qform, in mm, if there is one
 * @param spacing [3], the voxel size in mm
 */
@SuppressWarnings("ArrayRecordComponent") // passed through, never compared
record NiftiHeader(
        long[] dimensions,
        int type,
        long offset,
        double slope,
        double intercept,
        Optional<Integer> sliceAxis,
        Optional<double[][]> sform,
        Optional<double[][]> qform,
        double[] spacing) {

    static final int LENGTH_1 = 348;
    static final int LENGTH_2 = 540;

    /** Values of a² below this are rounding errors and are treated as 0, as in nifti1_io.c. */
    private static final double HALF_TURN = 1e-7;

    private static final int SLICE_DIM_SHIFT = 4;
    private static final int SLICE_DIM_MASK = 3;
    private static final int SPACE_UNITS_MASK = 7;
    private static final double METRES = 1000;
    private static final double MICROMETRES = 0.001;

    /** Parses a header of {@link #LENGTH_1} or {@link #LENGTH_2} bytes in the file's byte order. */
    static NiftiHeader of(ByteBuffer header) {
        double[] pixdim = NiftiField.PIXDIM.getAll(header);
        int sliceDim = (int) NiftiField.DIM_INFO.get(header) >> SLICE_DIM_SHIFT & SLICE_DIM_MASK;
        double unit =
                switch ((int) NiftiField.XYZT_UNITS.get(header) & SPACE_UNITS_MASK) {
                    case 1 -> METRES;
                    case 3 -> MICROMETRES;
                    default -> 1;
                };
        double[] spacing = new double[3];
        for (int axis = 0; axis < 3; axis++) {
            double stored = Math.abs(pixdim[axis + 1]) * unit;
            spacing[axis] = stored > 0 && Double.isFinite(stored) ? stored : 1;
        }
        double[][] sform = toPatient(affine(NiftiField.SROW.getAll(header)), unit);
        double[][] qform = toPatient(qformAffine(NiftiField.QUATERN.getAll(header), pixdim), unit);
        return new NiftiHeader(
                Arrays.stream(NiftiField.DIM.getAll(header))
                        .mapToLong(length -> (long) length)
                        .toArray(),
                (int) NiftiField.DATATYPE.get(header),
                (long) NiftiField.VOX_OFFSET.get(header),
                NiftiField.SCL_SLOPE.get(header),
                NiftiField.SCL_INTER.get(header),
                sliceDim == 0 ? Optional.empty() : Optional.of(sliceDim - 1),
                NiftiField.SFORM_CODE.get(header) > 0 ? Optional.of(sform) : Optional.empty(),
                NiftiField.QFORM_CODE.get(header) > 0 ? Optional.of(qform) : Optional.empty(),
                spacing);
    }

    private static double[][] affine(double[] rows) {
        double[][] affine = new double[3][4];
        for (int i = 0; i < rows.length; i++) {
            affine[i / 4][i % 4] = rows[i];
        }
        return affine;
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
                row[column] *= pixdim[column + 1];
            }
            row[2] *= pixdim[0] < 0 ? -1 : 1;
        }
        return affine;
    }

    /** Converts NIfTI's RAS to DICOM's LPS, in mm. */
    private static double[][] toPatient(double[][] affine, double unit) {
        for (int row = 0; row < 3; row++) {
            for (int column = 0; column < 4; column++) {
                affine[row][column] *= row < 2 ? -unit : unit;
            }
        }
        return affine;
    }

    /**
     * Returns the fallback affine for a file with neither sform nor qform. Columns follow i and rows follow -j, so
     * anterior is displayed at the top if j increases towards it.
     */
    double[][] unplaced() {
        return new double[][] {{spacing[0], 0, 0, 0}, {0, -spacing[1], 0, 0}, {0, 0, spacing[2], 0}};
    }
}
