package org.asyndgan.discriminator.algorithm.privacy;

import java.util.random.RandomGenerator;

/**
 * Standard normal samples by the Box-Muller transform (1958): r = √(-2 ln u), with 53 bits each for u in (0, 1] and for
 * the angle.
 *
 * <p>Since u ≥ 2⁻⁵³, no sample exceeds 8.6 standard deviations (a tail of 1e-17). Callers must round a noisy sum to a
 * coarser grid, so that its low-order bits leak nothing (Mironov 2012).
 */
public final class GaussianNoise {

    private static final double UNIT = 0x1p-53;
    private static final int BITS = 11;

    private GaussianNoise() {}

    /** Fills {@code length} elements starting at index {@code from}. The same stream gives the same values. */
    public static void fill(RandomGenerator stream, double[] target, int from, int length) {
        for (int i = 0; i < length; i += 2) {
            double radius = Math.sqrt(-2 * Math.log(((stream.nextLong() >>> BITS) + 1) * UNIT));
            double angle = 2 * Math.PI * ((stream.nextLong() >>> BITS) * UNIT);
            target[from + i] = radius * Math.cos(angle);
            if (i + 1 < length) {
                target[from + i + 1] = radius * Math.sin(angle);
            }
        }
    }
}
