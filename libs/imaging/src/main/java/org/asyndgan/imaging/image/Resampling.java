package org.asyndgan.imaging.image;

import java.util.function.IntToDoubleFunction;
import org.asyndgan.base.FloatTensor;

/** How a run brings images to its own scale, to its draft and to the size of its data set. A run stores its name. */
public enum Resampling {
    /** Averages areas and enlarges bilinearly, after the intensities were mapped. A draft is always stretched over its box. */
    LINEAR,

    /**
     * Cubic convolution (Keys 1981), widened when it shrinks, as in Pillow. Each linear step would blur thin structures, and so
     * move their intensity towards that of their surroundings. For the same reason, values with a unit are resampled before they
     * are mapped, and a body that fits into the draft is not resampled again.
     */
    CUBIC;

    /** Resizes an image [C, H, W] in [-1, 1]. */
    public FloatTensor of(FloatTensor image, Resize size) {
        return limited(size.of(image, this));
    }

    /** Resizes one channel in [-1, 1], given by row-major position, to [1, H, W]. */
    public FloatTensor of(int height, int width, IntToDoubleFunction pixels, Resize size) {
        return limited(size.of(height, width, pixels, this));
    }

    private FloatTensor limited(FloatTensor image) {
        return this == CUBIC ? image.clipped() : image;
    }
}
