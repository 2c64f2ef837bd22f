package org.asyndgan.lab.pretrain;

import java.util.Arrays;
import java.util.SplittableRandom;

/**
 * Samples the numbers, textures and shapes of one {@link DrawnImage}. All maps have {@value #SIDE} × {@value #SIDE} pixels,
 * row-major, and all lengths are in pixels. A shape is a map of approximate signed distances, negative inside.
 */
final class Shapes {

    static final int SIDE = 64;
    static final int PIXELS = SIDE * SIDE;

    /** The side of the periodic grid of random values that all fields interpolate; a power of two. */
    private static final int GRID = 64;

    private static final float FAR = 2 * SIDE;

    private final SplittableRandom random;
    private final float[] grid = new float[GRID * GRID];

    Shapes(SplittableRandom random) {
        this.random = random;
        for (int i = 0; i < grid.length; i++) {
            grid[i] = gaussian();
        }
    }

    boolean chance(double probability) {
        return random.nextDouble() < probability;
    }

    int oneOf(int... choices) {
        return choices[random.nextInt(choices.length)];
    }

    float uniform(double min, double max) {
        return (float) random.nextDouble(min, max);
    }

    float logUniform(double min, double max) {
        return (float) StrictMath.exp(random.nextDouble(StrictMath.log(min), StrictMath.log(max)));
    }

    float gaussian() {
        return (float) random.nextGaussian();
    }

    /** Returns smooth noise with mean 0 and variance 1, whose features have about this size. */
    float[] field(double size) {
        float step = (float) (1 / size);
        float top = origin();
        float left = origin();
        float[][] lines = new float[(int) (SIDE * step) + 4][SIDE];
        for (int row = 0; row < lines.length; row++) {
            for (int x = 0; x < SIDE; x++) {
                lines[row][x] = line((int) top + row, left + x * step);
            }
        }
        float[] field = new float[PIXELS];
        for (int y = 0; y < SIDE; y++) {
            float u = top % 1 + y * step;
            int row = (int) u;
            for (int x = 0; x < SIDE; x++) {
                field[y * SIDE + x] = spline(lines[row][x], lines[row + 1][x], lines[row + 2][x], u - row);
            }
        }
        return standardised(field);
    }

    /** Returns a {@link #field} that is sometimes stretched in a random direction, like fibres. */
    float[] texture(double size) {
        if (chance(0.75)) {
            return field(size);
        }
        double angle = uniform(0, Math.PI);
        float cos = (float) (StrictMath.cos(angle) / size);
        float sin = (float) (StrictMath.sin(angle) / size);
        float along = 1 / logUniform(1.3, 4);
        float top = origin();
        float left = origin();
        float[] field = new float[PIXELS];
        for (int y = 0; y < SIDE; y++) {
            for (int x = 0; x < SIDE; x++) {
                float u = top + along * (y * cos + x * sin);
                float v = left + x * cos - y * sin;
                int row = (int) u;
                field[y * SIDE + x] = spline(line(row, v), line(row + 1, v), line(row + 2, v), u - row);
            }
        }
        return standardised(field);
    }

    /** Returns a random place in the grid, so far out that no coordinate of a field is negative. */
    private float origin() {
        return uniform(4 * GRID, 5 * GRID);
    }

    /** Interpolates one row of the grid. */
    private float line(int row, float position) {
        int start = (row & (GRID - 1)) * GRID;
        int column = (int) position;
        return spline(
                grid[start + (column & (GRID - 1))],
                grid[start + ((column + 1) & (GRID - 1))],
                grid[start + ((column + 2) & (GRID - 1))],
                position - column);
    }

    /** Evaluates a quadratic B-spline at t in [0, 1). */
    private static float spline(float before, float middle, float after, float t) {
        return middle + 0.5f * ((1 - t) * (1 - t) * (before - middle) + t * t * (after - middle));
    }

    private static float[] standardised(float[] field) {
        double sum = 0;
        double squares = 0;
        for (float value : field) {
            sum += value;
            squares += value * value;
        }
        float mean = (float) (sum / PIXELS);
        float scale = (float) (1 / Math.sqrt(Math.max(1e-8, squares / PIXELS - mean * mean)));
        for (int p = 0; p < PIXELS; p++) {
            field[p] = (field[p] - mean) * scale;
        }
        return field;
    }

