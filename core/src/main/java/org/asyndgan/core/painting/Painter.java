package org.asyndgan.core.painting;

import java.util.Arrays;
import java.util.Random;
import java.util.SplittableRandom;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.base.Seed;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.imaging.image.Resize;

/**
 * Paints masks with measured intensities, as SynthSeg (Billot et al. 2023) does with random ones.
 *
 * <p>A pixel is Σ_k w_k (μ_k + L_k z), clipped to [-1, 1]. The appearance μ is sampled once per image, w is the mask
 * with soft and slightly displaced borders, z is smooth noise of about unit variance, and L_k L_kᵀ is the covariance
 * within class k. A painting depends only on the statistics, the mask and the seed. Thread-safe.
 */
public record Painter(ClassStatistics statistics) {

    /** The distances between independent values in each layer of noise, in pixels. */
    private static final double[] TEXTURE_SCALES = {16, 8, 4, 2, 4.0 / 3};

    private static final double BORDER_SCALE = 8.0 / 3;

    /** The standard deviation of the logarithm of a class's weight at a border. */
    private static final double BORDER_JITTER = 0.5;

    /** The part of a pixel's weight that is spread over its 3 × 3 neighbourhood. */
    private static final float BORDER_BLUR = 0.7f;

    /** Bilinear interpolation reduces the standard deviation of white noise to about 2/3. */
    private static final double INTERPOLATION_GAIN = 1.5;

    /** Paints a mask; throws {@link IllegalArgumentException} if its number of classes is not the statistics'. */
    public Painting paint(LabelMap mask, Seed seed) {
        if (mask.classes() != statistics.classes()) {
            throw new IllegalArgumentException(
                    "Statistics of " + statistics.classes() + " classes cannot paint " + mask);
        }
        SplittableRandom random = seed.at("noise").random();
        int channels = statistics.channels();
        int plane = mask.size();
        double[] appearance = sampleAppearance(seed.at("appearance"));
        FloatTensor weights = soften(mask, random);
        FloatTensor texture = noise(channels, mask, random, TEXTURE_SCALES);
        float[] image = new float[channels * plane];
        double[] z = new double[channels];
        for (int p = 0; p < plane; p++) {
            for (int c = 0; c < channels; c++) {
                z[c] = texture.at(c * plane + p);
            }
            for (int c = 0; c < channels; c++) {
                double value = 0;
                for (int k = 0; k < mask.classes(); k++) {
                    float weight = weights.at(k * plane + p);
                    if (weight > 0) {
                        value += weight
                                * (appearance[k * channels + c]
                                        + statistics.withinClass(k).correlate(c, z));
                    }
                }
                image[c * plane + p] = (float) Math.max(-1, Math.min(1, value));
            }
        }
        return new Painting(FloatTensor.adopt(image, channels, mask.height(), mask.width()), weights);
    }

    private double[] sampleAppearance(Seed seed) {
        // Unlike SplittableRandom's, these normal variates are the same in every JDK.
        Random random = new Random(seed.value());
        int channels = statistics.channels();
        double[] z = new double[statistics.classes() * channels];
        Arrays.setAll(z, i -> random.nextGaussian());
        double[] appearance = new double[z.length];
        Arrays.setAll(
                appearance,
                i -> statistics.mean(i / channels, i % channels)
                        + statistics.betweenPatients().correlate(i, z));
        return appearance;
    }

    /** Blurs and displaces the borders, because a real annotation never follows an edge exactly. */
    private static FloatTensor soften(LabelMap mask, SplittableRandom random) {
        float[] weights = blur(mask);
        FloatTensor jitter = noise(mask.classes(), mask, random, BORDER_SCALE);
        int plane = mask.size();
        for (int p = 0; p < plane; p++) {
            boolean isBorder = weights[mask.at(p) * plane + p] < 1 - BORDER_BLUR / 18;
            float sum = 0;
            for (int i = p; i < weights.length; i += plane) {
                if (isBorder && weights[i] > 0) {
                    weights[i] *= (float) StrictMath.exp(BORDER_JITTER * jitter.at(i));
                }
                sum += weights[i];
            }
            for (int i = p; i < weights.length; i += plane) {
                weights[i] /= sum;
            }
        }
        return FloatTensor.adopt(weights, mask.classes(), mask.height(), mask.width());
    }

    private static float[] blur(LabelMap mask) {
        int width = mask.width();
        float[] weights = new float[mask.classes() * mask.size()];
        for (int p = 0; p < mask.size(); p++) {
            weights[mask.at(p) * mask.size() + p] = 1 - BORDER_BLUR;
            int row = p / width;
            int column = p % width;
            for (int y = Math.max(0, row - 1); y < Math.min(mask.height(), row + 2); y++) {
                for (int x = Math.max(0, column - 1); x < Math.min(width, column + 2); x++) {
                    weights[mask.at(y * width + x) * mask.size() + p] += BORDER_BLUR / 9;
                }
            }
        }
        return weights;
    }

    /** Returns [maps, H, W] with about unit variance: the sum of one layer of interpolated white noise per scale. */
    private static FloatTensor noise(int maps, LabelMap mask, SplittableRandom random, double... scales) {
        Resize size = new Resize(mask.height(), mask.width());
        FloatTensor sum = FloatTensor.zeros(maps, mask.height(), mask.width());
        for (double scale : scales) {
            int rows = (int) Math.ceil(mask.height() / scale);
            int columns = (int) Math.ceil(mask.width() / scale);
            // Uniform variates are cheap, and nearly normal once they are interpolated and summed.
            FloatTensor white =
                    FloatTensor.generate(i -> (random.nextDouble() - 0.5) * Math.sqrt(12), maps, rows, columns);
            sum = sum.plus(INTERPOLATION_GAIN / Math.sqrt(scales.length), size.of(white));
        }
        return sum;
    }

    /**
     * A painted mask.
     *
     * @param image [C, H, W] in [-1, 1]
     * @param softMask the weights w, [K, H, W], which sum to 1 at each pixel
     */
    public record Painting(FloatTensor image, FloatTensor softMask) {}
}
