package org.asyndgan.imaging.image;

import java.util.Arrays;
import java.util.SplittableRandom;
import org.asyndgan.base.FloatTensor;

/**
 * An affine and elastic warp, applied identically to an image and its labels.
 *
 * <p>Output pixel p samples c + R(p − c − t) / s + d(p), with centre c, rotation R, scale s and shift t. The
 * displacement d is Gaussian on a coarse grid, interpolated cubically (Ronneberger et al. 2015). Images and labels are
 * reflected at the border. {@code of} samples them bilinearly and by nearest neighbour; {@link #bicubic} and
 * {@link #majority} are slower, but keep fine texture and smooth outlines.
 */
public final class Warp {

    /** The parameter of Keys' cubic convolution kernel, as in PyTorch's {@code grid_sample}. */
    private static final float CUBIC = -0.75f;

    private final int height;
    private final int width;
    private final double[] rows;
    private final double[] columns;

    /** Adopts the source coordinates of each pixel, in row-major order. */
    public Warp(int height, int width, double[] rows, double[] columns) {
        this.height = height;
        this.width = width;
        this.rows = rows;
        this.columns = columns;
    }

    /** Creates an affine warp: a counter-clockwise rotation, a scaling (above 1 enlarges) and a shift in pixels. */
    public Warp(int height, int width, double radians, double scale, double down, double right) {
        this(height, width, new double[height * width], new double[height * width]);
        double cosine = StrictMath.cos(radians) / scale;
        double sine = StrictMath.sin(radians) / scale;
        double middleRow = (height - 1) / 2.0;
        double middleColumn = (width - 1) / 2.0;
        for (int p = 0; p < rows.length; p++) {
            int row = p / width;
            double y = row - middleRow - down;
            double x = p % width - middleColumn - right;
            rows[p] = middleRow + cosine * y + sine * x;
            columns[p] = middleColumn + cosine * x - sine * y;
        }
    }

    /** The source row of each pixel. */
    public double[] rows() {
        return rows.clone();
    }

    /** The source column of each pixel. */
    public double[] columns() {
        return columns.clone();
    }

    /**
     * Adds an elastic displacement.
     *
     * @param knots number of grid points per side, at least 2
     * @param deviation standard deviation of each grid coordinate, in pixels
     */
    public void displace(int knots, double deviation, SplittableRandom random) {
        displace(rows, knots, deviation, random);
        displace(columns, knots, deviation, random);
    }

    /** A spline is linear in its values, so each row of the grid is interpolated once and then added with a weight. */
    private void displace(double[] coordinates, int knots, double deviation, SplittableRandom random) {
        double[] gridRow = new double[knots];
        double[] line = new double[width];
        for (int k = 0; k < knots; k++) {
            Arrays.setAll(gridRow, i -> deviation * random.nextGaussian());
            Arrays.setAll(line, x -> spline(gridRow, x, width));
            double[] unit = new double[knots];
            unit[k] = 1;
            for (int y = 0; y < height; y++) {
                double weight = spline(unit, y, height);
                for (int x = 0; x < width; x++) {
                    coordinates[y * width + x] += weight * line[x];
                }
            }
        }
    }

    /** Evaluates a Catmull-Rom spline through values that span {@code length} pixels, with the end values repeated. */
    private static double spline(double[] values, int pixel, int length) {
        int last = values.length - 1;
        double at = length == 1 ? 0 : (double) pixel * last / (length - 1);
        int cell = Math.min(last - 1, (int) at);
        double t = at - cell;
        double before = values[Math.max(0, cell - 1)];
        double left = values[cell];
        double right = values[cell + 1];
        double after = values[Math.min(last, cell + 2)];
        double linear = (right - before) / 2;
        double quadratic = before - 2.5 * left + 2 * right - after / 2;
        double cubic = 1.5 * (left - right) + (after - before) / 2;
        return left + t * (linear + t * (quadratic + t * cubic));
    }