    /** Returns map + factor · other. */
    static float[] plus(float[] map, float factor, float[] other) {
        float[] sum = new float[PIXELS];
        for (int p = 0; p < PIXELS; p++) {
            sum[p] = map[p] + factor * other[p];
        }
        return sum;
    }

    /** Returns a shape that is larger by a margin, which varies along the outline by up to a third. */
    float[] grown(float[] shape, float margin) {
        float[] grown = plus(shape, margin * uniform(0, 0.35), field(11));
        for (int p = 0; p < PIXELS; p++) {
            grown[p] -= margin;
        }
        return grown;
    }

    /** Returns irregular patches, like lobes of fat or folds of tissue. */
    float[] patches() {
        float[] field = texture(logUniform(3, 28));
        float threshold = uniform(0, 1.5);
        float slope = slope(field);
        for (int p = 0; p < PIXELS; p++) {
            field[p] = (threshold - field[p]) / slope;
        }
        return field;
    }

    /** Returns thin, winding lines that fade out in places, like vessels, membranes or sulci. */
    float[] ridges() {
        float[] field = texture(logUniform(3, 28));
        float[] gaps = field(logUniform(6, 24));
        float halfWidth = logUniform(0.25, 1.75);
        float slope = slope(field);
        for (int p = 0; p < PIXELS; p++) {
            field[p] = Math.abs(field[p]) / slope - halfWidth + Math.max(0, gaps[p]);
        }
        return field;
    }

    /** The root mean square of the difference between neighbouring pixels. */
    private static float slope(float[] field) {
        double squares = 0;
        for (int p = 0; p < PIXELS - SIDE; p++) {
            float right = p % SIDE == SIDE - 1 ? 0 : field[p + 1] - field[p];
            float down = field[p + SIDE] - field[p];
            squares += right * right + down * down;
        }
        return (float) Math.sqrt(squares / (2 * PIXELS));
    }

    /**
     * Returns bent ellipses of about one radius.
     *
     * @param spread the largest distance of a centre from the middle of the image, along each axis
     */
    Ellipses ellipses(int count, float radius, float spread) {
        float bendSize = Math.min(1.5f * radius, 20);
        float bend = bendSize * uniform(0.02, 0.22);
        float[] bendY = field(2.2 * bendSize);
        float[] bendX = field(2.2 * bendSize);
        var ellipses = new Ellipses(new float[PIXELS], new float[PIXELS]);
        Arrays.fill(ellipses.shape(), FAR);
        for (int i = 0; i < count; i++) {
            float centreY = SIDE / 2f + uniform(-spread, spread);
            float centreX = SIDE / 2f + uniform(-spread, spread);
            float ownRadius = count == 1 ? radius : radius * logUniform(0.7, 1.3);
            float ratio = logUniform(1, radius < SIDE / 4f ? 1.6 : 1.25);
            double angle = uniform(0, Math.PI);
            float cos = (float) StrictMath.cos(angle);
            float sin = (float) StrictMath.sin(angle);
            float shade = gaussian();
            int reach = (int) (2 * ownRadius + SIDE / 4f);
            for (int y = Math.max(0, (int) centreY - reach); y < Math.min(SIDE, centreY + reach); y++) {
                for (int x = Math.max(0, (int) centreX - reach); x < Math.min(SIDE, centreX + reach); x++) {
                    int p = y * SIDE + x;
                    float down = y + bend * bendY[p] - centreY;
                    float right = x + bend * bendX[p] - centreX;
                    float u = (down * cos + right * sin) * ratio;
                    float v = (right * cos - down * sin) / ratio;
                    float distance = (float) Math.sqrt(u * u + v * v) - ownRadius;
                    if (distance < ellipses.shape()[p]) {
                        ellipses.shape()[p] = distance;
                        ellipses.shade()[p] = shade;
                    }
                }
            }
        }
        return ellipses;
    }

    /** Returns the weight of a shape at a signed distance, which falls from 1 to 0 over the width of its edge. */
    static float coverage(float distance, float edgeWidth) {
        float t = 0.5f - distance / edgeWidth;
        if (t <= 0 || t >= 1) {
            return t <= 0 ? 0 : 1;
        }
        return t * t * (3 - 2 * t);
    }

    /**
     * The union of some ellipses.
     *
     * @param shade a standard normal value for each ellipse, at the pixels that are nearest to it
     */
    @SuppressWarnings("ArrayRecordComponent") // a pair of results, never compared
    record Ellipses(float[] shape, float[] shade) {}
}
