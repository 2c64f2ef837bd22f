package org.asyndgan.imaging.volume;

import java.util.Locale;

/** The anatomical plane nearest to the slices. */
public enum Plane {
    /** Slices run right to left; anterior is displayed left, superior up. */
    SAGITTAL,
    /** Slices run anterior to posterior; the patient's right is displayed left, superior up. */
    CORONAL,
    /** Slices run inferior to superior; the patient's right is displayed left, anterior up. */
    AXIAL;

    /** The plane normal to an LPS axis. */
    static Plane across(int bodyAxis) {
        return values()[bodyAxis];
    }

    /** Maps columns, rows and slices to LPS axes. */
    AxisOrder body() {
        return switch (this) {
            case SAGITTAL -> new AxisOrder(new int[] {1, 2, 0}, new boolean[] {false, true, false});
            case CORONAL -> new AxisOrder(new int[] {0, 2, 1}, new boolean[] {false, true, false});
            case AXIAL -> new AxisOrder(new int[] {0, 1, 2}, new boolean[] {false, false, false});
        };
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
