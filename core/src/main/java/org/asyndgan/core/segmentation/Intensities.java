package org.asyndgan.core.segmentation;

import java.util.Arrays;
import java.util.SplittableRandom;
import org.asyndgan.imaging.image.Resize;

/** In-place intensity transforms for images [C, H, W] in [−1, 1]. */
final class Intensities {

    private Intensities() {}

    /** Applies gamma correction. */
    static void raise(float[] values, double gamma) {
        for (int i = 0; i < values.length; i++) {
            double unit = Math.max(0, (values[i] + 1) / 2);
            values[i] = (float) Math.min(1, Math.pow(unit, gamma) * 2 - 1);
        }
    }

    /** Adds Gaussian noise; the result may exceed [−1, 1]. */
    static void addNoise(float[] values, double deviation, SplittableRandom random) {
        for (int i = 0; i < values.length; i++) {
            values[i] += (float) (deviation * random.nextGaussian());
        }
    }

    /** Scales each channel's deviations from its mean, clamped to the channel's original range. */
    static void changeContrast(float[] values, int plane, double factor) {
        for (int from = 0; from < values.length; from += plane) {
            double sum = 0;
            float min = values[from];
            float max = values[from];
            for (int i = from; i < from + plane; i++) {
                sum += values[i];
                min = Math.min(min, values[i]);
                max = Math.max(max, values[i]);
            }
            double mean = sum / plane;
            for (int i = from; i < from + plane; i++) {
                double changed = mean + factor * (values[i] - mean);
                values[i] = (float) Math.max(min, Math.min(max, changed));
            }
        }
    }

    /**
     * Simulates low resolution: nearest-neighbour downsampling, then bilinear upsampling.
     *
     * @param factor at least 1
     */
    static void coarsen(float[] values, int height, int width, double factor) {
        int rows = Math.max(1, (int) Math.round(height / factor));
        int columns = Math.max(1, (int) Math.round(width / factor));
        float[] coarse = new float[rows * columns];
        for (int from = 0; from < values.length; from += height * width) {
            for (int p = 0; p < coarse.length; p++) {
                int row = p / columns;
                int y = (int) ((row + 0.5) * height / rows);
                int x = (int) ((p % columns + 0.5) * width / columns);
                coarse[p] = values[from + y * width + x];
            }
            new Resize(height, width).of(rows, columns, p -> coarse[p]).copyTo(0, values, from, height * width);
        }
    }

    /** Separable Gaussian blur with replicated borders. */
    static void blur(float[] values, int height, int width, double deviation) {
        double[] kernel = kernel(deviation);
        for (int plane = 0; plane < values.length; plane += height * width) {
            for (int y = 0; y < height; y++) {
                blurLine(values, plane + y * width, 1, width, kernel);
            }
            for (int x = 0; x < width; x++) {
                blurLine(values, plane + x, width, height, kernel);
            }
        }
    }

    private static double[] kernel(double deviation) {
        int radius = (int) Math.ceil(3 * deviation);
        double[] weights = new double[2 * radius + 1];
        Arrays.setAll(weights, i -> i == radius ? 1 : Math.exp(-Math.pow((i - radius) / deviation, 2) / 2));
        double sum = Arrays.stream(weights).sum();
        return Arrays.stream(weights).map(weight -> weight / sum).toArray();
    }

    private static void blurLine(float[] values, int begin, int stride, int length, double[] kernel) {
        int radius = kernel.length / 2;
        float[] line = new float[length];
        for (int at = 0; at < length; at++) {
            for (int k = 0; k < kernel.length; k++) {
                int from = Math.max(0, Math.min(length - 1, at + k - radius));
                line[at] += (float) kernel[k] * values[begin + from * stride];
            }
        }
        for (int at = 0; at < length; at++) {
            values[begin + at * stride] = line[at];
        }
    }
}
