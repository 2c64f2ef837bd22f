package org.asyndgan.imaging.reference;

import java.util.IntSummaryStatistics;
import org.asyndgan.imaging.image.LabelMap;

/** The bounding box of a mask's foreground, and the foreground's silhouette on a fixed grid over that box. */
final class BodyShape {

    private static final int GRID = 32;
    static final int CELLS = GRID * GRID;

    private final LabelMap mask;
    private final int top;
    private final int left;
    private final int height;
    private final int width;
    private final long[] silhouette = new long[CELLS / Long.SIZE];

    /** The mask must have a body. */
    BodyShape(LabelMap mask) {
        var rows = new IntSummaryStatistics();
        var columns = new IntSummaryStatistics();
        for (int p = 0; p < mask.size(); p++) {
            if (mask.at(p) > 0) {
                rows.accept(p / mask.width());
                columns.accept(p % mask.width());
            }
        }
        this.mask = mask;
        this.top = rows.getMin();
        this.left = columns.getMin();
        this.height = rows.getMax() - top + 1;
        this.width = columns.getMax() - left + 1;
        for (int cell = 0; cell < CELLS; cell++) {
            silhouette[cell / Long.SIZE] |= classAt(cell) > 0 ? 1L << (cell % Long.SIZE) : 0;
        }
    }

    LabelMap mask() {
        return mask;
    }

    /** The class at the centre of a cell of the grid. */
    int classAt(int cell) {
        int row = cell / GRID;
        return classAt((row + 0.5) / GRID, (cell % GRID + 0.5) / GRID);
    }

    /** The class at a point of the box, whose coordinates are in [0, 1). */
    int classAt(double y, double x) {
        return mask.at((top + (int) (y * height)) * mask.width() + left + (int) (x * width));
    }

    /** The vertical coordinate in the box of a row-major position in the mask. */
    double y(int position) {
        int row = position / mask.width();
        return (row - top + 0.5) / height;
    }

    double x(int position) {
        return (position % mask.width() - left + 0.5) / width;
    }

    /** The fraction of the grid in which the silhouettes differ, plus about half the relative difference in size. */
    double distance(BodyShape other) {
        int differing = 0;
        for (int i = 0; i < silhouette.length; i++) {
            differing += Long.bitCount(silhouette[i] ^ other.silhouette[i]);
        }
        double sides = Math.abs(height - other.height) + Math.abs(width - other.width);
        return (double) differing / CELLS + sides / (height + other.height + width + other.width);
    }
}
