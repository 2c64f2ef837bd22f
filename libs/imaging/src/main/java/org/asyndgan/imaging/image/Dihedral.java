package org.asyndgan.imaging.image;

import org.asyndgan.base.FloatTensor;

/**
 * One of the eight symmetries of a square: an optional horizontal flip, then 90° rotations.
 *
 * <p>An odd number of rotations swaps height and width.
 *
 * @param element 0 … 7; bits 0 and 1 count counter-clockwise 90° rotations, bit 2 flips horizontally first; 0 is the
 *     identity
 */
public record Dihedral(int element) {

    public static final Dihedral IDENTITY = new Dihedral(0);
    public static final Dihedral LEFT_RIGHT = new Dihedral(4);
    public static final Dihedral UP_DOWN = new Dihedral(6);

    public Dihedral {
        if (element < 0 || element > 7) {
            throw new IllegalArgumentException("The symmetry index must be 0 to 7, not " + element);
        }
    }

    public Dihedral inverse() {
        return mirrors() ? this : new Dihedral((4 - turns()) % 4);
    }

    /**
     * Flips and rotates an image.
     *
     * @param image [C, H, W]; an odd number of rotations swaps H and W
     */
    public FloatTensor of(FloatTensor image) {
        if (element == 0) {
            return image;
        }
        int height = image.dim(1);
        int width = image.dim(2);
        int rows = turnedHeight(height, width);
        int columns = turnedWidth(height, width);
        int stride = stride(height, width);
        float[] turned = new float[image.size()];
        for (int row = 0; row < image.dim(0) * rows; row++) {
            int first = row / rows * height * width + source(row % rows * columns, height, width);
            for (int x = 0; x < columns; x++) {
                turned[row * columns + x] = image.at(first + x * stride);
            }
        }
        return FloatTensor.adopt(turned, image.dim(0), rows, columns);
    }

    public LabelMap of(LabelMap labels) {
        if (element == 0) {
            return labels;
        }
        int height = labels.height();
        int width = labels.width();
        int columns = turnedWidth(height, width);
        int stride = stride(height, width);
        byte[] turned = new byte[labels.size()];
        for (int start = 0; start < turned.length; start += columns) {
            int first = source(start, height, width);
            for (int x = 0; x < columns; x++) {
                turned[start + x] = (byte) labels.at(first + x * stride);
            }
        }
        return LabelMap.adopt(turnedHeight(height, width), columns, labels.classes(), turned);
    }

    /** Returns where a crop of a square image of this size lies after the image is flipped and rotated. */
    public Crop of(Crop crop, int size) {
        int first = inverse().source(crop.top() * size + crop.left(), size, size);
        int last = inverse().source((crop.top() + crop.side() - 1) * size + crop.left() + crop.side() - 1, size, size);
        return new Crop(Math.min(first / size, last / size), Math.min(first % size, last % size), crop.side());
    }

    /** The distance between the sources of two neighbours in a row of the result. */
    private int stride(int height, int width) {
        return source(1, height, width) - source(0, height, width);
    }

    /** Returns the row-major position in an image of this height and width that is moved to {@code position}. */
    public int source(int position, int height, int width) {
        int y = position / turnedWidth(height, width);
        int x = position % turnedWidth(height, width);
        // A counter-clockwise 90° rotation maps (row, column) = (x, W - 1 - y) to (y, x).
        int row = switch (turns()) {
            case 0 -> y;
            case 1 -> x;
            case 2 -> height - 1 - y;
            default -> height - 1 - x;
        };
        int column = switch (turns()) {
            case 0 -> x;
            case 1 -> width - 1 - y;
            case 2 -> width - 1 - x;
            default -> y;
        };
        return row * width + (mirrors() ? width - 1 - column : column);
    }

    public int turns() {
        return element & 3;
    }

    public boolean mirrors() {
        return (element & 4) != 0;
    }

    public int turnedHeight(int height, int width) {
        return turns() % 2 == 0 ? height : width;
    }

    public int turnedWidth(int height, int width) {
        return turns() % 2 == 0 ? width : height;
    }
}
