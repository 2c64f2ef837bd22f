package org.asyndgan.nn.diffusion;

import org.asyndgan.base.FloatTensor;

/**
 * Where {@link Guidance} applies. Above σ = 0.5 the sampler chooses the layout and the contrasts. Guidance there gives the
 * anatomy its shape, but makes the labelled structures typical and easy to segment (guidance interval; Kynkäänniemi et al. 2024).
 */
public enum GuidanceScope {
    ALL_LEVELS,

    /** Only up to that level. */
    LOW_NOISE,

    /** Up to that level everywhere, and above it only away from the labels. */
    SPARING_LABELS;

    private static final float MAX_LOW_SIGMA = 0.5f;
    /** The spared region reaches this many pixels beyond the labels, and fades over {@link #FADE} to either side of that. */
    private static final int REACH = 3;

    private static final int FADE = 2;

    /**
     * Returns the share of the guidance that each pixel of a slice gets, [H, W] in [0, 1].
     *
     * @param labels the masks of the labelled classes, [L, H, W]
     */
    FloatTensor shares(float sigma, FloatTensor labels) {
        int height = labels.dim(1);
        int width = labels.dim(2);
        if (this == ALL_LEVELS || sigma <= MAX_LOW_SIGMA) {
            return FloatTensor.generate(_ -> 1, height, width);
        }
        if (this == LOW_NOISE) {
            return FloatTensor.zeros(height, width);
        }
        FloatTensor labelled = Diffusion.mixed(
                        labels.reshape(1, labels.dim(0), height, width), FloatTensor.generate(_ -> 1, labels.dim(0), 1))
                .reshape(height, width);
        FloatTensor near = boxMean(labelled, REACH);
        return boxMean(FloatTensor.generate(p -> near.at(p) > 0 ? 0 : 1, height, width), FADE);
    }

    /** The mean of the pixels of [H, W] that are at most this many rows and columns from each. */
    private static FloatTensor boxMean(FloatTensor map, int radius) {
        int height = map.dim(0);
        int width = map.dim(1);
        return FloatTensor.generate(
                p -> {
                    float sum = 0;
                    int count = 0;
                    for (int y = Math.max(0, p / width - radius); y <= Math.min(height - 1, p / width + radius); y++) {
                        for (int x = Math.max(0, p % width - radius);
                                x <= Math.min(width - 1, p % width + radius);
                                x++) {
                            sum += map.at(y * width + x);
                            count++;
                        }
                    }
                    return sum / count;
                },
                height,
                width);
    }
}
