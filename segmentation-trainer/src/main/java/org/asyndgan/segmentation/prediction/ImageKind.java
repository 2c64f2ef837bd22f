package org.asyndgan.segmentation.prediction;

import java.io.UncheckedIOException;
import java.nio.file.Path;

/** A file format that can be segmented. */
public interface ImageKind {

    /** The format's name in messages, such as "PNG, TIFF or JPEG". */
    String words();

    /** Says whether a file is of this kind, by its name. */
    boolean matches(Path file);

    /** The name of a file's mask. */
    String mask(Path file);

    /**
     * Finds the mask of a file.
     *
     * @param to a new file in a folder that may have to be made
     * @throws UncheckedIOException if the mask cannot be written
     */
    void segment(Path file, Segmenter network, Path to);
}
