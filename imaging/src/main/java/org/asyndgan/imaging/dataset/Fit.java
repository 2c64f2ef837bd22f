package org.asyndgan.imaging.dataset;

/** How an image of any size is fitted to the network's square input. */
public enum Fit {
    /**
     * Scales the shorter side to the input size and keeps the aspect ratio. Training uses a random crop, and testing
     * uses the centre crop.
     */
    RESIZE,
    /**
     * Crops at native resolution, or after scaling the shorter side to {@code loadSize}. Training uses a random crop;
     * testing tiles the image.
     */
    CROP
}
