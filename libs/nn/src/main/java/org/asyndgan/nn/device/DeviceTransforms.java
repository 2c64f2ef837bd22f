package org.asyndgan.nn.device;

/** Adds the operations of a discriminator's augmentation, through which the device backpropagates. */
public interface DeviceTransforms extends SampleTransforms {

    /** Optionally flips image and labels horizontally, then rotates them counter-clockwise by multiples of 90°. */
    void orient(boolean mirrors, int turns);

    /** Shifts image and labels cyclically, in pixels. */
    void roll(int down, int right);

    /** Multiplies the image's distance from black, which is −1. */
    void brighten(float gain);
}
