package org.asyndgan.imaging.inspect;

import java.util.Collection;
import org.asyndgan.imaging.image.Augmentation;
import org.asyndgan.imaging.profile.ProfileLimits;

/**
 * Evidence that images have a fixed orientation, as head scans do, unlike images of cells. Each image is correlated
 * with those of other patients: unchanged, flipped vertically and rotated.
 *
 * @param images the number of images compared; 0 if there is only one patient
 * @param overUpsideDown how many images match better unchanged than flipped
 * @param overTurned how many images match better unchanged than rotated by 90°
 */
public record OrientationEvidence(int images, int overUpsideDown, int overTurned) {

    /** The threshold lies between the fractions measured on head scans (≥ 0.89 in brain_lgg) and on cells (≤ 0.69). */
    private static final double MIN_SHARE = 0.75;

    static final OrientationEvidence NONE = new OrientationEvidence(0, 0, 0);

    public OrientationEvidence {
        ProfileLimits.requireRange("images", images, 0, OrientationSurvey.MAX_THUMBNAILS);
        ProfileLimits.requireRange("overUpsideDown", overUpsideDown, 0, images);
        ProfileLimits.requireRange("overTurned", overTurned, 0, images);
    }

    /** Returns the strongest augmentation that keeps the orientation realistic. */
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

    /** Whether the fraction reaches the threshold and exceeds chance by two standard deviations, 1 / sqrt(n). */
    private static boolean isSignificant(int agreeing, int images) {
        return images > 0 && agreeing >= Math.max(MIN_SHARE, 0.5 + 1 / Math.sqrt(images)) * images;
    }
}
