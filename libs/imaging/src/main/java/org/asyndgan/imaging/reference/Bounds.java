package org.asyndgan.imaging.reference;

import java.util.IntSummaryStatistics;
import org.asyndgan.imaging.image.LabelMap;

/** A rectangle in a slice, by its centre and sides in pixels. Relative coordinates in it are in [-0.5, 0.5). */
record Bounds(double y, double x, double height, double width) {

    private static final int GRID = 32;
    static final int CELLS = GRID * GRID;

    static Bounds ofFrame(LabelMap mask) {
        return new Bounds(mask.height() / 2.0, mask.width() / 2.0, mask.height(), mask.width());
    }

    /** The mask must have foreground. */
    static Bounds ofForeground(LabelMap mask) {
        var rows = new IntSummaryStatistics();
        var columns = new IntSummaryStatistics();
        for (int p = 0; p < mask.size(); p++) {
            if (mask.at(p) > 0) {
                rows.accept(p / mask.width());
                columns.accept(p % mask.width());
            }
        }
        double height = rows.getMax() - rows.getMin() + 1;
        double width = columns.getMax() - columns.getMin() + 1;
        return new Bounds(rows.getMin() + height / 2, columns.getMin() + width / 2, height, width);
    }

    double area() {
        return height * width;
    }

    /** Interpolates between this rectangle at 0 and the other at 1. */
    Bounds towards(Bounds other, double fraction) {
        return new Bounds(
                y + fraction * (other.y - y),
                x + fraction * (other.x - x),
                height + fraction * (other.height - height),
                width + fraction * (other.width - width));
    }

    double relativeY(int row) {
        return (row + 0.5 - y) / height;
    }

    double relativeX(int column) {
        return (column + 0.5 - x) / width;
    }

    /** The row-major position of relative coordinates in a mask, or -1 if they are outside it. */
    int position(LabelMap mask, double relativeY, double relativeX) {
        double row = y + relativeY * height;
        double column = x + relativeX * width;
        boolean isInside = row >= 0 && row < mask.height() && column >= 0 && column < mask.width();
        return isInside ? ((int) row) * mask.width() + (int) column : -1;
    }

    /** The class at relative coordinates; background outside the mask. */
    int classAt(LabelMap mask, double relativeY, double relativeX) {
        int position = position(mask, relativeY, relativeX);
        return position < 0 ? 0 : mask.at(position);
    }

    /** Resamples this part of a mask to a square of {@link #CELLS} pixels. */
    LabelMap onGrid(LabelMap mask) {
        return LabelMap.generate(GRID, GRID, mask.classes(), cell -> {
            int row = cell / GRID;
            return classAt(mask, (row + 0.5) / GRID - 0.5, (cell % GRID + 0.5) / GRID - 0.5);
        });
    }
}
