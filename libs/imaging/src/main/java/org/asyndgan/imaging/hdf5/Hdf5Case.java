package org.asyndgan.imaging.hdf5;

/**
 * The slices of one patient, or a single image, with their labels.
 *
 * @param patient the patient id; it never leaves the site
 * @param split {@code train} or {@code test}, case-insensitive; empty if the source has none
 * @param channels 1, or 3 for colour
 * @param images [slices][C · H · W], row-major, in any unit
 * @param labels [slices][H · W], integers in 0 … 65535
 */
@SuppressWarnings("ArrayRecordComponent") // handed from reader to writer, never compared
record Hdf5Case(
        String patient, String split, int channels, int height, int width, float[][] images, float[][] labels) {}
