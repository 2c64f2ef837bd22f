package org.asyndgan.imaging.file;

import java.awt.image.IndexColorModel;
import java.util.Arrays;
import java.util.Locale;

/** The colours of an indexed image, by index, without transparency. */
public final class Palette {

    private final int[] colours;

    private Palette(int[] colours) {
        this.colours = colours;
    }

    static Palette of(IndexColorModel model) {
        int[] colours = new int[model.getMapSize()];
        for (int i = 0; i < colours.length; i++) {
            colours[i] = model.getRGB(i) & 0xFF_FFFF;
        }
        return new Palette(colours);
    }

    public int size() {
        return colours.length;
    }

    /** The number of distinct colours. */
    public int colours() {
        return (int) Arrays.stream(colours).distinct().count();
    }

    int red(int index) {
        return colours[index] >> 16;
    }

    int green(int index) {
        return colours[index] >> 8 & 0xFF;
    }

    int blue(int index) {
        return colours[index] & 0xFF;
    }

    /** Whether any entry is not grey. A colour palette encodes classes; a grey palette encodes intensities. */
    public boolean isColoured() {
        return Arrays.stream(colours)
                .anyMatch(colour -> (colour >> 16) != (colour & 0xFF) || (colour >> 8 & 0xFF) != (colour & 0xFF));
    }

    /** Whether both palettes have this index, with the same colour. */
    public boolean agreesAt(int index, Palette other) {
        return index < colours.length && index < other.colours.length && colours[index] == other.colours[index];
    }

    /** Returns the colour in the form {@code #ff0000}, or "nothing" if the index is out of range. */
    public String colour(int index) {
        return index < colours.length ? String.format(Locale.ROOT, "#%06x", colours[index]) : "nothing";
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Palette that && Arrays.equals(colours, that.colours);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(colours);
    }

    @Override
    public String toString() {
        return "palette of " + colours.length + " colours";
    }
}
