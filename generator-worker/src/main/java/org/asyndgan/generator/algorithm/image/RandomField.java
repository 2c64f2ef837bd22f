package org.asyndgan.generator.algorithm.image;

import java.util.List;
import java.util.SplittableRandom;
import java.util.function.IntUnaryOperator;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.base.Seed;

/**
 * Samples spatially correlated noise [H, W] with mean 0 and about unit variance. A field is periodic, so a cyclic shift
 * of it has no seam.
 *
 * <p>It is one slice of a 3-D field: with equal random numbers, it changes smoothly with the depth.
 *
 * @param side the length in pixels to which the sizes of textures are relative
 * @param depth the slice's distance from the first one, in pixels
 */
record RandomField(int height, int width, int side, double depth, SplittableRandom random) {

    /** Bilinear interpolation reduces the standard deviation of white noise to about 2/3. */
    private static final double INTERPOLATION_GAIN = 1.5;

    /** The sizes of the regions, as fractions of the side. */
    private static final double[] REGION_SCALES = {0.25, 0.15};

    private static final float EDGE_STEEPNESS = 6;
    private static final double EDGE_ROUGHNESS = 0.3;

    /** Nominal variance of the regions and of the smooth noise. Soft edges and the image's mean take about a sixth. */
    private static final double PART_VARIANCE = 0.6;

    private static final double SCALE_RATIO = 1.8;

    /**
     * Samples a texture: overlapping regions with sharp edges, which stand in for unlabelled structures, plus smooth
     * noise from a third of the side down to two pixels, whose variance is proportional to its scale.
     */
    float[] texture() {
        float[] texture = new float[height * width];
        double variance = PART_VARIANCE * (1 - 1 / SCALE_RATIO);
        for (double scale = side / 3.0; scale >= SCALE_RATIO; scale /= SCALE_RATIO) {
            addSmooth(texture, scale, Math.sqrt(variance));
            variance /= SCALE_RATIO;
        }
        float contrast = (float) Math.sqrt(PART_VARIANCE / REGION_SCALES.length);
        for (double scale : REGION_SCALES) {
            float[] level = smooth(scale * side);
            addSmooth(level, scale * side / 2, EDGE_ROUGHNESS);
            for (int p = 0; p < texture.length; p++) {
                texture[p] += contrast * Math.max(-1, Math.min(1, EDGE_STEEPNESS * level[p]));
            }
        }
        return texture;
    }

    /** Samples noise that is uncorrelated beyond a few pixels. */
    float[] grain() {
        float[] grain = new float[height * width];
        addSmooth(grain, 8.0 / 3, Math.sqrt(0.5));
        addSmooth(grain, 1.6, Math.sqrt(0.5));
        return grain;
    }

    /** Samples a texture and a field with a scale of four pixels, [2, H, W]. */
    FloatTensor noiseInputs() {
        return FloatTensor.concatRows(List.of(
                FloatTensor.adopt(texture(), 1, height, width), FloatTensor.adopt(smooth(4), 1, height, width)));
    }

    /** Samples a cyclic shift, as a function from each pixel to its source. */
    IntUnaryOperator shift() {
        int down = random.nextInt(height);
        int right = random.nextInt(width);
        return p -> (p / width + down) % height * width + (p + right) % width;
    }

    /** Interpolates independent values that lie about {@code scale} pixels apart. */
    float[] smooth(double scale) {
        float[] field = new float[height * width];
        addSmooth(field, scale, 1);
        return field;
    }

    private void addSmooth(float[] field, double scale, double deviation) {
        float[][] lines = new float[(int) Math.ceil(height / scale)][];
        double right = random.nextDouble();
        double down = random.nextDouble();
        for (int i = 0; i < lines.length; i++) {
            lines[i] = line((int) Math.ceil(width / scale), right, depth / scale, INTERPOLATION_GAIN * deviation);
        }
        for (int y = 0; y < height; y++) {
            double position = down + (double) y * lines.length / height;
            int index = (int) position;
            float fraction = (float) (position - index);
            float[] above = lines[index % lines.length];
            float[] below = lines[(index + 1) % lines.length];
            for (int x = 0; x < width; x++) {
                field[y * width + x] += above[x] + fraction * (below[x] - above[x]);
            }
        }
    }

    private float[] line(int count, double offset, double layer, double deviation) {
        int below = (int) layer;
        double fraction = layer - below;
        // Without this, slices between two layers of knots would have less contrast.
        double gain = Math.sqrt(12) * deviation / Math.sqrt(1 - 2 * fraction * (1 - fraction));
        double[] knots = new double[count + 2];
        for (int i = 0; i < knots.length; i++) {
            if (i < count) {
                long bits = random.nextLong();
                knots[i] = gain * ((1 - fraction) * uniform(bits, below) + fraction * uniform(bits, below + 1));
            } else {
                knots[i] = knots[i - count];
            }
        }
        float[] line = new float[width];
        double step = (double) count / width;
        for (int x = 0; x < width; x++) {
            double position = offset + x * step;
            int index = (int) position;
            line[x] = (float) (knots[index] + (position - index) * (knots[index + 1] - knots[index]));
        }
        return line;
    }

    /** In [-0.5, 0.5). Uniform variates are cheap, and nearly normal once they are interpolated and summed. */
    private static double uniform(long bits, int layer) {
        return ((layer == 0 ? bits : Seed.mix(bits + layer)) >>> 11) * 0x1p-53 - 0.5;
    }
}
