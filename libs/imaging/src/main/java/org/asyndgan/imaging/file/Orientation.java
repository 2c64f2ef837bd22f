package org.asyndgan.imaging.file;

import org.asyndgan.imaging.image.Dihedral;

/**
 * The Orientation tag of TIFF 6.0 and EXIF.
 *
 * @param tag 1 to 8; any other value means upright, as 1 does
 */
public record Orientation(int tag) {

    /** The {@link Dihedral#element} of the tags 1 to 8. */
    private static final int[] ELEMENTS = {0, 4, 2, 6, 5, 3, 7, 1};

    public boolean isUpright() {
        return tag <= 1 || tag > ELEMENTS.length;
    }

    /** The transform from stored to displayed pixels. */
    Dihedral transform() {
        return isUpright() ? Dihedral.IDENTITY : new Dihedral(ELEMENTS[tag - 1]);
    }
}
