package org.asyndgan.protocol;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.asyndgan.imaging.image.FieldOfView;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.imaging.image.PackedLabels;

/**
 * A mask that a site shares with the generator.
 *
 * @param id unique in the run; reveals nothing about the file or patient without the site's secret
 * @param slice empty for a picture, or if the site withholds the order of its slices
 * @param incomplete the classes that the real image may show where the mask does not have them
 * @param unknown 1 at each pixel that the discriminator ignores, so that no patch is placed there; empty if there is
 *     none, or if the run has no patches
 * @param fieldOfView the part of the mask that is not padding; a site without body masks mirrors it into the rest
 * @param isCommonSize whether enough patients of the site have this field of view for it to be published
 * @param patients for each class, the count over all masks of the site; classes beyond its end have none. Every mask
 *     repeats it, so it does not tell whose mask this is, and the masks that a site has joined with fix its counts
 * @param isGreySite whether the run has colours, but none of the site's training images has any; every mask repeats it
 */
public record SharedMask(
        SiteId site,
        String id,
        LabelMap labels,
        Optional<SlicePosition> slice,
        Set<Integer> incomplete,
        Optional<LabelMap> unknown,
        FieldOfView fieldOfView,
        boolean isCommonSize,
        List<PatientCount> patients,
        boolean isGreySite) {

    /** The budget for the {@link #packedBytes} of one site. */
    public static final long MAX_BYTES_PER_SITE = 4L << 30;

    private static final int MAX_MASKS = 200_000;
    private static final long MAX_PIXELS = MAX_MASKS * 512L * 512;

    public SharedMask {
        if (incomplete.stream().anyMatch(k -> k < 1 || k >= labels.classes())) {
            throw new IllegalArgumentException(
                    "The incomplete classes of a mask must be from 1 to " + (labels.classes() - 1));
        }
        if (patients.size() > labels.classes()) {
            throw new IllegalArgumentException(
                    "A mask with " + labels.classes() + " classes has " + patients.size() + " patient counts");
        }
        fieldOfView.requireInside(labels);
        incomplete = Set.copyOf(incomplete);
        patients = List.copyOf(patients);
    }

    /** The maximum number of masks per site: 200,000 up to 512 x 512 pixels, and as many pixels in larger masks. */
    public static int maxPerSite(RunSettings run) {
        return (int) Math.min(
                MAX_MASKS, MAX_PIXELS / run.image().size() / run.image().size());
    }

    /** The size of the labels and the unknown pixels on the generator's disk. */
    public int packedBytes() {
        return PackedLabels.of(labels).bytes()
                + unknown.map(pixels -> PackedLabels.of(pixels).bytes()).orElse(0);
    }
}
