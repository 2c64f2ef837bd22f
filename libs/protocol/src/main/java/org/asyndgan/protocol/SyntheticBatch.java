package org.asyndgan.protocol;

import java.util.List;
import java.util.stream.IntStream;
import org.asyndgan.base.FloatTensor;

/**
 * One batch of generated images for one site, with the ids of the masks they were generated from.
 *
 * @param generatedBy the weights that generated the images
 * @param masks x, referenced by the ids under which the site published them
 * @param images ŷ = G(x), in [-1, 1], shape [B, C, H, W], B at least 1
 * @param noise empty in a batch for the discriminator. A draft batch, which is for the denoiser, has one level per image;
 *     its images show whole masks at the draft's size, and are divided by their level's {@link NoiseLevel#range}
 */
public record SyntheticBatch(
        BatchId id, GeneratorVersion generatedBy, List<MaskUse> masks, FloatTensor images, List<NoiseLevel> noise) {

    public SyntheticBatch {
        masks = List.copyOf(masks);
        noise = List.copyOf(noise);
        if (!noise.isEmpty() && noise.size() != masks.size()) {
            throw new IllegalArgumentException("Batch " + id + " has " + noise.size() + " noise levels for "
                    + masks.size() + " masks; there must be one per mask, or none");
        }
        if (images.rank() != 4) {
            throw new IllegalArgumentException("Batch " + id + " has images " + images + "; [B, C, H, W] was expected");
        }
        if (masks.isEmpty() || images.dim(0) != masks.size()) {
            throw new IllegalArgumentException("Batch " + id + " has images " + images + " but " + masks.size()
                    + " masks; there must be one mask per image, and at least one image");
        }
    }

    /** Creates a batch for the discriminator. */
    public SyntheticBatch(BatchId id, GeneratorVersion generatedBy, List<MaskUse> masks, FloatTensor images) {
        this(id, generatedBy, masks, images, List.of());
    }

    public SyntheticBatch withImages(FloatTensor others) {
        return new SyntheticBatch(id, generatedBy, masks, others, noise);
    }

    /** Whether the batch is for the site's denoiser instead of its discriminator. */
    public boolean isDraft() {
        return !noise.isEmpty();
    }

    /** The images of a draft batch at their true scale, [B, C, H, W]. */
    public FloatTensor noisyImages() {
        return FloatTensor.stack(IntStream.range(0, size())
                .mapToObj(row -> images.row(row).times(noise.get(row).range()))
                .toList());
    }

    /** Number of images, B. */
    public int size() {
        return images.dim(0);
    }
}
