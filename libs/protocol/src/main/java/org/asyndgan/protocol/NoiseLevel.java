package org.asyndgan.protocol;

import org.asyndgan.base.method.NoiseLevels;

/**
 * The amount of noise in one image of a draft batch.
 *
 * <p>Sites answer only at the levels of {@link NoiseLevels#OF_DRAFTS}.
 *
 * @param index 0 (most noise) to {@link #COUNT} - 1
 */
public record NoiseLevel(int index) {

    public static final int COUNT = NoiseLevels.OF_DRAFTS.size();

    /** Noise exceeds this multiple of σ in about one pixel of 50,000. */
    private static final double MAX_DEVIATIONS = 4.5;

    public NoiseLevel {
        if (index < 0 || index >= COUNT) {
            throw new IllegalArgumentException(
                    "Noise level " + index + " is out of range; it must be 0 to " + (COUNT - 1));
        }
    }

    /** The standard deviation σ of the noise, for images in [-1, 1]. */
    public float sigma() {
        return NoiseLevels.OF_DRAFTS.get(index).floatValue();
    }

    /** The magnitude at which a noisy image is clipped. It travels divided by this, so that it fits into [-1, 1]. */
    public float range() {
        return (float) (1 + MAX_DEVIATIONS * sigma());
    }
}
