package org.asyndgan.imaging.volume;

import java.util.Locale;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.ErrorCode;

/**
 * Rounds label voxels to integers.
 *
 * <p>Floats and rescaled integers may be slightly off. The tolerance is half a quantisation step plus 0.001, at most
 * 0.05.
 */
public final class LabelRounding {

    /** What the label -1, a common mark for voxels that are not annotated, is read as. */
    public static final int MINUS_ONE = Character.MAX_VALUE;

    private static final double FLOAT_TOLERANCE = 1e-3;
    private static final double MAX_TOLERANCE = 0.05;

    private LabelRounding() {}

    /**
     * Rounds values in place and returns them.
     *
     * @param step half the file's quantisation step
     * @param where the file, for messages
     * @throws CodedException ADG-205 if a value is not an integer in -1 … 65535
     */
    public static float[] round(float[] values, double step, Object where) {
        double tolerance = Math.min(MAX_TOLERANCE, step + FLOAT_TOLERANCE);
        for (int i = 0; i < values.length; i++) {
            int whole = Math.round(values[i]);
            if (!(Math.abs(values[i] - whole) <= tolerance) || whole < -1 || whole > Character.MAX_VALUE) {
                throw refused(values[i], tolerance, where);
            }
            values[i] = whole == -1 ? MINUS_ONE : whole;
        }
        return values;
    }

    private static CodedException refused(float value, double tolerance, Object where) {
        return new CodedException(
                ErrorCode.SIZE_MISMATCH,
                String.format(
                        Locale.ROOT,
                        "The labels in %s contain %s, but labels must be integers from 0 to 65535 (tolerance %.3f)."
                                + " Save them as unscaled integers, resampled by nearest neighbour. Threshold an"
                                + " interpolated binary mask at half its maximum. Store what is not annotated as -1 or 255.",
                        where,
                        value,
                        tolerance));
    }
}
