package org.asyndgan.nn.diffusion;

import org.asyndgan.base.FloatTensor;

/**
 * The mean intensity of each class, from which a {@link Denoiser} starts.
 *
 * @param values [K, C], in [−1, 1]
 * @param isBackgroundConstant whether every pixel of class 0 equals its mean, as outside a skull-stripped brain
 */
public record ClassMeans(FloatTensor values, boolean isBackgroundConstant) {

    public ClassMeans {
        if (values.rank() != 2) {
            throw new IllegalArgumentException("Class means must be [K, C], but are " + values);
        }
    }

    /** Returns the image of class means, [B, C, H, W], for masks [B, K, H, W]. */
    public FloatTensor paint(FloatTensor masks) {
        int classes = values.dim(0);
        int channels = values.dim(1);
        if (masks.rank() != 4 || masks.dim(1) != classes) {
            throw new IllegalArgumentException("There are means of " + classes + " classes, but masks of " + masks);
        }
        int plane = masks.dim(2) * masks.dim(3);
        float[] images = new float[masks.dim(0) * channels * plane];
        float[] mask = new float[plane];
        for (int map = 0; map < masks.dim(0) * channels; map++) {
            float[] image = new float[plane];
            for (int k = 0; k < classes; k++) {
                masks.copyTo((map / channels * classes + k) * plane, mask, 0, plane);
                float mean = values.at(k * channels + map % channels);
                for (int i = 0; i < plane; i++) {
                    image[i] += mean * mask[i];
                }
            }
            System.arraycopy(image, 0, images, map * plane, plane);
        }
        return FloatTensor.adopt(images, masks.dim(0), channels, masks.dim(2), masks.dim(3));
    }

    /** Returns the weight of each pixel that is known to equal its mean, [B, 1, H, W]. */
    public FloatTensor fixed(FloatTensor masks) {
        return isBackgroundConstant
                ? masks.channels(0, 1)
                : FloatTensor.zeros(masks.dim(0), 1, masks.dim(2), masks.dim(3));
    }
}
