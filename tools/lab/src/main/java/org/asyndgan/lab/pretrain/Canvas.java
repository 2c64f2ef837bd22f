package org.asyndgan.lab.pretrain;

import static org.asyndgan.lab.pretrain.Shapes.PIXELS;
import static org.asyndgan.lab.pretrain.Shapes.SIDE;

import java.util.Arrays;
import org.asyndgan.base.FloatTensor;

/**
 * The channels of a {@link DrawnImage}, on which tissues are painted.
 *
 * <p>All channels show the same shapes. Their intensities are equal as in a grey picture, differ a little as in a stained
 * one, or are nearly unrelated as in the sequences of an MR scan.
 */
final class Canvas {

    private static final int RGB = 3;

    /** The window clips the two most extreme of this many pixels at each end. */
    private static final int WINDOW_SAMPLE = 300;

    private final Shapes random;
    private final float[][] channels;

    /** How much each channel has intensities of its own, from 0 to 1. */
    private final float independence;

    private final float[] background;
    private final float contrast;

    /** Starts with one tissue everywhere. */
    Canvas(Shapes random, int channelCount) {
        this.random = random;
        this.channels = new float[channelCount][PIXELS];
        this.independence = independence(random, channelCount);
        this.background = random.chance(0.85)
                ? levels(random.uniform(-0.8, 0.8), independence)
                : levels(random.uniform(-1, -0.85), independence / 10);
        this.contrast = random.uniform(0.25, 1);
        float[] everywhere = new float[PIXELS];
        Arrays.fill(everywhere, -SIDE);
        paint(everywhere, background, tissue(), 1);
    }

    private static float independence(Shapes random, int channelCount) {
        if (channelCount == 1 || (channelCount == RGB && random.chance(0.2))) {
            return 0;
        }
        return random.chance(channelCount == RGB ? 0.7 : 0.2) ? random.logUniform(0.05, 0.4) : random.uniform(0.4, 1);
    }

    private float[] levels(float common, float ownShare) {
        float[] levels = new float[channels.length];
        for (int c = 0; c < levels.length; c++) {
            levels[c] = common + ownShare * (random.uniform(-1, 1) - common);
        }
        return levels;
    }

    /** Whether all channels are equal. */
    boolean isGrey() {
        return independence == 0;
    }

    /** Returns the variation within a tissue: a fine texture on a slow drift. */
    float[] tissue() {
        float[] fine = Shapes.plus(
                new float[PIXELS], random.logUniform(0.005, 0.12), random.texture(random.logUniform(0.8, 6.5)));
        return Shapes.plus(fine, random.logUniform(0.01, 0.12), random.field(random.logUniform(10, 40)));
    }

    /** Paints a shape with a new intensity and a variation around it, such as {@link #tissue}. */
    void paint(float[] shape, float[] variation, float opacity) {
        float[] levels = levels(random.uniform(-1, 1), independence);
        for (int c = 0; c < levels.length; c++) {
            levels[c] = background[c] + contrast * (levels[c] - background[c]);
        }
        paint(shape, levels, variation, opacity);
    }

    private void paint(float[] shape, float[] levels, float[] variation, float opacity) {
        float edgeWidth = random.logUniform(1.2, 5);
        float[] weights = new float[PIXELS];
        for (int p = 0; p < PIXELS; p++) {
            weights[p] = opacity * Shapes.coverage(shape[p], edgeWidth);
        }
        for (int c = 0; c < channels.length; c++) {
            float[] channel = channels[c];
            float level = levels[c];
            float gain = 1 + independence * (random.gaussian() - 0.5f);
            for (int p = 0; p < PIXELS; p++) {
                channel[p] += weights[p] * (level + gain * variation[p] - channel[p]);
            }
        }
    }

    /** Makes everything outside a body black. */
    void cutOut(float[] body) {
        float edgeWidth = random.uniform(1, 2.5);
        for (float[] channel : channels) {
            for (int p = 0; p < PIXELS; p++) {
                channel[p] = -1 + Shapes.coverage(body[p], edgeWidth) * (channel[p] + 1);
            }
        }
    }

    /** Stretches each channel to the range [−1, 1], as the intensity window of a scan does. */
    void window() {
        for (float[] channel : channels) {
            float[] sample = new float[WINDOW_SAMPLE];
            for (int i = 0; i < sample.length; i++) {
                sample[i] = channel[i * (PIXELS / WINDOW_SAMPLE)];
            }
            Arrays.sort(sample);
            float low = Math.max(-1, sample[1]);
            float range = Math.max(0.5f, Math.min(1, sample[sample.length - 2]) - low);
            for (int p = 0; p < PIXELS; p++) {
                channel[p] = 2 * (channel[p] - low) / range - 1;
            }
        }
    }

    /** Returns the image with a sensor's noise, [C, N, N] in [−1, 1]. */
    FloatTensor image() {
        float deviation = random.logUniform(0.002, 0.04);
        float[] values = new float[channels.length * PIXELS];
        for (int p = 0; p < PIXELS; p++) {
            float common = random.gaussian();
            for (int c = 0; c < channels.length; c++) {
                float noise = independence == 0 ? common : common + independence * (random.gaussian() - common);
                values[c * PIXELS + p] = channels[c][p] + deviation * noise;
            }
        }
        return FloatTensor.adopt(values, channels.length, SIDE, SIDE).clipped();
    }
}
