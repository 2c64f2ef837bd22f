package org.asyndgan.nn.diffusion;

import org.asyndgan.base.FloatTensor;

/**
 * The mean intensities around and inside the body, from which a {@link Denoiser} starts.
 *
 * <p>Labelled classes count as the inside. A mean of their own would leave a rim along their exact outline, which a
 * segmentation network learns instead of the anatomy.
 *
 * @param values [2, C] in [−1, 1], with the rows {@link #OUTSIDE} and {@link #INSIDE}
 * @param hasBodies whether class 0 of the masks is the outside; otherwise every pixel is inside
 * @param isOutsideConstant whether every pixel outside equals its mean, as around a skull-stripped brain
 */
public record BodyMeans(FloatTensor values, boolean hasBodies, boolean isOutsideConstant) {

    public static final int OUTSIDE = 0;
    public static final int INSIDE = 1;
    public static final int REGIONS = 2;

    public BodyMeans {
        if (values.rank() != 2 || values.dim(0) != REGIONS) {
            throw new IllegalArgumentException("Body means must be [2, C], but are " + values);
        }
    }

    /** Returns the row of the means to which a class of the masks belongs. */
    public static int regionOf(int classIndex, boolean hasBodies) {
        return hasBodies && classIndex == 0 ? OUTSIDE : INSIDE;
    }

    /** Merges the classes of masks [B, K, H, W] into the outside and the inside, [B, 2, H, W]. */
    FloatTensor regions(FloatTensor masks) {
        return Diffusion.mixed(
                masks,
                FloatTensor.generate(
                        i -> regionOf(i / REGIONS, hasBodies) == i % REGIONS ? 1 : 0, masks.dim(1), REGIONS));
    }

    /** Returns the image of means, [B, C, H, W], for masks [B, K, H, W]. */
    public FloatTensor paint(FloatTensor masks) {
        return Diffusion.mixed(regions(masks), values);
    }

    /** Returns the weight of each pixel that is known to equal its mean, [B, 1, H, W]. */
    FloatTensor fixed(FloatTensor masks) {
        return hasBodies && isOutsideConstant
                ? masks.channels(0, 1)
                : FloatTensor.zeros(masks.dim(0), 1, masks.dim(2), masks.dim(3));
    }
}
