package org.asyndgan.protocol;

import java.util.List;
import org.asyndgan.base.FloatTensor;

/**
 * One batch of generated images for one site, with the ids of the masks they were generated from.
 *
 * @param generatedBy the weights that generated the images
 * @param masks x, referenced by the ids under which the site published them
 * @param images ŷ = G(x), in [-1, 1], shape [B, C, H, W], B at least 1
 */
public record SyntheticBatch(BatchId id, GeneratorVersion generatedBy, List<MaskUse> masks, FloatTensor images) {

    public SyntheticBatch {
        masks = List.copyOf(masks);
        if (images.rank() != 4) {
            throw new IllegalArgumentException("Batch " + id + " has images " + images + "; [B, C, H, W] was expected");
        }
        if (masks.isEmpty() || images.dim(0) != masks.size()) {
            throw new IllegalArgumentException("Batch " + id + " has images " + images + " but " + masks.size()
                    + " masks; there must be one mask per image, and at least one image");
        }
    }

    public SyntheticBatch withImages(FloatTensor others) {
        return new SyntheticBatch(id, generatedBy, masks, others);
    }

    /** Number of images, B. */
    public int size() {
        return images.dim(0);
    }
}
