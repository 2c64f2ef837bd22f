package org.asyndgan.lab.bench;

import org.asyndgan.lab.bench.NetworkBenchmark.NetworkKind;
import org.asyndgan.protocol.RunSettings;

/** Sizes of the networks and their images. */
public enum Setting {
    /** Sizes suitable for a small machine. */
    A(64, 1, 8, 32, 6, 3),

    B(128, 3, 4, 32, 9, 4),

    /** The sizes used in the paper. */
    C(256, 3, 1, 64, 9, 4),

    /** The default sizes, for workers that share a machine and use one thread each. */
    DEFAULT(64, 1, 4, 16, 4, 3),
    /** The same with three channels. */
    COLOUR(64, 3, 4, 16, 4, 3);

    private static final int LAYERS = 3;
    private static final int DRAFT_SIDE = 64;
    private static final int DRAFT_BATCH = 8;

    private final int side;
    private final int channels;
    private final int batch;
    private final int width;
    private final int blocks;
    private final int levels;

    Setting(int side, int channels, int batch, int width, int blocks, int levels) {
        this.side = side;
        this.channels = channels;
        this.batch = batch;
        this.width = width;
        this.blocks = blocks;
        this.levels = levels;
    }

    /**
     * The dimensions of one network.
     *
     * @param side image width and height in pixels
     * @param channels number of channels of both masks and images
     * @param width feature maps of the first layer; 0 for the denoiser, which has only one width
     * @param depth blocks of the generator, layers of the discriminator, levels of the U-Net
     * @param batch images per step; the discriminator also receives the same number of real images
     */
    record Size(int side, int channels, int width, int depth, int batch) {}

    Size of(NetworkKind network) {
        RunSettings run = RunSettings.DEFAULT;
        return switch (network) {
            case GENERATOR ->
                new Size(
                        side, channels, run.generator().width(), run.generator().blocks(), batch);
            case RESNET -> new Size(side, channels, width, blocks, batch);
            case DISCRIMINATOR, PATCH_GAN ->
                new Size(side, channels, isDefault() ? run.discriminator().width() : width, LAYERS, batch);
            case DENOISER, SAMPLER -> new Size(DRAFT_SIDE, channels, 0, 0, DRAFT_BATCH);
            case UNET -> new Size(side, channels, width, levels, batch);
        };
    }

    int threads() {
        return isDefault() ? 1 : Runtime.getRuntime().availableProcessors();
    }

    private boolean isDefault() {
        return this == DEFAULT || this == COLOUR;
    }
}
