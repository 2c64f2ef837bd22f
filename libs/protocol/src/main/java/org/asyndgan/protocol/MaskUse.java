package org.asyndgan.protocol;

import java.util.SplittableRandom;
import org.asyndgan.imaging.image.Crop;
import org.asyndgan.imaging.image.Dihedral;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.imaging.image.Unlabelled;

/**
 * The mask, orientation and patch of one image. The mask is first flipped, and the patch is then cut from the result.
 *
 * @param mask the id under which the site published the mask
 * @param flip element of the dihedral group of the square applied to the mask, 0 (none) … 7
 * @param top the first row of the patch in the flipped mask; its side is {@link RunGeometry#patchSize}
 * @param left the first column of that patch
 */
public record MaskUse(String mask, int flip, int top, int left) {

    public MaskUse {
        if (flip < 0 || flip > 7) {
            throw new IllegalArgumentException(
                    "Flip " + flip + " of mask " + mask + " is out of range; it must be 0 to 7");
        }
        if (top < 0 || left < 0) {
            throw new IllegalArgumentException(
                    "The patch at row " + top + ", column " + left + " must start inside mask " + mask);
        }
    }

    /** Creates the use of a whole mask, or of its top left patch. */
    public MaskUse(String mask, int flip) {
        this(mask, flip, 0, 0);
    }

    /** The patch in the flipped mask. It lies inside the mask only if it {@link #fits}. */
    public Crop patch(RunSettings run) {
        return new Crop(top, left, run.geometry().patchSize());
    }

    /** The same patch in the mask as it was shared, before the flip. */
    public Crop sourcePatch(RunSettings run) {
        return new Dihedral(flip).inverse().of(patch(run), run.image().size());
    }

    /** Whether the patch lies inside the run's masks. */
    public boolean fits(RunSettings run) {
        return Math.max(top, left) <= run.image().size() - run.geometry().patchSize();
    }

    /**
     * Returns the same mask and flip with a {@linkplain Crop#classFirst newly sampled} patch. Real and synthetic patches
     * both come from here, so that a discriminator cannot tell them apart by their masks.
     *
     * @param labels the whole mask, before the flip
     * @param unlabelled its unknown pixels, also before the flip
     */
    public MaskUse withRandomPatch(RunSettings run, LabelMap labels, Unlabelled unlabelled, SplittableRandom random) {
        Crop patch = new Dihedral(flip)
                .of(
                        Crop.classFirst(labels, unlabelled, run.geometry().patchSize(), random),
                        run.image().size());
        return new MaskUse(mask, flip, patch.top(), patch.left());
    }
}
