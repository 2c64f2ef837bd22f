package org.asyndgan.unet;

import java.util.ArrayList;
import java.util.List;
import java.util.function.DoubleConsumer;
import java.util.function.UnaryOperator;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.imaging.image.Crop;

/**
 * Sliding-window inference with 50% overlap, for images larger than the training size.
 *
 * <p>Each window's probabilities are weighted linearly from the centre to the border, where the network has the least
 * context. This avoids seams between windows. Not thread-safe.
 */
public final class TiledPrediction {

    private final UnaryOperator<FloatTensor> prediction;
    private final int side;

    /** Uses square windows of {@code side} pixels, at least 2, and a function from a window to its probabilities. */
    public TiledPrediction(UnaryOperator<FloatTensor> prediction, int side) {
        this.prediction = prediction;
        this.side = side;
    }

    /**
     * The probability of each class at every pixel, [K, H, W].
     *
     * @param image [C, H, W], where H and W are at least the window size
     * @param progress receives the completed fraction of the windows after each
     */
    FloatTensor of(FloatTensor image, DoubleConsumer progress) {
        int height = image.dim(1);
        int width = image.dim(2);
        if (height == side && width == side) {
            return prediction.apply(image);
        }
        float[] sums = new float[0];
        int classes = 0;
        List<Crop> windows = windows(height, width);
        double done = 0;
        for (Crop window : windows) {
            FloatTensor found = prediction.apply(window.of(image));
            if (classes == 0) {
                classes = found.dim(0);
                sums = new float[classes * height * width];
            }
            for (int row = 0; row < classes * side; row++) {
                int first = window.source(row * side, height, width);
                double down = weight(row % side);
                for (int x = 0; x < side; x++) {
                    sums[first + x] += (float) (down * weight(x) * found.at(row * side + x));
                }
            }
            progress.accept(++done / windows.size());
        }
        int plane = height * width;
        float[] totals = new float[plane];
        for (int k = 0; k < classes; k++) {
            for (int p = 0; p < plane; p++) {
                totals[p] += sums[k * plane + p];
            }
        }
        for (int k = 0; k < classes; k++) {
            for (int p = 0; p < plane; p++) {
                sums[k * plane + p] /= totals[p];
            }
        }
        return FloatTensor.adopt(sums, classes, height, width);
    }

    private List<Crop> windows(int height, int width) {
        List<Crop> windows = new ArrayList<>();
        for (int top : starts(height)) {
            for (int left : starts(width)) {
                windows.add(new Crop(top, left, side));
            }
        }
        return windows;
    }

    /** Returns the window offsets, half a window apart; the last window is aligned with the edge. */
    private List<Integer> starts(int length) {
        if (length < side) {
            throw new IllegalArgumentException("Image side " + length + " is smaller than the window size " + side);
        }
        List<Integer> starts = new ArrayList<>();
        for (int start = 0; start < length - side; start += Math.max(1, side / 2)) {
            starts.add(start);
        }
        starts.add(length - side);
        return starts;
    }

    private double weight(int position) {
        return Math.min(position + 1, side - position);
    }
}
