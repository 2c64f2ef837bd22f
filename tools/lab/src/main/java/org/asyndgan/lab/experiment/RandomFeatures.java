package org.asyndgan.lab.experiment;

import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.base.Seed;
import org.asyndgan.imaging.image.LabelMap;

/**
 * Extracts 48 features from an image and its mask with a fixed, untrained convolutional network.
 *
 * <p>The layers are 16 filters of 5 x 5, ReLU, 2 x 2 average pooling, 32 filters of 3 x 3, ReLU. Filters come from a
 * constant seed, with mean 0 and norm 1, so all sites compute the same features. A feature is the mean of one feature
 * map. The mask supplies extra input channels, so the features detect an image that does not match it.
 *
 * <p>Immutable and thread-safe.
 */
final class RandomFeatures {

    static final int COUNT = 48;

    private static final int FIRST = 16;
    private static final int SECOND = 32;
    private static final int FIRST_KERNEL = 5;
    private static final int SECOND_KERNEL = 3;
    private static final Seed FILTERS = new Seed(2020).at("features");

    private final int channels;
    private final float[] first;
    private final float[] second;

    /** Creates the filters for C image channels and K classes, including the background. */
    RandomFeatures(int imageChannels, int classes) {
        this.channels = imageChannels + classes - 1;
        this.first = filters("first", FIRST, channels * FIRST_KERNEL * FIRST_KERNEL);
        this.second = filters("second", SECOND, FIRST * SECOND_KERNEL * SECOND_KERNEL);
    }

    private static float[] filters(String name, int count, int length) {
        float[] all = new float[count * length];
        for (int filter = 0; filter < count; filter++) {
            SplittableRandom random = FILTERS.at(name).at(filter).random();
            double[] weights = random.doubles(length, -1, 1).toArray();
            double mean = Arrays.stream(weights).average().orElse(0);
            double norm = Math.sqrt(
                    Arrays.stream(weights).map(w -> (w - mean) * (w - mean)).sum());
            for (int i = 0; i < length; i++) {
                all[filter * length + i] = (float) ((weights[i] - mean) / norm);
            }
        }
        return all;
    }

    /**
     * Computes the features of one sample.
     *
     * @param image in [-1, 1], shape [C, H, W]; below 10 pixels per side the second layer's features are 0
     * @return {@link #COUNT} numbers, each at least 0
     */
    double[] of(FloatTensor image, LabelMap labels) {
        int height = image.dim(1);
        int width = image.dim(2);
        float[] maps = convolved(input(image, labels), channels, height, width, first, FIRST, FIRST_KERNEL);
        double[] features = new double[COUNT];
        int innerHeight = height - FIRST_KERNEL + 1;
        int innerWidth = width - FIRST_KERNEL + 1;
        means(maps, FIRST, features, 0);
        float[] halved = halved(maps, FIRST, innerHeight, innerWidth);
        means(
                convolved(halved, FIRST, innerHeight / 2, innerWidth / 2, second, SECOND, SECOND_KERNEL),
                SECOND,
                features,
                FIRST);
        return features;
    }

    private static float[] input(FloatTensor image, LabelMap labels) {
        return FloatTensor.concatRows(List.of(image, labels.oneHot().rows(1, labels.classes())))
                .toArray();
    }

    /** Valid (unpadded) convolution followed by ReLU. */
    private static float[] convolved(
            float[] x, int inputs, int height, int width, float[] filters, int outputs, int kernel) {
        int rows = height - kernel + 1;
        int columns = width - kernel + 1;
        int plane = rows * columns;
        int taps = inputs * kernel * kernel;
        float[][] sums = new float[outputs][plane];
        float[] shifted = new float[plane];
        for (int tap = 0; tap < taps; tap++) {
            int corner = (tap / (kernel * kernel) * height + tap / kernel % kernel) * width + tap % kernel;
            for (int r = 0; r < rows; r++) {
                System.arraycopy(x, corner + r * width, shifted, r * columns, columns);
            }
            for (int o = 0; o < outputs; o++) {
                addScaled(sums[o], filters[o * taps + tap], shifted);
            }
        }
        float[] y = new float[outputs * plane];
        for (int i = 0; i < y.length; i++) {
            y[i] = Math.max(0, sums[i / plane][i % plane]);
        }
        return y;
    }

    /** Adds a scaled array to the sum. The JIT compiler vectorises this only because both use the same index. */
    private static void addScaled(float[] sum, float factor, float[] x) {
        for (int i = 0; i < sum.length; i++) {
            sum[i] += factor * x[i];
        }
    }

    private static float[] halved(float[] x, int maps, int height, int width) {
        int rows = height / 2;
        int columns = width / 2;
        float[] y = new float[maps * rows * columns];
        for (int i = 0; i < y.length; i++) {
            int at = (i / (rows * columns) * height + i / columns % rows * 2) * width + i % columns * 2;
            y[i] = (x[at] + x[at + 1] + x[at + width] + x[at + width + 1]) / 4;
        }
        return y;
    }

    private static void means(float[] maps, int count, double[] features, int offset) {
        int plane = maps.length / count;
        for (int map = 0; map < count; map++) {
            double sum = 0;
            for (int i = map * plane; i < (map + 1) * plane; i++) {
                sum += maps[i];
            }
            features[offset + map] = plane == 0 ? 0 : sum / plane;
        }
    }
}
