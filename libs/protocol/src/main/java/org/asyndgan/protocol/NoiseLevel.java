package org.asyndgan.protocol;

/**
 * The amount of noise in one image of a draft batch.
 *
 * <p>A draft is sampled in {@value #ROUNDS} rounds, with σ falling from 6 to 0.025 as in Karras et al. (2022), equation
 * 5. Sites answer at these levels only.
 *
 * @param round 0 (most noise) to {@value #ROUNDS} - 1
 */
public record NoiseLevel(int round) {

    public static final int ROUNDS = 12;

    private static final double MAX_SIGMA = 6;
    private static final double MIN_SIGMA = 0.025;
    private static final double RHO = 7;

    /** Noise exceeds this multiple of σ in about one pixel of 50,000. */
    private static final double MAX_DEVIATIONS = 4.5;

    public NoiseLevel {
        if (round < 0 || round >= ROUNDS) {
            throw new IllegalArgumentException(
                    "Noise level " + round + " is out of range; it must be 0 to " + (ROUNDS - 1));
        }
    }

    /** The standard deviation σ of the noise, for images in [-1, 1]. */
    public float sigma() {
        double first = Math.pow(MAX_SIGMA, 1 / RHO);
        double last = Math.pow(MIN_SIGMA, 1 / RHO);
        return (float) Math.pow(first + (last - first) * round / (ROUNDS - 1), RHO);
    }

    /** The magnitude at which a noisy image is clipped. It travels divided by this, so that it fits into [-1, 1]. */
    public float range() {
        return (float) (1 + MAX_DEVIATIONS * sigma());
    }
}
