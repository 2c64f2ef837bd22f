package org.asyndgan.imaging.volume;

import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.asyndgan.imaging.space.Vector;

/** The anatomical plane nearest to the slices. */
public enum Plane {
    /** Slices run from right to left. Anterior is displayed on the left and superior at the top. */
    SAGITTAL,
    /** Slices run from anterior to posterior. The patient's right is displayed on the left, superior at the top. */
    CORONAL,
    /** Slices run from inferior to superior. The patient's right is displayed on the left, anterior at the top. */
    AXIAL,
    /** Pictures, which have no plane. */
    NONE;

    /** The plane normal to an LPS axis. */
    static Plane across(int bodyAxis) {
        return values()[bodyAxis];
    }

    /** Maps columns, rows and slices to LPS axes. */
    AxisOrder body() {
        return switch (this) {
            case SAGITTAL -> new AxisOrder(new int[] {1, 2, 0}, new boolean[] {false, true, false});
            case CORONAL -> new AxisOrder(new int[] {0, 2, 1}, new boolean[] {false, true, false});
            case AXIAL, NONE -> AxisOrder.IDENTITY;
        };
    }

    /** The LPS unit vector along which columns (0), rows (1) or slices (2) are counted. */
    double[] direction(int n) {
        double[] direction = new double[3];
        direction[body().axis(n)] = body().isReversed(n) ? -1 : 1;
        return direction;
    }

    /** The directions in which columns, rows and slices are counted, as in nibabel's axis codes; LPS for axial slices. */
    public String orientation() {
        return IntStream.range(0, 3)
                .mapToObj(n -> String.valueOf((body().isReversed(n) ? "RAI" : "LPS").charAt(body().axis(n))))
                .collect(Collectors.joining());
    }

    /** The LPS direction in which the viewer looks. */
    double[] view() {
        return Vector.normal(direction(0), direction(1));
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
