package org.asyndgan.discriminator.algorithm.copycheck;

import java.util.Arrays;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.imaging.image.Warp;

/** A 64 × 64 greyscale image, the form in which {@link CopyCheck} compares images of any size. Immutable. */
final class GreyGrid {

    static final int SIDE = 64;

    /** The largest shift that {@link #shifted} accepts, in pixels. */
    static final int MAX_SHIFT = 2;

    /** Width of the margin that comparisons ignore, because a shifted copy does not contain those pixels. */
    static final int BORDER = 3;

    private static final int PADDED = SIDE + 2 * MAX_SHIFT;

    /** The pixels, padded on each side with {@link #MAX_SHIFT} copies of the edge pixel. */
    private final float[] padded = new float[PADDED * PADDED];

    /** Copies the row-major pixels. */
    GreyGrid(float[] pixels) {
        for (int y = 0; y < PADDED; y++) {
            int source = inside(y - MAX_SHIFT) * SIDE;
            System.arraycopy(pixels, source, padded, y * PADDED + MAX_SHIFT, SIDE);
            for (int x = 0; x < MAX_SHIFT; x++) {
                padded[y * PADDED + x] = pixels[source];
                padded[(y + 1) * PADDED - 1 - x] = pixels[source + SIDE - 1];
            }
        }
    }

    /** Converts a square image [C, N, N] by averaging a range of its channels and resampling it by area. */
    static GreyGrid of(FloatTensor image, int firstChannel, int channels) {
        return new GreyGrid(resampled(image, firstChannel, channels, SIDE));
    }

    /** Converts an image as {@link #of} does, but to the row-major pixels of a square of any side. */
    static float[] resampled(FloatTensor image, int firstChannel, int channels, int side) {
        int size = image.dim(1);
        float[] pixels = new float[side * side];
        if (size == side && channels == 1) {
            image.copyTo(firstChannel * pixels.length, pixels, 0, pixels.length);
            return pixels;
        }
        float[] row = new float[size];
        float[] sums = new float[size];
        for (int y = 0; y < side; y++) {
            int top = y * size / side;
            int bottom = Math.max(top + 1, (y + 1) * size / side);
            Arrays.fill(sums, 0);
            for (int c = firstChannel; c < firstChannel + channels; c++) {
                for (int source = top; source < bottom; source++) {
                    image.copyTo((c * size + source) * size, row, 0, size);
                    add(row, sums);
                }
            }
            resampleRow(sums, channels * (bottom - top), pixels, y, side);
        }
        return pixels;
    }

    private static void add(float[] row, float[] sums) {
        for (int x = 0; x < sums.length; x++) {
            sums[x] += row[x];
        }
    }

    private static void resampleRow(float[] sums, int summedRows, float[] pixels, int y, int side) {
        for (int x = 0; x < side; x++) {
            int left = x * sums.length / side;
            int right = Math.max(left + 1, (x + 1) * sums.length / side);
            float sum = 0;
            for (int source = left; source < right; source++) {
                sum += sums[source];
            }
            pixels[y * side + x] = sum / (summedRows * (right - left));
        }
    }

    /** The number of pixels, with the padding, that differ from the top left one, which is taken as the background. */
    int content() {
        int different = 0;
        for (float pixel : padded) {
            different += Math.abs(pixel - padded[0]) > 1e-4 ? 1 : 0;
        }
        return different;
    }

    /** Clamps a row or column index to the grid. */
    private static int inside(int index) {
        return Math.clamp(index, 0, SIDE - 1);
    }

    /** Returns the {@link #shifted} image as a grid, which can be shifted again. */
    GreyGrid moved(int top, int left) {
        return new GreyGrid(shifted(top, left));
    }

    /** A copy of the pixels, row-major, that begins at the given row and column instead of (0, 0). */
    float[] shifted(int top, int left) {
        float[] pixels = new float[SIDE * SIDE];
        for (int y = 0; y < SIDE; y++) {
            System.arraycopy(padded, (y + top + MAX_SHIFT) * PADDED + left + MAX_SHIFT, pixels, y * SIDE, SIDE);
        }
        return pixels;
    }

    /** Like {@link #shifted}, but by less than one pixel, with cubic convolution (Keys 1981). */
    float[] interpolated(float top, float left) {
        float[] down = new float[4];
        float[] across = new float[4];
        return filtered(Warp.cubicWeights(top, down), down, Warp.cubicWeights(left, across), across);
    }

    /** Applies a separable filter, whose first taps lie at this offset from each pixel. All must lie within the padding. */
    float[] filtered(int top, float[] down, int left, float[] across) {
        float[] pixels = new float[SIDE * SIDE];
        float[] source = new float[PADDED];
        for (int y = 0; y < SIDE; y++) {
            float[] columns = new float[PADDED];
            for (int tap = 0; tap < down.length; tap++) {
                System.arraycopy(padded, (y + top + tap + MAX_SHIFT) * PADDED, source, 0, PADDED);
                add(down[tap], source, columns);
            }
            float[] row = new float[SIDE];
            for (int tap = 0; tap < across.length; tap++) {
                System.arraycopy(columns, left + tap + MAX_SHIFT, source, 0, SIDE);
                add(across[tap], source, row);
            }
            System.arraycopy(row, 0, pixels, y * SIDE, SIDE);
        }
        return pixels;
    }

