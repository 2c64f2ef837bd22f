package org.asyndgan.networks;

import org.asyndgan.base.method.GeneratorKind;
import org.asyndgan.imaging.image.Frame;
import org.asyndgan.imaging.scan.Modality;
import org.asyndgan.nn.architecture.Architectures;
import org.asyndgan.nn.architecture.DiscriminatorArchitecture;
import org.asyndgan.nn.architecture.GeneratorArchitecture;
import org.asyndgan.nn.architecture.UNet;
import org.asyndgan.nn.diffusion.Guidance;
import org.asyndgan.nn.diffusion.PretrainedWeights;
import org.asyndgan.nn.network.LearningRate;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.UNetNormalization;

/** The networks that a run file describes, and their learning rates. Call {@link #requireFit} before opening any. */
public record RunNetworks(RunSettings run) {

    /** Fraction of the run after which the GAN's learning rates start to decay to 0, as in pix2pix. */
    private static final double DECAY_FROM = 0.5;

    /** A U-Net with this many feature maps at its lowest level has 35 MB of weights, which fit into one record. */
    private static final int MAX_SENT_FEATURES = 512;

    public GeneratorArchitecture generator() {
        return Architectures.of(
                run.generator().kind(),
                new GeneratorArchitecture.Options(
                        run.classes(),
                        run.generator().siteCode(),
                        run.channels(),
                        run.generator().width(),
                        run.generator().blocks(),
                        run.generator().dropout(),
                        run.generator().kind() == GeneratorKind.REFINER
                                ? (double) run.image().size() / run.geometry().draftSize()
                                : 1,
                        run.generator().seesMask(),
                        run.isRgb()));
    }

    public DiscriminatorArchitecture discriminator() {
        return Architectures.of(
                run.discriminator().kind(),
                run.classes(),
                run.channels(),
                run.discriminator().width(),
                run.discriminator().layers());
    }

    public UNet uNet() {
        boolean hasWindows = run.segmentation().normalization() == UNetNormalization.NNUNET
                && run.image().modalities().stream().anyMatch(Modality::hasUnit);
        return new UNet(
                        run.channels(),
                        run.image().labels().size(),
                        run.segmentation().width(),
                        run.segmentation().depth(),
                        0,
                        hasWindows)
                .forImageSize(run.image().size());
    }

    /** Pads an image to a size that the U-Net accepts. Like nnU-Net's, it sees whole slices, and so whole organs. */
    public Frame uNetFrame() {
        int multiple = uNet().sizeMultiple();
        return new Frame(
                run.image().size(), run.image().size(), (run.image().size() + multiple - 1) / multiple * multiple);
    }

    /** The generator's learning rate over the run. */
    public LearningRate generatorRate() {
        return new LearningRate(run.learningRate(), DECAY_FROM);
    }

    /** The discriminators' learning rate, as a function of each site's own answer count. */
    public LearningRate discriminatorRate() {
        return new LearningRate(run.discriminator().learningRate(), DECAY_FROM);
    }

    /** A U-Net's learning rate: nnU-Net's polynomial decay. */
    public LearningRate segmentationRate() {
        return new LearningRate(run.segmentation().learningRate(), 0, 0.9);
    }

    /** The power of 2 by which the image size must be divisible to fit the three networks. */
    public int sizeMultiple() {
        int ofGan = Math.max(generator().sizeMultiple(), discriminator().sizeMultiple());
        return Math.max(ofGan, 1 << run.segmentation().depth());
    }

    /**
     * Checks the image settings against each other and against the networks, and that this build has the run's
     * pre-trained weights.
     *
     * @throws IllegalArgumentException naming the setting to change
     */
    public void requireFit() {
        require(
                hasBuiltInWeights(),
                "draft.pretrained names other pre-trained weights than this build has; install the same version of AsynDGAN everywhere, and plan the run with it");
        requireSideFits("image.size", run.dataset().imageSize());
        requireSideFits("image.patch", run.geometry().patchSize());
        require(
                !run.hasRounds()
                        || (run.segmentation().width() << run.segmentation().depth()) <= MAX_SENT_FEATURES,
                "A U-Net with more than " + MAX_SENT_FEATURES
                        + " feature maps at its lowest level is too large to send to the sites; lower segmentation.width or segmentation.depth, or set segmentation.rounds to 0");
    }

    /** Whether the run needs no pre-trained weights, or names those of this build. Weights never come from another party. */
    public boolean hasBuiltInWeights() {
        return run.draftSteps() == 0
                || run.draft().pretrained().equals(PretrainedWeights.builtIn().checksum());
    }

    private void requireSideFits(String path, int size) {
        int divisor = sizeMultiple();
        int minSize = discriminator().minSize();
        require(
                size >= 16 && size % divisor == 0,
                path + " " + size + " does not fit the networks' downsampling; choose a multiple of " + divisor
                        + ", at least 16");
        require(
                size >= minSize,
                path + " " + size + " is too small for " + run.discriminator().layers()
                        + " discriminator.layers, each of" + " which halves it; use fewer, or a size of " + minSize
                        + " or more");
    }

    public Guidance guidance() {
        return new Guidance(run.draft().guidance(), run.draft().guidanceScope());
    }

    private static void require(boolean holds, String otherwise) {
        if (!holds) {
            throw new IllegalArgumentException(otherwise);
        }
    }
}
