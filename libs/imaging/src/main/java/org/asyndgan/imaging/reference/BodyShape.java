package org.asyndgan.imaging.reference;

import org.asyndgan.imaging.image.LabelMap;

/** The bounding box of a mask's foreground, and the foreground's silhouette on a fixed grid over that box. */
final class BodyShape {

    private final Bounds bounds;
    private final long[] silhouette = new long[Bounds.CELLS / Long.SIZE];

    /** The mask must have a body. */
    BodyShape(LabelMap mask) {
        this.bounds = Bounds.ofForeground(mask);
        LabelMap grid = bounds.onGrid(mask);
        for (int cell = 0; cell < Bounds.CELLS; cell++) {
            silhouette[cell / Long.SIZE] |= grid.at(cell) > 0 ? 1L << (cell % Long.SIZE) : 0;
        }
    }

    Bounds bounds() {
        return bounds;
    }

    /** The fraction of the grid in which the silhouettes differ, plus about half the relative difference in size. */
    double distance(BodyShape other) {
        int differing = 0;
        for (int i = 0; i < silhouette.length; i++) {
            differing += Long.bitCount(silhouette[i] ^ other.silhouette[i]);
        }
        Bounds theirs = other.bounds;
        double sides = Math.abs(bounds.height() - theirs.height()) + Math.abs(bounds.width() - theirs.width());
        return (double) differing / Bounds.CELLS
                + sides / (bounds.height() + theirs.height() + bounds.width() + theirs.width());
    }
}
