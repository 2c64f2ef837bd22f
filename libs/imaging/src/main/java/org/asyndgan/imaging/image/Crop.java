package org.asyndgan.imaging.image;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.asyndgan.base.FloatTensor;

/**
 * A square crop of an image and its labels.
 *
 * @param top first row
 * @param left first column
 * @param side the side length in pixels
 */
public record Crop(int top, int left, int side) {

    public Crop {
        if (top < 0 || left < 0 || side < 1) {
            throw new IllegalArgumentException("A crop of side " + side + " cannot start at row " + top + ", column "
                    + left + "; it must start inside the image and have at least one pixel");
        }
    }

    /** All of a square mask. */
    public static Crop whole(LabelMap mask) {
        return new Crop(0, 0, mask.height());
    }

    /** The middle of an image. */
    public static Crop centred(int height, int width, int side) {
        return new Crop((height - side) / 2, (width - side) / 2, side);
    }

    /** A uniformly random crop. */
    public static Crop random(int height, int width, int side, SplittableRandom random) {
        requireRoom(height, width, side);
        int top = random.nextInt(height - side + 1);
        return new Crop(top, random.nextInt(width - side + 1), side);
    }

    /**
     * Samples a class among those that the mask has, then one of its pixels, and then a crop that contains this pixel,
     * each uniformly. A small lesion is thus sampled as often as a large organ or the background.
     *
     * @param side at most the mask's height and width
     */
    public static Crop classFirst(LabelMap labels, int side, SplittableRandom random) {
        return classFirst(labels, Unlabelled.NONE, side, random);
    }

    /** Samples as {@link #classFirst(LabelMap, int, SplittableRandom)} does, among the known pixels if there are any. */
    public static Crop classFirst(LabelMap labels, Unlabelled unlabelled, int side, SplittableRandom random) {
        requireRoom(labels.height(), labels.width(), side);
        int[] areas = labels.histogram();
        if (unlabelled.pixelsOrNull() != null) {
            for (int p = 0; p < labels.size(); p++) {
                areas[labels.at(p)] -= unlabelled.isUnknown(p) ? 1 : 0;
            }
        }
        int[] present =
                IntStream.range(0, areas.length).filter(k -> areas[k] > 0).toArray();
        if (present.length == 0) {
            return classFirst(labels, side, random);
        }
        int chosen = present[random.nextInt(present.length)];
        int position = -1;
        for (int remaining = 1 + random.nextInt(areas[chosen]); remaining > 0; ) {
            remaining -= labels.at(++position) == chosen && !unlabelled.isUnknown(position) ? 1 : 0;
        }
        int top = position / labels.width() - random.nextInt(side);
        int left = position % labels.width() - random.nextInt(side);
        return new Crop(
                Math.max(0, Math.min(labels.height() - side, top)),
                Math.max(0, Math.min(labels.width() - side, left)),
                side);
    }

    /** The crop that results from applying this one and then {@code inner}. */
    public Crop then(Crop inner) {
        inner.requireInside(side, side);
        return new Crop(top + inner.top, left + inner.left, inner.side);
    }

    /**
     * The smallest set of tiles that covers an image, in row-major order.
     *
     * <p>Tiles are spaced evenly, so they overlap if the image size is not a multiple of their side.
     */
    public static List<Crop> grid(int height, int width, int side) {
        requireRoom(height, width, side);
        int rows = (height + side - 1) / side;
        int columns = (width + side - 1) / side;
        List<Crop> windows = new ArrayList<>(rows * columns);
        for (int r = 0; r < rows; r++) {
            for (int c = 0; c < columns; c++) {
                windows.add(new Crop(spread(height - side, r, rows), spread(width - side, c, columns), side));
            }
        }
        return List.copyOf(windows);
    }

    /**
     * Crops an image.
     *
     * @param image [C, H, W]; the result is [C, side, side]
     */
    public FloatTensor of(FloatTensor image) {
        requireInside(image.dim(1), image.dim(2));
        float[] values = new float[image.dim(0) * side * side];
        for (int start = 0; start < values.length; start += side) {
            image.copyTo(source(start, image.dim(1), image.dim(2)), values, start, side);
        }
        return FloatTensor.adopt(values, image.dim(0), side, side);
    }

    public LabelMap of(LabelMap labels) {
        requireInside(labels.height(), labels.width());
        if (labels.size() == side * side) {
            return labels;
        }
        byte[] indices = new byte[side * side];
        for (int start = 0; start < indices.length; start += side) {
            int first = source(start, labels.height(), labels.width());
            for (int x = 0; x < side; x++) {
                indices[start + x] = (byte) labels.at(first + x);
            }
        }
        return LabelMap.adopt(side, side, labels.classes(), indices);
    }

    /** Converts a row-major position in the crop, [C, side, side], to that in an image [C, height, width]. */
    public int source(int position, int height, int width) {
        int row = position / (side * side) * height + top + position / side % side;
        return row * width + left + position % side;
    }

    private static int spread(int room, int index, int count) {
        return count == 1 ? room / 2 : (int) ((long) room * index / (count - 1));
    }

    private static void requireRoom(int height, int width, int side) {
        if (height < side || width < side) {
            throw new IllegalArgumentException(
                    "An image of " + height + " x " + width + " pixels is too small for a crop of side " + side);
        }
    }

    void requireInside(int height, int width) {
        if (top + side > height || left + side > width) {
            throw new IllegalArgumentException(
                    this + " does not fit inside an image of " + height + " x " + width + " pixels");
        }
    }
}
