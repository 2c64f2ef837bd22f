package org.asyndgan.nn.diffusion;

import java.util.Arrays;
import java.util.random.RandomGenerator;
import org.asyndgan.base.FloatTensor;

/** The noise, the training levels and the loss weights of a {@link Denoiser}. {@link NoiseSchedule} samples from it. */
public final class Diffusion {

    private static final double LOG_SIGMA_MEAN = -0.8;
    private static final double LOG_SIGMA_DEVIATION = 1.3;

    /** The distance in pixels between the independent values of the smooth noise. */
    private static final int SMOOTH_SPACING = 8;

    private static final float SMOOTH_DEVIATION = 0.3f;
    private static final float CONSTANT_DEVIATION = 0.7f * SMOOTH_DEVIATION;

    private static final double CLASS_FOCUS = 0.4;
    private static final double FREQUENCY_OFFSET = 3e-3;

    private Diffusion() {}

    /**
     * Samples noise [B, C, H, W], independently per map: white noise of variance 1, plus bilinearly interpolated
     * noise, plus a constant. Coarse structure and brightness are thus hidden at the same levels as detail.
     */
    public static FloatTensor noise(RandomGenerator random, int... shape) {
        int height = shape[2];
        int width = shape[3];
        float[] values = new float[Math.toIntExact(FloatTensor.elements(shape))];
        for (int start = 0; start < values.length; start += height * width) {
            float[][] lines = smoothLines(random, height / SMOOTH_SPACING + 1, width);
            float constant = CONSTANT_DEVIATION * (float) random.nextGaussian();
            for (int row = 0; row < height; row++) {
                float position = (float) row * (lines.length - 1) / Math.max(1, height - 1);
                float[] above = lines[(int) position];
                float[] below = lines[Math.min((int) position + 1, lines.length - 1)];
                float fraction = position - (int) position;
                for (int i = 0; i < width; i++) {
                    float smooth = above[i] + fraction * (below[i] - above[i]);
                    values[start + row * width + i] = (float) random.nextGaussian() + smooth + constant;
                }
            }
        }
        return FloatTensor.adopt(values, shape);
    }

    /** Samples the smooth noise's grid, and interpolates each of its rows so that the ends are aligned. */
    private static float[][] smoothLines(RandomGenerator random, int count, int width) {
        float[][] lines = new float[count][width];
        float[] knots = new float[width / SMOOTH_SPACING + 1];
        float step = (float) (knots.length - 1) / Math.max(1, width - 1);
        for (float[] line : lines) {
            for (int k = 0; k < knots.length; k++) {
                knots[k] = SMOOTH_DEVIATION * (float) random.nextGaussian();
            }
            for (int i = 0; i < width; i++) {
                int left = (int) (i * step);
                float right = knots[Math.min(left + 1, knots.length - 1)];
                line[i] = knots[left] + (i * step - left) * (right - knots[left]);
            }
        }
        return lines;
    }

    /** Returns images + σ · noise, with one σ per sample. */
    public static FloatTensor addNoise(FloatTensor images, float[] sigmas, FloatTensor noise) {
        requireShape(images, noise);
        float[] values = images.toArray();
        int length = values.length / images.dim(0);
        for (int row = 0; row < images.dim(0); row++) {
            for (int i = row * length; i < (row + 1) * length; i++) {
                values[i] += sigmas[row] * noise.at(i);
            }
        }
        return FloatTensor.adopt(values, images.shape());
    }

    /**
     * Samples the noise levels of a training batch, with log σ ~ N(−0.8, 1.3²). The levels are stratified: level i lies
     * in the i-th of {@code batch} equally likely intervals.
     */
    public static float[] trainingLevels(RandomGenerator random, int batch) {
        float[] sigmas = new float[batch];
        for (int i = 0; i < batch; i++) {
            double probability = (i + Math.clamp(random.nextDouble(), 1e-3, 0.999)) / batch;
            sigmas[i] = (float) StrictMath.exp(LOG_SIGMA_MEAN + LOG_SIGMA_DEVIATION * normalQuantile(probability));
        }
        return sigmas;
    }

