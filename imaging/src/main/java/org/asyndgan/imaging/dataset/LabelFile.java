package org.asyndgan.imaging.dataset;

import java.awt.image.BufferedImage;
import java.awt.image.DataBuffer;
import java.awt.image.IndexColorModel;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import org.asyndgan.imaging.image.LabelMap;

/** Writes label maps as greyscale or indexed PNG files. */
public final class LabelFile {

    private static final int MAX_BYTE = 255;
    private static final int BITS = 8;

    private LabelFile() {}

    /**
     * Writes the label values, in 8 bits if the whole table fits, otherwise 16. Creates parent folders.
     *
     * @throws UncheckedIOException if it cannot be written
     */
    public static void write(Path file, LabelMap labels, ClassTable classes) {
        // Use the same bit depth for all masks of a table, whichever classes they contain.
        boolean isWide = classes.values().get(classes.classes() - 1) > MAX_BYTE;
        PngFile.write(file, classes.valuesOf(labels), 1, labels.height(), labels.width(), isWide);
    }

    /**
     * Writes the class indices with a colour palette. Creates parent folders.
     *
     * @param colours 24-bit RGB per class; at least one must not be grey
     * @throws UncheckedIOException if it cannot be written
     */
    public static void writeColoured(Path file, LabelMap labels, int[] colours) {
        var palette = new IndexColorModel(BITS, colours.length, colours, 0, false, -1, DataBuffer.TYPE_BYTE);
        var image = new BufferedImage(labels.width(), labels.height(), BufferedImage.TYPE_BYTE_INDEXED, palette);
        for (int p = 0; p < labels.size(); p++) {
            image.getRaster().setSample(p % labels.width(), p / labels.width(), 0, labels.at(p));
        }
        PngFile.write(file, image);
    }
}
