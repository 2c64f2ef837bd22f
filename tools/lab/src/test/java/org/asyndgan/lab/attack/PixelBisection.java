package org.asyndgan.lab.attack;

import java.util.function.Function;
import java.util.function.IntPredicate;

/**
 * Reconstructs an 8-bit image by bisection, using an oracle that reports which pixels are above a guess.
 *
 * <p>The gradient of an L1 loss with respect to a synthetic image is such an oracle: it has the sign of the synthetic
 * pixel minus the real pixel. Eight guesses narrow 256 values down to one.
 */
final class PixelBisection {

    private static final int LEVELS = 256;

    private PixelBisection() {}

    /**
     * Returns the reconstructed image, one unsigned byte per pixel. It is exact if the oracle is always right.
     *
     * @param oracle tells for each pixel whether the true value is above the guess
     */
    static byte[] rebuild(int pixels, Function<byte[], IntPredicate> oracle) {
        byte[] low = new byte[pixels];
        for (int half = LEVELS / 2; half > 0; half /= 2) {
            byte[] guess = new byte[pixels];
            for (int i = 0; i < pixels; i++) {
                guess[i] = (byte) (low[i] + half - 1);
            }
            IntPredicate isAbove = oracle.apply(guess);
            for (int i = 0; i < pixels; i++) {
                low[i] = isAbove.test(i) ? (byte) (guess[i] + 1) : low[i];
            }
        }
        return low;
    }
}
