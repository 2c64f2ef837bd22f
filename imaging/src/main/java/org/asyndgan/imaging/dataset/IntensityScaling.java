package org.asyndgan.imaging.dataset;

import org.asyndgan.base.FloatTensor;
import org.asyndgan.imaging.image.IntensityWindow;
import org.asyndgan.imaging.image.RawImage;

/** The method that normalises intensities to [-1, 1]. The run file stores the constant's name. */
public enum IntensityScaling {
    /** 0 becomes -1 and the largest value of the bit depth (255 or 65535) becomes 1. */
    NONE {
        @Override
        IntensityWindow window(RawImage image) {
            return new IntensityWindow(0, image.ceiling());
        }
    },
    /**
     * Maps each image's 0.5th percentile to -1 and its 99.5th to 1, and clips the rest. Channels share the window,
     * which preserves hue.
     *
     * <p>Nearest-rank percentiles are used, or the minimum and maximum if they coincide. A constant image becomes -1.
     */
    PERCENTILE {
        @Override
        IntensityWindow window(RawImage image) {
            int[] histogram = image.histogram();
            int low = quantile(histogram, image.size(), 0.005);
            int high = quantile(histogram, image.size(), 0.995);
            if (low == high) {
                low = quantile(histogram, image.size(), 0);
                high = quantile(histogram, image.size(), 1);
            }
            return new IntensityWindow(low, high);
        }
    };

    abstract IntensityWindow window(RawImage image);

    /** Returns the normalised image, with shape [C, H, W] and values in [-1, 1]. */
    FloatTensor apply(RawImage image) {
        IntensityWindow window = window(image);
        float[] values = new float[image.size()];
        for (int i = 0; i < values.length; i++) {
            values[i] = window.of(image.at(i));
        }
        return FloatTensor.adopt(values, image.channels(), image.height(), image.width());
    }

    private static int quantile(int[] histogram, int samples, double share) {
        long needed = Math.max(1, (long) Math.ceil(share * samples));
        long seen = 0;
        for (int value = 0; value < histogram.length; value++) {
            seen += histogram[value];
            if (seen >= needed) {
                return value;
            }
        }
        throw new IllegalStateException("A histogram of " + samples + " samples counts only " + seen);
    }
}
