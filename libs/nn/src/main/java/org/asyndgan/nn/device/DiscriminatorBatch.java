package org.asyndgan.nn.device;

import org.asyndgan.base.FloatTensor;
import org.asyndgan.nn.loss.HalfLoss;

/**
 * The passes of a discriminator D over one batch, each with D's current weights θ. A pixel of unknown class is black,
 * has no class, and gets no gradient.
 */
public interface DiscriminatorBatch {

    /** The input of D that receives the images, [B, C, H, W] in [−1, 1]. */
    String IMAGE = "image";

    /** The input that receives the one-hot masks, [B, K, H, W]. */
    String MASK = "mask";

    /** The input that receives both instead, [B, K + C, H, W]. */
    String MASK_AND_IMAGE = "mask and image";

    /** Adds ½ ∂ℓ/∂θ to D's gradient, where ℓ is its loss on images that are all real or all synthetic. */
    HalfLoss learn(boolean isReal);

    /** Computes the generator's loss. Leaves D's gradient unchanged. */
    GeneratorLoss generatorLoss();

    /**
     * The generator's loss on a batch.
     *
     * @param gradient with respect to the images before augmentation, [B, C, H, W]
     */
    record GeneratorLoss(double value, FloatTensor gradient) {}
}
