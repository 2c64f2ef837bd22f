package org.asyndgan.segmentation.prediction;

import java.io.UncheckedIOException;
import java.nio.file.Path;

/** A file format that can be segmented. */
public interface ImageKind {

    /** The format's name in messages, such as "PNG, TIFF or JPEG". */
    String description();

    /** Returns whether the file name indicates this format. */
    boolean matches(Path file);

    /** Returns the name of the mask file for an image file. */
    String mask(Path file);

    /**
     * Predicts the mask for an image file and writes it.
     *
     * @param to the output file; its parent folder is created if necessary
     * @throws UncheckedIOException if the mask cannot be written
     */
    void segment(Path file, Segmenter network, Path to);
}
