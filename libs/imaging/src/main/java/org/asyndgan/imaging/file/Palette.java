package org.asyndgan.imaging.file;

import java.awt.image.IndexColorModel;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;

/** The colours of an indexed image, by index, without transparency. */
public record Palette(List<Integer> entries) {

    static Palette of(IndexColorModel model) {
        return new Palette(IntStream.range(0, model.getMapSize())
                .mapToObj(i -> model.getRGB(i) & 0xFF_FFFF)
                .toList());
    }

    public int size() {
        return entries.size();
    }

    /** The number of distinct colours. */
    public int colours() {
        return (int) entries.stream().distinct().count();
    }

    /** The red (0), green (1) or blue (2) value of an entry. */
    int sample(int index, int channel) {
        return (entries.get(index) >> (16 - 8 * channel)) & 0xFF;
    }

    /** Whether any entry is not grey. A colour palette encodes classes; a grey palette encodes intensities. */
    public boolean isColoured() {
        return entries.stream()
                .anyMatch(colour -> (colour >> 16) != (colour & 0xFF) || (colour >> 8 & 0xFF) != (colour & 0xFF));
    }

    /** Whether both palettes have this index, with the same colour. */
    public boolean agreesAt(int index, Palette other) {
        return index < entries.size()
                && index < other.entries.size()
                && entries.get(index).equals(other.entries.get(index));
    }

    /** Returns the colour in the form {@code #ff0000}, or "nothing" if the index is out of range. */
    public String colour(int index) {
        return index < entries.size() ? String.format(Locale.ROOT, "#%06x", entries.get(index)) : "nothing";
    }
}
