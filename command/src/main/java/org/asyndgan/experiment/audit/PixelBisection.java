package org.asyndgan.experiment.audit;

import java.util.Arrays;
import java.util.function.Function;

/**
 * Reconstructs an 8-bit image by bisection, using an oracle that reports which pixels are above a guess.
 *
 * <p>The gradient of an L1 loss with respect to a synthetic image is such an oracle: it has the sign of the synthetic
 * pixel minus the real pixel. Eight guesses narrow 256 values down to one.
 */
public final class PixelBisection {

    public static final int GUESSES = 8;

    private static final int MAX_VALUE = 255;

    private PixelBisection() {}

    /**
     * Returns the reconstructed image, with values from 0 to 255. It is exact if the oracle is always right.
     *
     * @param oracle tells for each pixel whether the true value is above the guess
     */
    public static int[] rebuild(int pixels, Function<int[], boolean[]> oracle) {
        int[] low = new int[pixels];
        int[] high = new int[pixels];
        Arrays.fill(high, MAX_VALUE);
        int[] guess = new int[pixels];
        for (int round = 0; round < GUESSES; round++) {
            for (int i = 0; i < pixels; i++) {
                guess[i] = (low[i] + high[i]) / 2;
            }
            boolean[] isAbove = oracle.apply(guess.clone());
            for (int i = 0; i < pixels; i++) {
                if (isAbove[i]) {
                    low[i] = Math.min(MAX_VALUE, guess[i] + 1);
                } else {
                    high[i] = guess[i];
                }
            }
        }
        return high;
    }
}
