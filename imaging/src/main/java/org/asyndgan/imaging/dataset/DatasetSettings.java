package org.asyndgan.imaging.dataset;

/**
 * Preprocessing and augmentation of images.
 *
 * @param imageSize N: the network input is N x N pixels; at least 8
 * @param fit how an image is resized or cropped to that size
 * @param loadSize with {@link Fit#CROP}, the shorter side is scaled to this length in pixels before cropping; 0 keeps
 *     the native resolution. Always 0 with {@link Fit#RESIZE}
 * @param channels 1 (grey) or 3 (colour); {@link #AUTO_CHANNELS} selects 3 if any image is in colour
 * @param intensityScaling how intensities are normalised to [-1, 1]
 * @param augmentation the flips and rotations of training samples
 */
public record DatasetSettings(
        int imageSize,
        Fit fit,
        int loadSize,
        int channels,
        IntensityScaling intensityScaling,
        Augmentation augmentation) {

    /** The channel count that means "infer the number of channels from the images". */
    public static final int AUTO_CHANNELS = 0;

    public DatasetSettings {
        if (imageSize < 8) {
            throw new IllegalArgumentException("An image size of " + imageSize
                    + " pixels is too small for the networks; set --image-size to 8 or more");
        }
        if (fit == Fit.RESIZE && loadSize != 0) {
            throw new IllegalArgumentException("A load size of " + loadSize
                    + " has no effect with --image-fit resize, which scales to the image size; use --image-fit crop");
        }
        if (fit == Fit.CROP && loadSize != 0 && loadSize < imageSize) {
            throw new IllegalArgumentException("Images scaled to a load size of " + loadSize
                    + " pixels are smaller than the image size, " + imageSize + "; set --image-load-size to "
                    + imageSize + " or more, or to 0 for the native resolution");
        }
        if (channels != AUTO_CHANNELS && channels != 1 && channels != 3) {
            throw new IllegalArgumentException(
                    "Images must have 1 or 3 channels, not " + channels + "; set --image-channels to 1 or 3");
        }
    }

    /** Returns settings that resize to {@code imageSize}, with percentile normalisation and all eight symmetries. */
    public static DatasetSettings resized(int imageSize) {
        return new DatasetSettings(
                imageSize, Fit.RESIZE, 0, AUTO_CHANNELS, IntensityScaling.PERCENTILE, Augmentation.DIHEDRAL);
    }

    /** The target length of an image's shorter side; 0 keeps the native resolution. */
    int shorterSide() {
        return fit == Fit.RESIZE ? imageSize : loadSize;
    }

    public DatasetSettings withChannels(int newChannels) {
        return new DatasetSettings(imageSize, fit, loadSize, newChannels, intensityScaling, augmentation);
    }

    public DatasetSettings with(IntensityScaling newScaling) {
        return new DatasetSettings(imageSize, fit, loadSize, channels, newScaling, augmentation);
    }

    public DatasetSettings with(Augmentation newAugmentation) {
        return new DatasetSettings(imageSize, fit, loadSize, channels, intensityScaling, newAugmentation);
    }
}
