package org.asyndgan.imaging.image;

/**
 * The part of a square training image that a case fills, which is all that a data set exports. It is centred as in a
 * {@link Frame}.
 *
 * @param height rows at the run's scale
 * @param width columns at the run's scale
 * @param sourceHeight the same rows in pixels of the real picture; in a run on volumes, {@code height}
 * @param sourceWidth the same columns in pixels of the real picture; in a run on volumes, {@code width}
 */
public record FieldOfView(int height, int width, int sourceHeight, int sourceWidth) {

    private static final int MAX_SIDE = 65_536;

    /** Throws {@link IllegalArgumentException} unless each side is 1 to 65,536 pixels. */
    public FieldOfView {
        for (int side : new int[] {height, width, sourceHeight, sourceWidth}) {
            if (side < 1 || side > MAX_SIDE) {
                throw new IllegalArgumentException("A side of " + side
                        + " pixels is out of range for a field of view; it must be 1 to " + MAX_SIDE);
            }
        }
    }

    /** All of an image, at its own resolution. */
    public static FieldOfView whole(int height, int width) {
        return new FieldOfView(height, width, height, width);
    }

    /** What a square window of this side shows of an image that was resampled from {@code source} to {@code scaled}. */
    public static FieldOfView of(Resize source, Resize scaled, int side) {
        int height = Math.min(side, scaled.height());
        int width = Math.min(side, scaled.width());
        return new FieldOfView(
                height,
                width,
                part(source.height(), height, scaled.height()),
                part(source.width(), width, scaled.width()));
    }

    private static int part(int length, int numerator, int denominator) {
        return Math.clamp(Math.round((double) length * numerator / denominator), 1, MAX_SIDE);
    }

    /** Throws {@link IllegalArgumentException} if it is larger than the mask. */
    public void requireInside(LabelMap mask) {
        if (height > mask.height() || width > mask.width()) {
            throw new IllegalArgumentException(
                    "A field of view of " + height + " x " + width + " pixels exceeds its mask");
        }
    }

    /** Its place in a training image of this side. */
    public Frame in(int side) {
        return new Frame(height, width, side, side);
    }
}
