package org.asyndgan.imaging.file;

/** The Orientation tag of TIFF 6.0 and EXIF, 1 to 8: the transform from stored to displayed pixels. */
public enum Orientation {
    UPRIGHT(false, false, false),
    MIRRORED(false, false, true),
    HALF_TURN(false, true, true),
    UPSIDE_DOWN(false, true, false),
    TRANSPOSED(true, false, false),
    CLOCKWISE(true, true, false),
    TRANSVERSE(true, true, true),
    COUNTER_CLOCKWISE(true, false, true);

    private final boolean swaps;
    private final boolean fromBottom;
    private final boolean fromRight;

    Orientation(boolean swaps, boolean fromBottom, boolean fromRight) {

        this.swaps = swaps;
        this.fromBottom = fromBottom;
        this.fromRight = fromRight;
    }

    /** Returns the orientation for a tag value, or {@link #UPRIGHT} if the value is unknown. */
    static Orientation ofTag(int number) {
        return number >= 1 && number <= values().length ? values()[number - 1] : UPRIGHT;
    }

    public int tag() {
        return ordinal() + 1;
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
