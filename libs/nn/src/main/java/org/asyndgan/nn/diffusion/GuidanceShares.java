package org.asyndgan.nn.diffusion;

import org.asyndgan.base.FloatTensor;
import org.asyndgan.base.method.GuidanceScope;

/** Applies a {@link GuidanceScope} to the pixels of a slice. */
final class GuidanceShares {

    private static final float MAX_LOW_SIGMA = 0.5f;
    /** The spared region reaches this many pixels beyond the labels, and fades over {@link #FADE} to either side of that. */
    private static final int REACH = 3;

    private static final int FADE = 2;

    private GuidanceShares() {}

    /**
     * Returns the share of the guidance that each pixel of a slice gets, [H, W] in [0, 1].
     *
     * @param labels the masks of the labelled classes, [L, H, W]
     */
    static FloatTensor of(GuidanceScope scope, float sigma, FloatTensor labels) {
        int height = labels.dim(1);
        int width = labels.dim(2);
        return switch (sigma <= MAX_LOW_SIGMA ? GuidanceScope.ALL_LEVELS : scope) {
            case ALL_LEVELS -> FloatTensor.generate(_ -> 1, height, width);
            case SPARING_LABELS -> awayFrom(labels);
        };
    }

    private static FloatTensor awayFrom(FloatTensor labels) {
        int height = labels.dim(1);
        int width = labels.dim(2);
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
