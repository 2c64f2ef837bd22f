package org.asyndgan.imaging.image;

import java.util.Arrays;

/**
 * Finds the body in one slice as acquired, leaving out burned-in text. The result leaves the site.
 *
 * <p>Two independent rules remove text. Rendered graphics are uniform, whereas measured tissue has texture, so a bright
 * area counts only if it has texture, lies between areas that do, or is much wider than a letter.
 * And gaps and strokes narrower
 * than 6 % of the slice are smoothed away, which also removes text that lossy compression has given a texture.
 */
public final class BodyOutline {

    /** Larger slices are reduced to this side, the square root of their area, which bounds the cost. */
    private static final int MAX_SIDE = 128;

    /** Half the width of the narrowest stroke or gap that remains, as a fraction of the side. */
    private static final double DETAIL_RADIUS = 0.03;

    /** Half the width of an area that is larger than a letter, as a fraction of the side. */
    private static final double LARGE_RADIUS = 0.12;

    /** A disc of 3 x 3 pixels, which does not fit into the anti-aliased edge of a letter. */
    private static final double EDGE_RADIUS = 1.5;

    /** A slice with a smaller fraction of bright pixels is not expected to show a body. */
    private static final double MIN_BRIGHT = 0.02;

    private final int height;
    private final int width;
    private final Resize grid;
    private final boolean[] isBright;
    private final boolean[] isTextured;

    /** Starts with no channels. The spacings are the distances between rows and between columns. */
    public BodyOutline(int height, int width, double rowSpacing, double columnSpacing) {
        this.height = height;
        this.width = width;
        double scale = Math.min(1, MAX_SIDE / Math.sqrt((double) height * width));
        double stretch = Math.sqrt(rowSpacing / columnSpacing);
        int rows = (int) Math.round(height * scale * stretch);
        int columns = (int) Math.round(width * scale / stretch);
        this.grid = new Resize(Math.max(1, rows), Math.max(1, columns));
        this.isBright = new boolean[height * width];
        this.isTextured = new boolean[height * width];
    }

    /** Adds a channel's raw, row-major values, of which those above the threshold may be tissue. */
    public void addChannel(float[] values, double threshold) {
        boolean[] isUniform = new boolean[values.length];
        for (int y = 0; y + 2 < height; y++) {
            for (int x = 0; x + 2 < width; x++) {
                if (values[y * width + x] > threshold) {
                    markIfUniform(values, y * width + x, isUniform);
                }
            }
        }
        for (int p = 0; p < values.length; p++) {
            isBright[p] |= values[p] > threshold;
            isTextured[p] |= values[p] > threshold && !isUniform[p];
        }
    }

    /** Marks the 3 x 3 pixels from a top left corner if all have the same value. */
    private void markIfUniform(float[] values, int corner, boolean[] isUniform) {
        float value = values[corner];
        for (int p = corner; p < corner + 3 * width; p += width) {
            if (values[p + 1] != value || values[p + 2] != value || values[p] != value) {
                return;
            }
        }
        for (int p = corner; p < corner + 3 * width; p += width) {
            Arrays.fill(isUniform, p, p + 3, true);
        }
    }

    /** Returns the body at the slice's size, including the holes that it encloses, such as lungs. */
    public BinaryImage body() {
        double side = Math.sqrt((double) grid.height() * grid.width());
        double detail = Math.max(EDGE_RADIUS, DETAIL_RADIUS * side);
        BinaryImage bright = new BinaryImage(height, width, isBright).resized(grid);
        BinaryImage solid = bright.filled();
        BinaryImage large = solid.opened(LARGE_RADIUS * side);
        BinaryImage nativeTextured = new BinaryImage(height, width, isTextured);
        BinaryImage textured = nativeTextured.resized(grid);
        // Thin tissue counts only as part of a large area: a chest wall does, the letter O does not.
        BinaryImage walls = textured.and(large).opened(EDGE_RADIUS);
        BinaryImage thinWalls = nativeTextured.opened(EDGE_RADIUS).resized(grid).and(large);
        BinaryImage tissue = textured.opened(detail).or(walls).or(thinWalls);
        BinaryImage body = solid.and(tissue.closed(LARGE_RADIUS * side).filled());
        body = withUniformAreas(body, solid.openedInside(LARGE_RADIUS * side), bright);
        return body.closed(detail).filled().opened(detail).resized(new Resize(height, width));
    }

    /** Adds the compact areas if they are mostly bright and yet not in the body, as in a phantom or an upscaled image. */
    private static BinaryImage withUniformAreas(BinaryImage body, BinaryImage compact, BinaryImage bright) {
        BinaryImage expected = compact.and(bright);
        int missed = expected.area() - expected.and(body).area();
        return 2 * missed > compact.area() ? body.or(compact) : body;
    }

    /** Compares the result of {@link #body} with the slice's bright area. */
    public BodyCoverage coverage(BinaryImage body) {
        var bright = new BinaryImage(height, width, isBright);
        if (bright.area() < MIN_BRIGHT * isBright.length) {
            return BodyCoverage.NONE;
        }
        return new BodyCoverage(1, 2 * bright.and(body).area() < bright.area() ? 1 : 0);
    }
}
