package org.asyndgan.protocol;

/**
 * The place of a shared mask in its volume.
 *
 * @param volume an id that reveals nothing about the file or patient without the site's secret
 * @param index the slice number, from 0
 * @param spacing the distance between the volume's slices, in mm
 */
public record SlicePosition(long volume, int index, double spacing) {

    public SlicePosition {
        if (index < 0 || !isSpacing(spacing)) {
            throw new IllegalArgumentException("Slice " + index + " with a spacing of " + spacing
                    + " mm is out of range; the index must be 0 or more, and the spacing 0.0001 to 1000");
        }
    }

    static boolean isSpacing(double millimetres) {
        return millimetres >= 1e-4 && millimetres <= 1000;
    }
}
