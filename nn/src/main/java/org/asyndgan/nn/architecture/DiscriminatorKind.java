package org.asyndgan.nn.architecture;

/** The discriminator architectures, each with its loss. */
public enum DiscriminatorKind {
    /** Conditional PatchGAN on mask and image: {@link PatchDiscriminator}. */
    PATCH,
    /** Classifies each pixel as one of K mask classes or as synthetic: {@link SegmentingDiscriminator}. */
    SEGMENTING_PATCH,
    /** Classifies each pixel as one of K real or K synthetic classes: {@link SegmentingDiscriminator}. */
    CLASSWISE_PATCH;

    /** Whether the mask is the discriminator's target instead of part of its input. */
    public boolean segments() {
        return this != PATCH;
    }

    /**
     * Returns the number of output channels of a segmenting discriminator, excluding the patch head.
     *
     * @param classes mask classes K
     */
    int classMaps(int classes) {
        return this == CLASSWISE_PATCH ? 2 * classes : classes + 1;
    }

    /**
     * The training loss for this kind.
     *
     * @param ofPatches the loss on patch logits
     * @param pixels pixel count per class over the site's masks, for the class weights of {@link OasisLoss}
     */
    public DiscriminatorLoss loss(AdversarialLoss ofPatches, long[] pixels) {
        return segments() ? new OasisLoss(this, pixels, ofPatches) : new PatchLoss(ofPatches);
    }

    /**
     * The architecture for this kind.
     *
     * @param classes mask classes K
     * @param channels image channels C
     * @param width feature maps of the first convolution
     * @param layers strided convolutions; used only by {@link #PATCH}
     * @throws IllegalArgumentException if a size is out of range
     */
    public DiscriminatorNetwork network(int classes, int channels, int width, int layers) {
        return segments()
                ? new OasisSettings(channels, classes, width, this)
                : new PatchSettings(classes + channels, width, layers);
    }
}
