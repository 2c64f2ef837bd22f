package org.asyndgan.nn.device;

import java.util.SplittableRandom;

/** The operations from which the U-Net's augmentation is composed. They change an image [C, H, W] in [−1, 1] and its labels. */
public interface SampleTransforms {

    /** Samples the image bilinearly and the labels by nearest neighbour at H × W pixel coordinates, reflected at the border. */
    void warp(double[] rows, double[] columns);

    /** Adds Gaussian noise. Implementations consume different amounts of the random stream. */
    void addNoise(double deviation, SplittableRandom random);

    /** Convolves both axes with a kernel of odd length, replicating the border. */
    void blur(double[] kernel);

    /** Scales each channel's deviations from its mean, clamped to the channel's original range. */
    void changeContrast(double factor);

    /** Downsamples to this size by nearest neighbour, and upsamples again bilinearly. */
    void coarsen(int rows, int columns);

    /** Applies gamma correction and clamps to [−1, 1]. */
    void correctGamma(double gamma);

    /** Sets a channel to −1. */
    void blank(int channel);
}
