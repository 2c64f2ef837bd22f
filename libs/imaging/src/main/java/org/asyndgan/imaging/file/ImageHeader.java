package org.asyndgan.imaging.file;

import java.util.Optional;

/**
 * The header of an image file.
 *
 * @param height the height after applying the orientation, in pixels
 * @param width the width after applying the orientation, in pixels
 * @param colours 1 or 3, without alpha; 3 also for a palette with colours
 * @param decodedBytes the size of the decoded image in memory
 * @param palette the palette, if the image is indexed
 */
public record ImageHeader(
        int height, int width, int colours, long decodedBytes, Optional<Palette> palette, Orientation orientation) {}
