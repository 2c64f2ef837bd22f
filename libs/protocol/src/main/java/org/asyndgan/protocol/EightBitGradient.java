package org.asyndgan.protocol;

import org.asyndgan.base.CounterRandom;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.base.Seed;

/**
 * A gradient quantised to one byte per element, with a scale factor per image and channel.
 *
 * <p>Each element is rounded stochastically to one of 255 levels between plus and minus the channel's maximum
 * magnitude. The error is unbiased and at most one level (as in QSGD, Alistarh et al. 2017). The random numbers are
 * derived from the batch id, so the same gradient always gives the same bytes.
 *
 * @param levels one per element, row-major: 128 is 0, 255 is the maximum magnitude, and 0 marks a non-finite value
 * @param factors the quantisation step of each image and channel, in units of the gradient
 */
@SuppressWarnings("ArrayRecordComponent") // equals() is never called
public record EightBitGradient(byte[] levels, double[] factors) {

    /** Quantisation levels on each side of 0. */
    private static final int STEPS = 127;

    /** The maximum factor for which all values still fit in a float. */
    public static final double MAX_FACTOR = (double) Float.MAX_VALUE / STEPS;

    private static final int ZERO = 128;

    /** The byte that marks a non-finite value; it is one below the lowest quantisation level. */
    private static final int NOT_FINITE = 0;

    /** Quantises a gradient of shape [B, C, H, W]. */
    public static EightBitGradient of(FloatTensor gradient, BatchId batch) {
        int maps = gradient.dim(0) * gradient.dim(1);
        int plane = gradient.size() / maps;
        var random = new CounterRandom(
                new Seed(0).at(batch.site().slug()).at(batch.sequence()).value(), 0);
        double[] factors = new double[maps];
        byte[] levels = new byte[gradient.size()];
        for (int map = 0; map < maps; map++) {
            float max = 0;
            for (int i = map * plane; i < (map + 1) * plane; i++) {
                float size = Math.abs(gradient.at(i));
                max = size > max && size <= Float.MAX_VALUE ? size : max;
            }
            double factor = (double) max / STEPS;
            factors[map] = factor;
            for (int i = map * plane; i < (map + 1) * plane; i++) {
                levels[i] = (byte)
                        (Float.isFinite(gradient.at(i))
                                ? ZERO + steps(factor == 0 ? 0 : gradient.at(i) / factor, random.uniform(i))
                                : NOT_FINITE);
            }
        }
        return new EightBitGradient(levels, factors);
    }

    private static int steps(double exact, double uniform) {
        return Math.min(STEPS, (int) Math.floor(exact + uniform));
    }

    /**
     * Dequantises the gradient. Non-finite values become NaN.
     *
     * @param shape [B, C, H, W], with B · C factors and one element per byte
     */
    public FloatTensor toTensor(int... shape) {
        float[] values = new float[levels.length];
        int plane = values.length / factors.length;
        for (int i = 0; i < values.length; i++) {
            int level = levels[i] & 0xFF;
            values[i] = level == NOT_FINITE ? Float.NaN : (float) ((level - ZERO) * factors[i / plane]);
        }
        return FloatTensor.adopt(values, shape);
    }

    /** Returns the answer as it would be after quantisation and dequantisation. */
    public static SiteCorrection rounded(SiteCorrection answer) {
        FloatTensor gradient = answer.values();
        return new SiteCorrection(
                answer.batch(),
                answer.generatedBy(),
                of(gradient, answer.batch()).toTensor(gradient.shape()),
                answer.report());
    }
}
