package org.asyndgan.imaging.file;

import java.util.Optional;

/**
 * The header of an image file.
 *
 * @param height the height after applying the orientation, in pixels
 * @param width the width after applying the orientation, in pixels
 * @param colours 1 or 3, without alpha; 3 also for a palette with colours
 * @param samples stored samples per pixel, including alpha
 * @param bytes the number of bytes per decoded sample
 * @param palette the palette, if the image is indexed
 */
public record ImageHeader(
        int height,
        int width,
        int colours,
        int samples,
        int bytes,
        Optional<Palette> palette,
        Orientation orientation) {

    /** Returns the size of the decoded image in memory, in bytes. */
    public long decodedBytes() {
        return (long) height * width * samples * bytes;
    }
}
