package org.asyndgan.core.site;

import org.asyndgan.base.FloatTensor;
import org.asyndgan.imaging.image.Dihedral;

/** A 64 × 64 greyscale image, the form in which {@link CopyCheck} compares images of any size. Immutable. */
final class GreyGrid {

    static final int SIDE = 64;

    /** The largest shift that {@link #shifted} accepts, in pixels. */
    static final int MAX_SHIFT = 2;

    private static final int PADDED = SIDE + 2 * MAX_SHIFT;

    /** The pixels, padded on each side with {@link #MAX_SHIFT} copies of the edge pixel. */
    private final float[] padded = new float[PADDED * PADDED];

    private GreyGrid(float[] pixels) {
        for (int y = 0; y < PADDED; y++) {
            for (int x = 0; x < PADDED; x++) {
                padded[y * PADDED + x] = pixels[inside(y - MAX_SHIFT) * SIDE + inside(x - MAX_SHIFT)];
            }
        }
    }

    /** Converts a square image [C, N, N] by averaging a range of its channels and resampling it by area. */
    static GreyGrid of(FloatTensor image, int firstChannel, int channels) {
        int size = image.dim(1);
        float[] pixels = new float[SIDE * SIDE];
        for (int p = 0; p < pixels.length; p++) {
            int top = p / SIDE * size / SIDE;
            int left = p % SIDE * size / SIDE;
            int bottom = Math.max(top + 1, (p / SIDE + 1) * size / SIDE);
            int right = Math.max(left + 1, (p % SIDE + 1) * size / SIDE);
            float sum = 0;
            for (int c = firstChannel; c < firstChannel + channels; c++) {
                for (int y = top; y < bottom; y++) {
                    for (int x = left; x < right; x++) {
                        sum += image.at((c * size + y) * size + x);
                    }
                }
            }
            pixels[p] = sum / (channels * (bottom - top) * (right - left));
        }
        return new GreyGrid(pixels);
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
    static int inside(int index) {
        return Math.max(0, Math.min(SIDE - 1, index));
    }

    /** Returns the image after applying {@link #shifted} and then the flip or rotation. */
    GreyGrid posed(int top, int left, Dihedral symmetry) {
        return new GreyGrid(symmetry.of(FloatTensor.adopt(shifted(top, left), 1, SIDE, SIDE))
                .toArray());
    }

    /** A copy of the pixels, row-major, that begins at the given row and column instead of (0, 0). */
    float[] shifted(int top, int left) {
        float[] pixels = new float[SIDE * SIDE];
        for (int y = 0; y < SIDE; y++) {
            System.arraycopy(padded, (y + top + MAX_SHIFT) * PADDED + left + MAX_SHIFT, pixels, y * SIDE, SIDE);
        }
        return pixels;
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
        return transposedRowMeans(transposedRowMeans(pixels, side, radius), side, radius);
    }

    private static float[] transposedRowMeans(float[] pixels, int side, int radius) {
        float[] means = new float[pixels.length];
        float share = 1f / (2 * radius + 1);
        for (int y = 0; y < side; y++) {
            int first = y * side;
            int last = first + side - 1;
            float sum = 0;
            for (int x = -radius; x <= radius; x++) {
                sum += pixels[first + Math.max(0, x)];
            }
            for (int p = first; p <= last; p++) {
                means[(p - first) * side + y] = sum * share;
                sum += pixels[Math.min(last, p + radius + 1)] - pixels[Math.max(first, p - radius)];
            }
        }
        return means;
    }
}