    /**
     * Warps an image.
     *
     * @param image [C, H, W]
     */
    public FloatTensor of(FloatTensor image) {
        int plane = height * width;
        float[] warped = new float[image.size()];
        for (int p = 0; p < plane; p++) {
            int top = (int) Math.floor(rows[p]);
            int left = (int) Math.floor(columns[p]);
            float down = (float) (rows[p] - top);
            float right = (float) (columns[p] - left);
            int upper = mirrored(top, height) * width;
            int lower = mirrored(top + 1, height) * width;
            int nearer = mirrored(left, width);
            int farther = mirrored(left + 1, width);
            for (int channel = 0; channel < warped.length; channel += plane) {
                float above =
                        image.at(channel + upper + nearer) * (1 - right) + image.at(channel + upper + farther) * right;
                float below =
                        image.at(channel + lower + nearer) * (1 - right) + image.at(channel + lower + farther) * right;
                warped[channel + p] = above * (1 - down) + below * down;
            }
        }
        return FloatTensor.adopt(warped, image.shape());
    }

    public LabelMap of(LabelMap labels) {
        byte[] warped = new byte[labels.size()];
        for (int p = 0; p < warped.length; p++) {
            int row = mirrored((int) Math.round(rows[p]), height);
            int column = mirrored((int) Math.round(columns[p]), width);
            warped[p] = (byte) labels.at(row * width + column);
        }
        return LabelMap.adopt(height, width, labels.classes(), warped);
    }

    /** Warps [C, H, W] with bicubic interpolation, and clips the result to [−1, 1]. */
    public FloatTensor bicubic(FloatTensor image) {
        int plane = height * width;
        float[] source = image.toArray();
        float[] warped = new float[source.length];
        float[] across = new float[4];
        float[] down = new float[4];
        for (int p = 0; p < plane; p++) {
            int left = cubicWeights((float) columns[p], across);
            int top = cubicWeights((float) rows[p], down);
            int x0 = mirrored(left, width);
            int x1 = mirrored(left + 1, width);
            int x2 = mirrored(left + 2, width);
            int x3 = mirrored(left + 3, width);
            for (int first = 0; first < source.length; first += plane) {
                float sum = 0;
                for (int i = 0; i < 4; i++) {
                    int row = first + mirrored(top + i, height) * width;
                    sum += down[i]
                            * (across[0] * source[row + x0]
                                    + across[1] * source[row + x1]
                                    + across[2] * source[row + x2]
                                    + across[3] * source[row + x3]);
                }
                warped[first + p] = Math.clamp(sum, -1, 1);
            }
        }
        return FloatTensor.adopt(warped, image.shape());
    }

    /** Writes the cubic weights (Keys 1981) of the four pixels around a coordinate, and returns the index of the first. */
    public static int cubicWeights(float coordinate, float[] weights) {
        int before = (int) Math.floor(coordinate);
        float t = coordinate - before;
        float u = 1 - t;
        weights[0] = CUBIC * t * u * u;
        weights[1] = ((CUBIC + 2) * t - (CUBIC + 3)) * t * t + 1;
        weights[2] = ((CUBIC + 2) * u - (CUBIC + 3)) * u * u + 1;
        weights[3] = CUBIC * u * t * t;
        return before - 1;
    }

    /** Warps labels; each pixel takes the class with the largest bilinear weight. */
    public LabelMap majority(LabelMap labels) {
        return LabelMap.generate(
                height, width, labels.classes(), p -> classAt(labels, (float) columns[p], (float) rows[p]));
    }

    private int classAt(LabelMap labels, float column, float row) {
        int left = (int) Math.floor(column);
        int top = (int) Math.floor(row);
        int upper = mirrored(top, height) * width;
        int lower = mirrored(top + 1, height) * width;
        int a = labels.at(upper + mirrored(left, width));
        int b = labels.at(upper + mirrored(left + 1, width));
        int c = labels.at(lower + mirrored(left, width));
        int d = labels.at(lower + mirrored(left + 1, width));
        if (a == b && a == c && a == d) {
            return a;
        }
        float x = column - left;
        float y = row - top;
        float[] weights = new float[labels.classes()];
        weights[a] += (1 - x) * (1 - y);
        weights[b] += x * (1 - y);
        weights[c] += (1 - x) * y;
        weights[d] += x * y;
        int winner = 0;
        for (int k = 1; k < weights.length; k++) {
            winner = weights[k] > weights[winner] ? k : winner;
        }
        return winner;
    }

    /** Reflects a position into 0 … length − 1 without repeating the border pixel. */
    private static int mirrored(int position, int length) {
        if (position >= 0 && position < length) {
            return position;
        }
        if (length == 1) {
            return 0;
        }
        int period = 2 * (length - 1);
        int within = Math.floorMod(position, period);
        return within < length ? within : period - within;
    }
}
