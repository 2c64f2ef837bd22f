package org.asyndgan.imaging.volume;

import java.util.Locale;
import java.util.function.IntFunction;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.ErrorCode;

/**
 * Rounds label voxels to integers.
 *
 * <p>Floats and rescaled integers may be slightly off. The tolerance is half a quantisation step plus 0.001, at most
 * 0.05.
 */
final class LabelRounding {

    private static final double FLOAT_TOLERANCE = 1e-3;
    private static final double MAX_TOLERANCE = 0.05;

    /** Float32 rounding error, which is not reported. */
    private static final double FLOAT_ERROR = 1e-6;

    private LabelRounding() {}

    /**
     * Rounds all slices of a label volume.
     *
     * @param slice returns the values of a slice by index
     * @param step half the file's quantisation step
     * @param where the file, for messages
     * @throws CodedException ADG-631 if a value is not an integer in 0 … 65535
     */
    static int[][] of(int slices, IntFunction<float[]> slice, double step, Object where, ImportNotes notes) {
        double tolerance = Math.min(MAX_TOLERANCE, step + FLOAT_TOLERANCE);
        int[][] classes = new int[slices][];
        double farthest = 0;
        for (int z = 0; z < slices; z++) {
            float[] values = slice.apply(z);
            classes[z] = new int[values.length];
            for (int i = 0; i < values.length; i++) {
                float value = values[i];
                int whole = Math.round(value);
                if (!(Math.abs(value - whole) <= tolerance) || whole < 0 || whole > Character.MAX_VALUE) {
                    throw refused(value, tolerance, where);
                }
                classes[z][i] = whole;
                farthest = Math.max(farthest, Math.abs(value - whole));
            }
        }
        if (farthest > FLOAT_ERROR) {
            notes.facts()
                    .add(String.format(
                            Locale.ROOT, "labels of %s rounded to integers, by up to %.5f", where, farthest));
        }
        return classes;
    }

    private static CodedException refused(float value, double tolerance, Object where) {
        return new CodedException(
                ErrorCode.GRID_MISMATCH,
                String.format(
                        Locale.ROOT,
                        "The labels in %s contain %s, but labels must be integers from 0 to 65535 (tolerance %.3f)."
                                + " Save them as unscaled integers, resampled by nearest neighbour.",
                        where,
                        value,
                        tolerance));
    }
}