    /** Inverts the normal distribution within 4.5 · 10⁻⁴ (Abramowitz and Stegun, formula 26.2.23). */
    private static double normalQuantile(double probability) {
        double t = Math.sqrt(-2 * StrictMath.log(Math.min(probability, 1 - probability)));
        double numerator = 2.515517 + t * (0.802853 + t * 0.010328);
        double denominator = 1 + t * (1.432788 + t * (0.189269 + t * 0.001308));
        return Math.copySign(t - numerator / denominator, probability - 0.5);
    }

    /**
     * Returns a loss weight per class, proportional to (frequency + 0.003)^−0.4, whose mean over all pixels is 1.
     *
     * @param pixelCounts the number of pixels of each class, not all 0
     */
    public static float[] classWeights(long[] pixelCounts) {
        double total = Arrays.stream(pixelCounts).sum();
        if (total <= 0) {
            throw new IllegalArgumentException("Class weights need at least one pixel");
        }
        double[] weights = new double[pixelCounts.length];
        double mean = 0;
        for (int k = 0; k < weights.length; k++) {
            double frequency = pixelCounts[k] / total;
            weights[k] = StrictMath.pow(frequency + FREQUENCY_OFFSET, -CLASS_FOCUS);
            mean += frequency * weights[k];
        }
        return FloatTensor.generate(k -> weights[k], weights.length)
                .times(1 / mean)
                .toArray();
    }

    /** Returns each pixel's class weight, averaged over 3 × 3 pixels with zero padding, as [B, 1, H, W]. */
    public static FloatTensor pixelWeights(FloatTensor masks, float[] classWeights) {
        FloatTensor weights = mixed(masks, FloatTensor.of(classWeights, classWeights.length, 1));
        int height = masks.dim(2);
        int width = masks.dim(3);
        float[] smoothed = new float[weights.size()];
        float[] columns = new float[width + 2];
        for (int line = 0; line < masks.dim(0) * height; line++) {
            boolean isTop = line % height == 0;
            boolean isBottom = line % height == height - 1;
            for (int i = 0; i < width; i++) {
                int at = line * width + i;
                columns[i + 1] =
                        (isTop ? 0 : weights.at(at - width)) + weights.at(at) + (isBottom ? 0 : weights.at(at + width));
            }
            for (int i = 0; i < width; i++) {
                smoothed[line * width + i] = (columns[i] + columns[i + 1] + columns[i + 2]) / 9;
            }
        }
        return FloatTensor.adopt(smoothed, weights.shape());
    }

    /** Multiplies each pixel of masks [B, K, H, W] by a table [K, C], and returns [B, C, H, W]. */
    static FloatTensor mixed(FloatTensor masks, FloatTensor table) {
        int classes = table.dim(0);
        int channels = table.dim(1);
        if (masks.rank() != 4 || masks.dim(1) != classes) {
            throw new IllegalArgumentException("There are values for " + classes + " classes, but masks of " + masks);
        }
        int plane = masks.dim(2) * masks.dim(3);
        float[] images = new float[masks.dim(0) * channels * plane];
        float[] mask = new float[plane];
        for (int map = 0; map < masks.dim(0) * channels; map++) {
            float[] image = new float[plane];
            for (int k = 0; k < classes; k++) {
                masks.copyTo((map / channels * classes + k) * plane, mask, 0, plane);
                float value = table.at(k * channels + map % channels);
                for (int i = 0; i < plane; i++) {
                    image[i] += value * mask[i];
                }
            }
            System.arraycopy(image, 0, images, map * plane, plane);
        }
        return FloatTensor.adopt(images, masks.dim(0), channels, masks.dim(2), masks.dim(3));
    }

    /** Returns a copy of maps in the images' shape; maps [B, 1, H, W] are repeated for each channel. */
    static float[] perChannel(FloatTensor maps, FloatTensor images) {
        if (!Arrays.equals(maps.shape(), new int[] {images.dim(0), 1, images.dim(2), images.dim(3)})) {
            requireShape(images, maps);
            return maps.toArray();
        }
        int plane = images.dim(2) * images.dim(3);
        float[] repeated = new float[images.size()];
        for (int map = 0; map < images.dim(0) * images.dim(1); map++) {
            maps.copyTo(map / images.dim(1) * plane, repeated, map * plane, plane);
        }
        return repeated;
    }

    static void requireShape(FloatTensor images, FloatTensor... others) {
        for (FloatTensor other : others) {
            if (!Arrays.equals(images.shape(), other.shape())) {
                throw new IllegalArgumentException(other + " must have the shape of the images, " + images);
            }
        }
    }
}
