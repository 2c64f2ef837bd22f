package org.asyndgan.protocol;

/**
 * The mask and orientation used for one synthetic image.
 *
 * @param mask the id under which the site published the mask
 * @param flip element of the dihedral group of the square applied to the mask, 0 (none) … 7
 */
public record MaskUse(String mask, int flip) {

    public MaskUse {
        if (flip < 0 || flip > 7) {
            throw new IllegalArgumentException(
                    "Flip " + flip + " of mask " + mask + " is out of range; it must be 0 to 7");
        }
    }
}
