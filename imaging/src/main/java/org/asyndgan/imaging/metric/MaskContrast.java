package org.asyndgan.imaging.metric;

import java.util.OptionalDouble;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.imaging.image.LabelMap;

/**
 * The contrast between an image's labelled regions and its background.
 *
 * <p>For each foreground class k, Cohen's
 *
 * <pre>d_k = |mean_k - mean_0| / √((variance_k + variance_0) / 2)</pre>
 *
 * <p>is computed per channel and for roughness (the mean absolute difference to the four neighbours). The contrast is
 * the mean over classes of the largest d_k. A class that differs only in shape scores 0, so compare with real images.
 */
public final class MaskContrast {

    /** Classes with fewer pixels than this are ignored. */
    private static final int MIN_PIXELS = 12;

    private MaskContrast() {}

    /**
     * Computes the contrast of one sample.
     *
     * @param image in [-1, 1], shape [C, H, W]
     * @return a non-negative value; empty unless the background and one class each have {@value #MIN_PIXELS} pixels
     */
    public static OptionalDouble of(FloatTensor image, LabelMap labels) {
        int channels = image.dim(0);
        int plane = labels.size();
        int[] counts = labels.histogram();
        if (counts[0] < MIN_PIXELS) {
            return OptionalDouble.empty();
        }
        double[][] maps = new double[channels + 1][];
        for (int c = 0; c < channels; c++) {
            maps[c] = new double[plane];
            for (int p = 0; p < plane; p++) {
                maps[c][p] = image.at(c * plane + p);
            }
        }
        maps[channels] = roughness(maps, channels, labels.height(), labels.width());
        double sum = 0;
        int classes = 0;
        for (int k = 1; k < counts.length; k++) {
            if (counts[k] >= MIN_PIXELS) {
                double max = 0;
                for (double[] map : maps) {
                    max = Math.max(max, effect(map, labels, k));
                }
                sum += max;
                classes++;
            }
        }
        return classes == 0 ? OptionalDouble.empty() : OptionalDouble.of(sum / classes);
    }

    private static double[] roughness(double[][] maps, int channels, int height, int width) {
        double[] rough = new double[height * width];
        for (int row = 0; row < height; row++) {
            for (int column = 0; column < width; column++) {
                int p = row * width + column;
                double sum = 0;
                int neighbours = 0;
                for (int[] step : NEIGHBOURS) {
                    int r = row + step[0];
                    int c = column + step[1];
                    if (r >= 0 && r < height && c >= 0 && c < width) {
                        neighbours++;
                        for (int channel = 0; channel < channels; channel++) {
                            sum += Math.abs(maps[channel][p] - maps[channel][r * width + c]);
                        }
                    }
                }
                rough[p] = neighbours == 0 ? 0 : sum / (neighbours * channels);
            }
        }
        return rough;
    }

    private static final int[][] NEIGHBOURS = {{-1, 0}, {1, 0}, {0, -1}, {0, 1}};

    private static double effect(double[] map, LabelMap labels, int k) {
        double[] sums = new double[2];
        double[] squares = new double[2];
        int[] counts = new int[2];
        for (int p = 0; p < map.length; p++) {
            int label = labels.at(p);
            if (label == 0 || label == k) {
                int side = label == 0 ? 0 : 1;
                sums[side] += map[p];
                squares[side] += map[p] * map[p];
                counts[side]++;
            }
        }
        double[] means = {sums[0] / counts[0], sums[1] / counts[1]};
        double variance =
                (squares[0] / counts[0] - means[0] * means[0] + squares[1] / counts[1] - means[1] * means[1]) / 2;
        double difference = Math.abs(means[1] - means[0]);
        return difference == 0 ? 0 : difference / Math.sqrt(Math.max(variance, 1e-6));
    }
}
