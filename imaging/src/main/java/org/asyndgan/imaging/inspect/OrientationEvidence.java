package org.asyndgan.imaging.inspect;

import java.util.Collection;
import org.asyndgan.imaging.dataset.Augmentation;

/**
 * Evidence that images have a fixed orientation, as heads do and cells do not. Each image is correlated with those of
 * other patients: unchanged, flipped vertically and rotated.
 *
 * @param images the number compared; 0 if there is only one patient
 * @param overUpsideDown images that match better unchanged than flipped
 * @param overTurned images that match better unchanged than rotated by 90°
 */
public record OrientationEvidence(int images, int overUpsideDown, int overTurned) {

    /** Separates the fractions measured on heads (at least 0.89 in brain_lgg) and on cells (at most 0.69). */
    private static final double MIN_SHARE = 0.75;

    /** The largest augmentation that keeps the orientation realistic. */
    static Augmentation symmetryOf(Collection<OrientationEvidence> sites) {
        int images = sites.stream().mapToInt(OrientationEvidence::images).sum();
        if (isSignificant(
                sites.stream().mapToInt(OrientationEvidence::overUpsideDown).sum(), images)) {
            return Augmentation.MIRROR;
        }
        return isSignificant(
                        sites.stream().mapToInt(OrientationEvidence::overTurned).sum(), images)
                ? Augmentation.FLIPS
                : Augmentation.DIHEDRAL;
    }

    /** The fraction must also exceed chance by two standard deviations, 1 / sqrt(n). */
    private static boolean isSignificant(int agreeing, int images) {
        return images > 0 && agreeing >= Math.max(MIN_SHARE, 0.5 + 1 / Math.sqrt(images)) * images;
    }
}
