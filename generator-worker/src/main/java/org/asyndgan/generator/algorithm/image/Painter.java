package org.asyndgan.generator.algorithm.image;

import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.function.IntUnaryOperator;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.base.Seed;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.protocol.ClassStatistics;
import org.asyndgan.protocol.ClassStatistics.Entry;

/**
 * Paints masks with measured intensities, as SynthSeg (Billot et al. 2023) does with random ones.
 *
 * <p>Each image is a new patient, sampled from the {@link ClassStatistics}. The classes are blended with soft and
 * slightly displaced borders, and the result is clipped to [-1, 1]. A painting depends only on the statistics, the
 * mask and the seed. Thread-safe.
 *
 * @param own the statistics of the site whose style is painted
 * @param fallback other sites' statistics, for what {@code own} lacks. What both lack is mid-grey with a faint texture
 */
public record Painter(int channels, ClassStatistics own, ClassStatistics fallback) {

    /** Fine detail is painted weaker than measured, or the generator learns to remove all texture. */
    private static final double GRAIN_GAIN = 0.3;

    /** The part of a texture's mean over its class that is removed. The rest is the variation between slices. */
    private static final double CENTRING = 0.8;

    /** The standard deviation of a class without statistics. */
    private static final float PRIOR_DEVIATION = 0.1f;

    /** The distance between independent displacements of a border, in pixels. */
    private static final double BORDER_SCALE = 8.0 / 3;

    /** The standard deviation of the logarithm of a class's weight at a border. */
    private static final double BORDER_JITTER = 0.25;

    /** The part of a pixel's weight that is spread over its 3 × 3 neighbourhood. */
    private static final float BORDER_BLUR = 0.7f;

    /** Returns a painter without any statistics. */
    public static Painter neutral(int channels) {
        return new Painter(channels, ClassStatistics.NONE, ClassStatistics.NONE);
    }

    /** Whether a channel of a class is painted from the site's own statistics. */
    public boolean isMeasured(int classIndex, int channel) {
        return own.find(classIndex, channel).isPresent();
    }

    /** Paints a picture. */
    public Painting paint(LabelMap mask, Seed seed) {
        return paint(mask, seed, Math.max(mask.height(), mask.width()), 0);
    }

    /**
     * Paints one slice of a volume. Slices with the same seed show one patient, with textures that continue between them.
     *
     * @param extent the length in pixels to which the sizes of textures are relative; equal for patches and whole slices
     * @param depth the distance from the volume's first slice, in pixels
     */
    public Painting paint(LabelMap mask, Seed seed, int extent, double depth) {
        var field = new RandomField(
                mask.height(), mask.width(), extent, depth, seed.at("noise").random());
        // Unlike SplittableRandom's, these normal variates are the same in every JDK.
        Random random = new Random(seed.at("appearance").value());
        FloatTensor softMask = soften(mask, field);
        List<float[]> textures = Stream.generate(field::texture).limit(channels).toList();
        List<float[]> grains = Stream.generate(field::grain).limit(channels).toList();
        double[] common = factors(random);
        float[] image = new float[channels * mask.size()];
        for (int k = 0; k < mask.classes(); k++) {
            FloatTensor weights = softMask.row(k);
            int[] pixels = IntStream.range(0, mask.size())
                    .filter(p -> weights.at(p) > 0)
                    .toArray();
            // Each class reads the textures at its own shift, so that they do not continue across its border.
            int[] sources = Arrays.stream(pixels).map(field.shift()).toArray();
            double[] specific = factors(random);
            for (int c = 0; c < channels && pixels.length > 0; c++) {
                Entry entry = entry(k, c);
                double mean = entry.mean() + dot(entry.common(), common) + dot(entry.specific(), specific);
                double[] texture = texture(entry, textures, grains, sources);
                for (int i = 0; i < pixels.length; i++) {
                    image[c * mask.size() + pixels[i]] += (float) (weights.at(pixels[i]) * (mean + texture[i]));
                }
            }
        }
        return new Painting(
                FloatTensor.generate(i -> Math.max(-1, Math.min(1, image[i])), channels, mask.height(), mask.width()),
                field.noiseInputs());
    }

    private double[] factors(Random random) {
        return DoubleStream.generate(random::nextGaussian).limit(channels).toArray();
    }

    private Entry entry(int k, int channel) {
        return own.find(k, channel).or(() -> fallback.find(k, channel)).orElseGet(() -> {
            List<Float> zeros = Collections.nCopies(channels, 0f);
            List<Float> texture = Collections.nCopies(channels, PRIOR_DEVIATION / (float) Math.sqrt(channels));
            return new Entry(k, channel, 0, zeros, zeros, texture, 0.5f);
        });
    }

    private static double dot(List<Float> loadings, double[] factors) {
        return IntStream.range(0, factors.length)
                .mapToDouble(i -> loadings.get(i) * factors[i])
                .sum();
    }

    private static double[] texture(Entry entry, List<float[]> textures, List<float[]> grains, int[] sources) {
        double[] values = new double[sources.length];
        double sum = 0;
        for (int factor = 0; factor < textures.size(); factor++) {
            double coarse = entry.texture().get(factor) * Math.sqrt(entry.coarseness());
            double fine = entry.texture().get(factor) * Math.sqrt(1 - entry.coarseness()) * GRAIN_GAIN;
            float[] texture = textures.get(factor);
            float[] grain = grains.get(factor);
            for (int i = 0; i < values.length; i++) {
                double value = coarse * texture[sources[i]] + fine * grain[sources[i]];
                values[i] += value;
                sum += value;
            }
        }
        double centre = CENTRING * sum / values.length;
        Arrays.setAll(values, i -> values[i] - centre);
        return values;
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
                    int k = mask.at(y * width + x);
                    weights[k * mask.size() + p] += BORDER_BLUR / 9;
                }
            }
        }
        return weights;
    }

    /**
     * A painted mask.
     *
     * @param image [C, H, W] in [-1, 1]
     * @param noise fields that are independent of the image, from which a generator can make more detail, [2, H, W]
     */
    public record Painting(FloatTensor image, FloatTensor noise) {}
}
