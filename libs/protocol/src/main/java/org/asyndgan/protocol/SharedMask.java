package org.asyndgan.protocol;

import java.util.Optional;
import java.util.Set;
import org.asyndgan.imaging.image.Crop;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.imaging.image.PackedLabels;

/**
 * A mask that a site shares with the generator.
 *
 * @param id unique in the run; reveals nothing about the file or patient without the site's secret
 * @param patch the part of the mask that is used in training, chosen by the site
 * @param slice empty for a picture, or if the site withholds the order of its slices
 * @param incomplete the classes that the real image may show where the mask does not have them
 */
public record SharedMask(
        SiteId site, String id, LabelMap labels, Crop patch, Optional<SlicePosition> slice, Set<Integer> incomplete) {

    /** The budget for the {@link #packedBytes} of one site. */
    public static final long MAX_BYTES_PER_SITE = 4L << 30;

    private static final int MAX_MASKS = 200_000;
    private static final long MAX_PIXELS = MAX_MASKS * 512L * 512;

    public SharedMask {
        if (incomplete.stream().anyMatch(k -> k < 1 || k >= labels.classes())) {
            throw new IllegalArgumentException(
                    "The incomplete classes of a mask must be from 1 to " + (labels.classes() - 1));
        }
        incomplete = Set.copyOf(incomplete);
    }

    /** Creates a fully annotated mask. */
    public SharedMask(SiteId site, String id, LabelMap labels, Crop patch, Optional<SlicePosition> slice) {
        this(site, id, labels, patch, slice, Set.of());
    }

    /** Creates the mask of a picture that is trained on whole. */
    public SharedMask(SiteId site, String id, LabelMap labels) {
        this(site, id, labels, new Crop(0, 0, labels.height()), Optional.empty());
    }

    /** The maximum number of masks per site: 200,000 up to 512 x 512 pixels, and as many pixels in larger masks. */
    public static int maxPerSite(RunSettings run) {
        return (int) Math.min(
                MAX_MASKS, MAX_PIXELS / run.image().size() / run.image().size());
    }

    /** The labels inside the patch. */
    public LabelMap patchLabels() {
        return patch.of(labels);
    }

    /** The size of the labels on the generator's disk. */
    public int packedBytes() {
        return PackedLabels.of(labels).bytes();
    }
}