    private static void add(float factor, float[] row, float[] sums) {
        for (int x = 0; x < sums.length; x++) {
            sums[x] += factor * row[x];
        }
    }

    /**
     * Multiplies a half-size pattern with this grid, {@link #shifted} by -1, 0 and 1 along each axis and {@link #halved}.
     *
     * @return four times the 3 × 3 dot products, row-major
     */
    float[] halvedProducts(float[] pattern) {
        float[] products = new float[9];
        for (int top = 0; top < 3; top++) {
            for (int y = 0; y < SIDE / 2; y++) {
                int first = (2 * y + top + MAX_SHIFT - 1) * PADDED + MAX_SHIFT - 1;
                addRowProducts(pattern, y * SIDE / 2, first, products, 3 * top);
            }
        }
        return products;
    }

    /** The three horizontal shifts share four sums of vertical neighbours, a to d. */
    private void addRowProducts(float[] pattern, int patternStart, int first, float[] products, int target) {
        float left = 0;
        float middle = 0;
        float right = 0;
        float a = padded[first] + padded[first + PADDED];
        float b = padded[first + 1] + padded[first + 1 + PADDED];
        for (int x = 0; x < SIDE / 2; x++) {
            int p = first + 2 * x + 2;
            float c = padded[p] + padded[p + PADDED];
            float d = padded[p + 1] + padded[p + 1 + PADDED];
            float weight = pattern[patternStart + x];
            left += weight * (a + b);
            middle += weight * (b + c);
            right += weight * (c + d);
            a = c;
            b = d;
        }
        products[target] += left;
        products[target + 1] += middle;
        products[target + 2] += right;
    }

    /** Halves the side of a square, row-major image by averaging blocks of 2 × 2 pixels. */
    static float[] halved(float[] pixels, int side) {
        int half = side / 2;
        float[] means = new float[half * half];
        for (int y = 0; y < half; y++) {
            for (int x = 0; x < half; x++) {
                int p = 2 * (y * side + x);
                means[y * half + x] = (pixels[p] + pixels[p + 1] + pixels[p + side] + pixels[p + side + 1]) / 4;
            }
        }
        return means;
    }

    /** Suppresses the noise and the shading in the row-major pixels of a grid. */
    static float[] bandPass(float[] pixels) {
        return highPass(blurred(pixels, SIDE, 1), SIDE);
    }

    /** Four sums, so that no addition waits for the one before. The length must be a multiple of 4. */
    static double dot(float[] a, float[] b) {
        float first = 0;
        float second = 0;
        float third = 0;
        float fourth = 0;
        for (int i = 0; i < a.length; i += 4) {
            first += a[i] * b[i];
            second += a[i + 1] * b[i + 1];
            third += a[i + 2] * b[i + 2];
            fourth += a[i + 3] * b[i + 3];
        }
        return (first + second) + (third + fourth);
    }

    /** Subtracts from each pixel of a square, row-major image the mean of its 5 × 5 neighbourhood. */
    static float[] highPass(float[] pixels, int side) {
        float[] result = blurred(pixels, side, 2);
        for (int p = 0; p < result.length; p++) {
            result[p] = pixels[p] - result[p];
        }
        return result;
    }

    /** Applies a box filter to a square, row-major image with replicated edges. */
    static float[] blurred(float[] pixels, int side, int radius) {
        return columnMeans(rowMeans(pixels, side, radius), side, radius);
    }

    private static float[] rowMeans(float[] pixels, int side, int radius) {
        float[] means = new float[pixels.length];
        int window = 2 * radius + 1;
        float share = 1f / window;
        float[] row = new float[side + window];
        for (int first = 0; first < pixels.length; first += side) {
            Arrays.fill(row, 0, radius, pixels[first]);
            System.arraycopy(pixels, first, row, radius, side);
            Arrays.fill(row, radius + side, row.length, pixels[first + side - 1]);
            float sum = 0;
            for (int x = 0; x < window; x++) {
                sum += row[x];
            }
            for (int x = 0; x < side; x++) {
                means[first + x] = sum * share;
                sum += row[x + window] - row[x];
            }
        }
        return means;
    }

    /** Copies whole rows, because the JIT compiler vectorises a loop only if all its arrays have the same index. */
    private static float[] columnMeans(float[] pixels, int side, int radius) {
        float[] means = new float[pixels.length];
        float share = 1f / (2 * radius + 1);
        float[] sums = new float[side];
        float[] entering = new float[side];
        float[] leaving = new float[side];
        float[] row = new float[side];
        for (int y = -radius; y <= radius; y++) {
            System.arraycopy(pixels, Math.max(0, y) * side, entering, 0, side);
            add(entering, sums);
        }
        for (int y = 0; y < side; y++) {
            System.arraycopy(pixels, Math.min(side - 1, y + radius + 1) * side, entering, 0, side);
            System.arraycopy(pixels, Math.max(0, y - radius) * side, leaving, 0, side);
            for (int x = 0; x < side; x++) {
                row[x] = sums[x] * share;
                sums[x] += entering[x] - leaving[x];
            }
            System.arraycopy(row, 0, means, y * side, side);
        }
        return means;
    }
}
