package org.asyndgan.core.protocol;

import org.asyndgan.base.FloatTensor;
import org.asyndgan.base.Seed;
import org.asyndgan.nn.kernel.CounterRandom;

/**
 * A gradient as one byte an element, with a factor for each map.
 *
 * <p>Each element becomes one of the two neighbours among 255 steps between the map's largest magnitude and its negative, at
 * random and the nearer one more often: what is lost is at most a step, and its mean is 0 (stochastic rounding, as in QSGD,
 * Alistarh et al. 2017). The random numbers are a function of the batch, so that the same gradient has the same bytes.
 *
 * @param levels one an element, row-major: 128 is 0, 255 the map's largest magnitude, and 0 stands for what is not finite
 * @param factors size of a step, one a map, in units of the gradient
 */
@SuppressWarnings("ArrayRecordComponent") // handed over whole, never compared
public record EightBitGradient(byte[] levels, double[] factors) {

    /** Steps on either side of 0. */
    private static final int STEPS = 127;

    /** Largest factor: the largest magnitude is then that of a float. */
    public static final double MAX_FACTOR = (double) Float.MAX_VALUE / STEPS;

    private static final int ZERO = 128;

    /** Below the least step. */
    private static final int NOT_FINITE = 0;

    /** @param gradient [B, C, H, W] */
    public static EightBitGradient of(FloatTensor gradient, BatchId batch) {
        int maps = gradient.dim(0) * gradient.dim(1);
        int plane = gradient.size() / maps;
        var random = new CounterRandom(
                new Seed(0).at(batch.site().slug()).at(batch.sequence()).value(), 0);
        double[] factors = new double[maps];
        byte[] levels = new byte[gradient.size()];
        for (int map = 0; map < maps; map++) {
            float largest = 0;
            for (int i = map * plane; i < (map + 1) * plane; i++) {
                float size = Math.abs(gradient.at(i));
                largest = size > largest && size <= Float.MAX_VALUE ? size : largest;
            }
            double factor = (double) largest / STEPS;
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

    private static int steps(double exact, double coin) {
        return Math.min(STEPS, (int) Math.floor(exact + coin));
    }

    /**
     * The gradient that the bytes stand for; what was not finite is NaN.
     *
     * @param shape [B, C, H, W], with B C factors and as many elements as there are bytes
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

    /** An answer after its way through 8 bits, without the bytes. */
    public static SiteGradient rounded(SiteGradient answer) {
        FloatTensor gradient = answer.gradient();
        return new SiteGradient(
                answer.batch(),
                answer.generatedBy(),
                of(gradient, answer.batch()).toTensor(gradient.shape()),
                answer.report());
    }
}
