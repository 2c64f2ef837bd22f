package org.asyndgan.imaging.image;

import java.util.Arrays;
import java.util.function.IntPredicate;
import org.asyndgan.base.FloatTensor;

/** An immutable set of pixels, with morphological operations by a disc whose radius is in pixels. */
public final class BinaryImage {

    private final int height;
    private final int width;
    private final boolean[] pixels;

    /** Creates the image from a test of each row-major position. */
    public BinaryImage(int height, int width, IntPredicate isSet) {
        this(height, width, new boolean[height * width]);
        for (int p = 0; p < pixels.length; p++) {
            pixels[p] = isSet.test(p);
        }
    }

    /** Wraps the array, which must not change while the image is in use. */
    BinaryImage(int height, int width, boolean[] pixels) {
        this.height = height;
        this.width = width;
        this.pixels = pixels;
    }

    public boolean at(int position) {
        return pixels[position];
    }

    /** Resamples the image; a new pixel is set if more than half of it is covered. */
    public BinaryImage resized(Resize size) {
        if (size.height() == height && size.width() == width) {
            return this;
        }
        FloatTensor covered = size.of(height, width, p -> pixels[p] ? 1 : 0);
        boolean[] result = new boolean[covered.size()];
        for (int p = 0; p < result.length; p++) {
            result[p] = covered.at(p) > 0.5f;
        }
        return new BinaryImage(size.height(), size.width(), result);
    }

    /** The number of set pixels. */
    public int area() {
        int area = 0;
        for (boolean isSet : pixels) {
            area += isSet ? 1 : 0;
        }
        return area;
    }

    /** Returns the pixels within a radius of the outline, on its inner or its outer side. The border is no outline. */
    public BinaryImage band(boolean isInner, double radius) {
        BinaryImage moved = grown(!isInner, radius);
        return new BinaryImage(height, width, p -> pixels[p] != moved.pixels[p]);
    }

    BinaryImage and(BinaryImage other) {
        boolean[] result = pixels.clone();
        for (int p = 0; p < result.length; p++) {
            result[p] &= other.pixels[p];
        }
        return new BinaryImage(height, width, result);
    }

    BinaryImage or(BinaryImage other) {
        boolean[] result = pixels.clone();
        for (int p = 0; p < result.length; p++) {
            result[p] |= other.pixels[p];
        }
        return new BinaryImage(height, width, result);
    }

    /** Removes the parts into which the disc does not fit. The disc may extend beyond the border. */
    BinaryImage opened(double radius) {
        return grown(false, radius).grown(true, radius);
    }

    /** Removes the parts into which the disc does not fit without crossing the border. */
    BinaryImage openedInside(double radius) {
        return padded(1).opened(radius).padded(-1);
    }

    /** Fills the gaps into which the disc does not fit. Everything beyond the border counts as a gap. */
    BinaryImage closed(double radius) {
        int padding = (int) radius + 1;
        return padded(padding).grown(true, radius).grown(false, radius).padded(-padding);
    }

    /** Fills the gaps that are not connected to the border. */
    BinaryImage filled() {
        BinaryImage framed = padded(1);
        boolean[] result = new boolean[framed.pixels.length];
        Arrays.fill(result, true);
        // A step beyond the end of a row leads from the frame to the frame, which is connected anyway.
        int row = framed.width;
        int[] steps = {-row - 1, -row, -row + 1, -1, 1, row - 1, row, row + 1};
        int[] stack = new int[result.length];
        result[0] = false;
        for (int depth = 1; depth > 0; ) {
            int position = stack[--depth];
            for (int step : steps) {
                int next = position + step;
                if (next >= 0 && next < result.length && result[next] && !framed.pixels[next]) {
                    result[next] = false;
                    stack[depth++] = next;
                }
            }
        }
        return new BinaryImage(framed.height, framed.width, result).padded(-1);
    }

    /** Dilates the set pixels, or the gaps if {@code value} is false, one horizontal run at a time. */
    private BinaryImage grown(boolean value, double radius) {
        int[] reaches = new int[(int) radius + 1];
        Arrays.setAll(reaches, rise -> (int) Math.sqrt(radius * radius - (double) rise * rise));
        var result = new BinaryImage(height, width, pixels.clone());
        boolean[] stroke = new boolean[width];
        Arrays.fill(stroke, value);
        for (int y = 0; y < height; y++) {
            int rowEnd = (y + 1) * width;
            for (int x = 0; x < width; ) {
                int start = y * width + x;
                int length = 1 + Arrays.mismatch(pixels, start, rowEnd, pixels, start + 1, rowEnd);
                if (pixels[start] == value) {
                    result.paint(y, x, x + length, reaches, stroke);
                }
                x += length;
            }
        }
        return result;
    }

    /** Paints a disc, given by its half width at each rise, around the columns {@code from} to {@code to - 1} of a row. */
    private void paint(int row, int from, int to, int[] reaches, boolean[] stroke) {
        for (int y = Math.max(0, row - reaches.length + 1); y < Math.min(height, row + reaches.length); y++) {
            int reach = reaches[Math.abs(y - row)];
            int left = Math.max(0, from - reach);
            System.arraycopy(stroke, 0, pixels, y * width + left, Math.min(width, to + reach) - left);
        }
    }

    /** Adds empty pixels on all sides, or crops if the padding is negative. */
    private BinaryImage padded(int padding) {
        int rows = height + 2 * padding;
        int columns = width + 2 * padding;
        int cut = Math.max(0, -padding);
        boolean[] result = new boolean[rows * columns];
        for (int y = cut; y < height - cut; y++) {
            System.arraycopy(pixels, y * width + cut, result, (y + padding) * columns + padding + cut, width - 2 * cut);
        }
        return new BinaryImage(rows, columns, result);
    }
}
