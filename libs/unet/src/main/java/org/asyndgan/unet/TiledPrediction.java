package org.asyndgan.unet;

import java.util.ArrayList;
import java.util.List;
import java.util.function.DoubleConsumer;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.imaging.image.Crop;

/**
 * Sliding-window inference with 50% overlap, for images larger than the training size.
 *
 * <p>Each window's probabilities are weighted linearly from the centre to the border, where the network has the least
 * context. This avoids seams between windows. Not thread-safe.
 */
public final class TiledPrediction {

    private final AveragedPrediction prediction;
    private final int side;

    /** Uses square windows of {@code side} pixels, at least 2. */
    public TiledPrediction(AveragedPrediction prediction, int side) {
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
        float[] sums = new float[0];
        int classes = 0;
        List<Crop> windows = windows(height, width);
        double done = 0;
        for (Crop window : windows) {
            FloatTensor tile = window.of(image);
            FloatTensor found = prediction.of(tile.reshape(1, tile.dim(0), side, side));
            if (classes == 0) {
                classes = found.dim(1);
                sums = new float[classes * height * width];
            }
            for (int i = 0; i < found.size(); i++) {
                double weight = weight(i / side % side) * weight(i % side);
                sums[window.source(i, height, width)] += (float) (weight * found.at(i));
            }
            progress.accept(++done / windows.size());
        }
        int plane = height * width;
        float[] totals = new float[plane];
        for (int i = 0; i < sums.length; i++) {
            totals[i % plane] += sums[i];
        }
        for (int i = 0; i < sums.length; i++) {
            sums[i] /= totals[i % plane];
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
