package org.asyndgan.core.painting;

import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.base.Seed;
import org.asyndgan.imaging.image.LabelMap;

/**
 * Paints masks with measured intensities, as SynthSeg (Billot et al. 2023) does with random ones.
 *
 * <p>A pixel is Σ_k w_k (μ_k + L_k z_k), clipped to [-1, 1]. The appearance μ is sampled once per image, w is the mask
 * with soft and slightly displaced borders, z_k is a {@link RandomField#texture}, and L_k L_kᵀ is the covariance within
 * class k. Where the statistics are unknown, the painting is mid-grey with a faint texture. A painting depends only on
 * the statistics, the mask and the seed. Thread-safe.
 */
public record Painter(ClassStatistics statistics) {

    /** The part of a texture's mean over its class that is removed. The rest is the variation between slices. */
    private static final double CENTRING = 0.8;

    /** The standard deviation of a class without statistics. */
    private static final float PRIOR_DEVIATION = 0.1f;

    /** The distance between independent displacements of a border, in pixels. */
    private static final double BORDER_SCALE = 8.0 / 3;

    /** The standard deviation of the logarithm of a class's weight at a border. */
    private static final double BORDER_JITTER = 0.5;

    /** The part of a pixel's weight that is spread over its 3 × 3 neighbourhood. */
    private static final float BORDER_BLUR = 0.7f;

    /** Paints a mask; throws {@link IllegalArgumentException} if its number of classes is not the statistics'. */
    public Painting paint(LabelMap mask, Seed seed) {
        if (mask.classes() != statistics.classes()) {
            throw new IllegalArgumentException(
                    "Statistics of " + statistics.classes() + " classes cannot paint " + mask);
        }
        var field =
                new RandomField(mask.height(), mask.width(), seed.at("noise").random());
        int channels = statistics.channels();
        int plane = mask.size();
        double[] appearance = sampleAppearance(seed.at("appearance"));
        FloatTensor weights = soften(mask, field);
        float[][] textures = new float[channels][];
        Arrays.setAll(textures, c -> field.texture());
        float[] image = new float[channels * plane];
        for (int k = 0; k < mask.classes(); k++) {
            addClass(k, weights.row(k), appearance, textures, field.shift(), image);
        }
        return new Painting(
                FloatTensor.generate(i -> Math.max(-1, Math.min(1, image[i])), channels, mask.height(), mask.width()),
                weights);
    }

    /** Each class reads the textures at its own cyclic shift, so that they do not continue across its border. */
    private void addClass(
            int k,
            FloatTensor weights,
            double[] appearance,
            float[][] textures,
            IntUnaryOperator shift,
            float[] image) {
        int channels = textures.length;
        int plane = weights.size();
        int[] pixels = IntStream.range(0, plane).filter(p -> weights.at(p) > 0).toArray();
        int[] sources = Arrays.stream(pixels).map(shift).toArray();
        double[] centre = new double[channels];
        for (int source : sources) {
            for (int c = 0; c < channels; c++) {
                centre[c] += CENTRING / pixels.length * textures[c][source];
            }
        }
        Covariance covariance = statistics.withinClass(k);
        double[] z = new double[channels];
        for (int i = 0; i < pixels.length; i++) {
            int p = pixels[i];
            int source = sources[i];
            for (int c = 0; c < channels; c++) {
                z[c] = textures[c][source] - centre[c];
            }
            for (int c = 0; c < channels; c++) {
                double value = statistics.isKnown(k, c)
                        ? appearance[k * channels + c] + covariance.correlate(c, z)
                        : PRIOR_DEVIATION * textures[0][source];
                image[c * plane + p] += (float) (weights.at(p) * value);
            }
        }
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
    private static FloatTensor soften(LabelMap mask, RandomField field) {
        float[] weights = blur(mask);
        float[] jitter = field.smooth(BORDER_SCALE);
        List<IntUnaryOperator> shifts =
                Stream.generate(field::shift).limit(mask.classes()).toList();
        int plane = mask.size();
        for (int p = 0; p < plane; p++) {
            boolean isBorder = weights[mask.at(p) * plane + p] < 1 - BORDER_BLUR / 18;
            float sum = 0;
            for (int i = p; i < weights.length; i += plane) {
                if (isBorder && weights[i] > 0) {
                    weights[i] *= (float) StrictMath.exp(
                            BORDER_JITTER * jitter[shifts.get(i / plane).applyAsInt(p)]);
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

    /**
     * A painted mask.
     *
     * @param image [C, H, W] in [-1, 1]
     * @param softMask the weights w, [K, H, W], which sum to 1 at each pixel
     */
    public record Painting(FloatTensor image, FloatTensor softMask) {}
}
