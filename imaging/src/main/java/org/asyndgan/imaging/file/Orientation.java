package org.asyndgan.imaging.file;

/** The Orientation tag of TIFF 6.0 and EXIF, 1 to 8: the transform from stored to displayed pixels. */
public enum Orientation {
    UPRIGHT(1, false, false, false),
    MIRRORED(2, false, false, true),
    HALF_TURN(3, false, true, true),
    UPSIDE_DOWN(4, false, true, false),
    TRANSPOSED(5, true, false, false),
    CLOCKWISE(6, true, true, false),
    TRANSVERSE(7, true, true, true),
    COUNTER_CLOCKWISE(8, true, false, true);

    private final int tag;
    private final boolean swaps;
    private final boolean fromBottom;
    private final boolean fromRight;

    Orientation(int tag, boolean swaps, boolean fromBottom, boolean fromRight) {
        this.tag = tag;
        this.swaps = swaps;
        this.fromBottom = fromBottom;
        this.fromRight = fromRight;
    }

    /** Returns the orientation for a tag value, or {@link #UPRIGHT} if the value is unknown. */
    static Orientation ofTag(int number) {
        for (Orientation orientation : values()) {
            if (orientation.tag == number) {
                return orientation;
            }
        }
        return UPRIGHT;
    }

    public int tag() {
        return tag;
    }

    public boolean swapsAxes() {
        return swaps;
    }

    /** The row in which a stored pixel is shown. */
    int shownRow(int row, int column, int storedHeight, int storedWidth) {
        return swaps ? columnFromEdge(column, storedWidth) : rowFromEdge(row, storedHeight);
    }

    /** The column in which a stored pixel is shown. */
    int shownColumn(int row, int column, int storedHeight, int storedWidth) {
        return swaps ? rowFromEdge(row, storedHeight) : columnFromEdge(column, storedWidth);
    }

    private int rowFromEdge(int row, int storedHeight) {
        return fromBottom ? storedHeight - 1 - row : row;
    }

    private int columnFromEdge(int column, int storedWidth) {
        return fromRight ? storedWidth - 1 - column : column;
    }
}
