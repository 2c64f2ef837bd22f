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
        return new BinaryImage(size.height(), size.width(), p -> covered.at(p) > 0.5f);
    }

    /** The number of set pixels. */
    int area() {
        int area = 0;
        for (boolean isSet : pixels) {
            area += isSet ? 1 : 0;
        }
        return area;
    }

    BinaryImage and(BinaryImage other) {
        return new BinaryImage(height, width, p -> pixels[p] && other.pixels[p]);
    }

    BinaryImage or(BinaryImage other) {
        return new BinaryImage(height, width, p -> pixels[p] || other.pixels[p]);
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
        var gaps = new ConnectedComponents(LabelMap.generate(height, width, 2, p -> pixels[p] ? 0 : 1));
        boolean[] isOutside = new boolean[gaps.count() + 1];
        for (int p = 0; p < pixels.length; p++) {
            isOutside[gaps.at(p)] |=
                    p < width || p >= pixels.length - width || p % width == 0 || p % width == width - 1;
        }
        return new BinaryImage(height, width, p -> pixels[p] || !isOutside[gaps.at(p)]);
    }

    /** Dilates the set pixels, or the gaps if {@code value} is false, one horizontal run at a time. */
    private BinaryImage grown(boolean value, double radius) {
        var result = new BinaryImage(height, width, pixels.clone());
        for (int y = 0; y < height; y++) {
            int start = 0;
            for (int x = 0; x <= width; x++) {
                if (x == width || pixels[y * width + x] != value) {
                    if (start < x) {
                        result.paint(y, start, x, radius, value);
                    }
                    start = x + 1;
                }
            }
        }
        return result;
    }

    /** Assigns a value to all pixels within the radius of the columns {@code from} to {@code to - 1} of a row. */
    private void paint(int row, int from, int to, double radius, boolean value) {
        for (int y = Math.max(0, row - (int) radius); y <= Math.min(height - 1, row + (int) radius); y++) {
            double rise = y - row;
            int reach = (int) Math.sqrt(radius * radius - rise * rise);
            Arrays.fill(pixels, y * width + Math.max(0, from - reach), y * width + Math.min(width, to + reach), value);
        }
    }

    /** Adds empty pixels on all sides, or crops if the padding is negative. */
    private BinaryImage padded(int padding) {
        int columns = width + 2 * padding;
        return new BinaryImage(height + 2 * padding, columns, p -> {
            int y = p / columns - padding;
            int x = p % columns - padding;
            return y >= 0 && y < height && x >= 0 && x < width && pixels[y * width + x];
        });
    }
}
