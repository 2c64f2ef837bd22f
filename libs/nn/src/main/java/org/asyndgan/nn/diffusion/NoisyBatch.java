package org.asyndgan.nn.diffusion;

import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.function.BiFunction;
import java.util.stream.IntStream;
import org.asyndgan.base.FloatTensor;

/**
 * The input of a {@link Denoiser}. The arrays are not copied, and must not be modified.
 *
 * @param images x, [B, C, H, W]
 * @param sigmas the noise level σ of each sample, above 0
 * @param masks [B, K, H, W], one-hot or soft
 * @param context [B, 3, H, W] in [−1, 1], which says where each slice lies in its volume; 0 for pictures
 * @param styles each sample's index in the site embedding
 * @param regions [B, 2, H, W], the outside and the inside of the body
 * @param means μ, [B, C, H, W]; see {@link BodyMeans#paint}
 * @param fixed [B, 1, H, W], 1 where the clean image is known to equal μ and otherwise 0
 */
@SuppressWarnings("ArrayRecordComponent") // an argument list, never compared
public record NoisyBatch(
        FloatTensor images,
        float[] sigmas,
        FloatTensor masks,
        FloatTensor context,
        int[] styles,
        FloatTensor regions,
        FloatTensor means,
        FloatTensor fixed) {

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

    /** Returns a batch whose images are their means, to be replaced by {@link #with}. */
    public static NoisyBatch ofMeans(FloatTensor masks, FloatTensor context, int[] styles, BodyMeans means) {
        return ofMeans(masks, context, styles, Collections.nCopies(styles.length, means));
    }

    /** Returns such a batch with separate means for each sample. */
    public static NoisyBatch ofMeans(FloatTensor masks, FloatTensor context, int[] styles, List<BodyMeans> means) {
        FloatTensor painted = byRow(means, masks, BodyMeans::paint);
        float[] sigmas = new float[styles.length];
        Arrays.fill(sigmas, 1);
        return new NoisyBatch(
                painted,
                sigmas,
                masks,
                context,
                styles,
                byRow(means, masks, BodyMeans::regions),
                painted,
                byRow(means, masks, BodyMeans::fixed));
    }

    private static FloatTensor byRow(
            List<BodyMeans> means, FloatTensor masks, BiFunction<BodyMeans, FloatTensor, FloatTensor> maps) {
        return FloatTensor.concatRows(IntStream.range(0, masks.dim(0))
                .mapToObj(row -> maps.apply(means.get(row), masks.rows(row, row + 1)))
                .toList());
    }

    /** The number of samples, B. */
    public int size() {
        return images.dim(0);
    }

    /** The masks of the labelled classes, which begin with this one, [B, L, H, W]. */
    public FloatTensor labels(int firstLabelled) {
        return masks.channels(firstLabelled, masks.dim(1));
    }

    /** Returns a batch with other images and noise levels, under the same conditions. */
    public NoisyBatch with(FloatTensor otherImages, float[] otherSigmas) {
        return new NoisyBatch(otherImages, otherSigmas, masks, context, styles, regions, means, fixed);
    }
}
