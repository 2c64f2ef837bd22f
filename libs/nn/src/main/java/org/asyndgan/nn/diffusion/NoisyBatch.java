package org.asyndgan.nn.diffusion;

import java.util.Arrays;
import org.asyndgan.base.FloatTensor;

/**
 * The input of a {@link Denoiser}. The arrays are not copied, and must not be modified.
 *
 * @param images x, [B, C, H, W]
 * @param sigmas the noise level σ of each sample, above 0
 * @param masks [B, K, H, W], one-hot or soft
 * @param styles each sample's index in the site embedding
 * @param means μ, [B, C, H, W]; see {@link ClassMeans#paint}
 * @param fixed [B, 1, H, W], 1 where the clean image is known to equal μ and otherwise 0; see {@link ClassMeans#fixed}
 */
@SuppressWarnings("ArrayRecordComponent") // an argument list, never compared
public record NoisyBatch(
        FloatTensor images, float[] sigmas, FloatTensor masks, int[] styles, FloatTensor means, FloatTensor fixed) {

    public NoisyBatch {
        if (images.rank() != 4
                || sigmas.length != images.dim(0)
                || styles.length != images.dim(0)
                || !Arrays.equals(means.shape(), images.shape())
                || !Arrays.equals(fixed.shape(), new int[] {images.dim(0), 1, images.dim(2), images.dim(3)})) {
            throw new IllegalArgumentException("A batch of " + images + " images has " + sigmas.length
                    + " noise levels, " + styles.length + " styles, " + means + " means and " + fixed
                    + " fixed pixels; the sizes must agree");
        }
        for (float sigma : sigmas) {
            if (!(sigma > 0 && Float.isFinite(sigma))) {
                throw new IllegalArgumentException("The noise level " + sigma + " must be finite and above 0");
            }
        }
    }

    /** Creates a batch in which all samples have the same class means. */
    public NoisyBatch(FloatTensor images, float[] sigmas, FloatTensor masks, int[] styles, ClassMeans means) {
        this(images, sigmas, masks, styles, means.paint(masks), means.fixed(masks));
    }

    /** The number of samples, B. */
    public int size() {
        return images.dim(0);
    }

    /** Returns a batch with other images and noise levels, under the same conditions. */
    public NoisyBatch with(FloatTensor otherImages, float[] otherSigmas) {
        return new NoisyBatch(otherImages, otherSigmas, masks, styles, means, fixed);
    }
}
