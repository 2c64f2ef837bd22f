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

    private static final double OF_FLOATS = 1e-3;
    private static final double MAX_COUNT = 0.05;

    /** Float32 rounding error, which is not reported. */
    private static final double UNSAID = 1e-6;

    private LabelRounding() {}

    /**
     * @param slice gives the values of one slice after another, [pixels]
     * @param step half the file's quantisation step
     * @param where the file, for messages
     * @throws CodedException ADG-631 if a value is not an integer in 0 … 65535
     */
    static int[][] of(int slices, IntFunction<float[]> slice, double step, Object where, ImportNotes findings) {
        double tolerance = Math.min(MAX_COUNT, step + OF_FLOATS);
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
        if (farthest > UNSAID) {
            findings.facts()
                    .add(String.format(
                            Locale.ROOT, "labels of %s rounded to whole numbers, by up to %.5f", where, farthest));
        }
        return classes;
    }

    private static CodedException refused(float value, double tolerance, Object where) {
        return new CodedException(
                ErrorCode.GRID_MISMATCH,
                String.format(
                        Locale.ROOT,
                        "The labels in %s hold %s, but a label is a whole number of 0 to 65535, its class (%.3f off at"
                                + " most). Save them as whole numbers without a scale, resampled by nearest neighbour.",
                        where,
                        value,
                        tolerance));
    }
}
