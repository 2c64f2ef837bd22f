package org.asyndgan.imaging.file;

import java.util.Optional;

/**
 * The header of an image file.
 *
 * @param height after applying the orientation, in pixels
 * @param width after applying the orientation, in pixels
 * @param colours 1 or 3, without alpha; 3 also for a palette with colours
 * @param samples stored samples per pixel, including alpha
 * @param bytes per decoded sample
 * @param palette of an indexed image
 */
public record ImageHeader(
        int height,
        int width,
        int colours,
        int samples,
        int bytes,
        Optional<Palette> palette,
        Orientation orientation) {

    /** Bytes of the decoded file in memory. */
    public long decodedBytes() {
        return (long) height * width * samples * bytes;
    }
}
