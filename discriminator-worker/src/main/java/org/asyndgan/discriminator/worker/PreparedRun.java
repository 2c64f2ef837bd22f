package org.asyndgan.discriminator.worker;

import java.util.List;
import java.util.Optional;
import org.asyndgan.discriminator.algorithm.copycheck.CopyCheck;
import org.asyndgan.discriminator.algorithm.outgoing.SharedMasks;
import org.asyndgan.discriminator.approval.MaskExamples;
import org.asyndgan.imaging.image.LabelMap;

/** What a site derives from all its images for one run. It is kept across reviews and reconnections. Not thread-safe. */
final class PreparedRun {

    private final SiteImages images;
    private final SharedMasks masks;
    private final List<LabelMap> examples;
    private final CopyCheck.Mode mode;
    private Optional<CopyCheck> copyCheck = Optional.empty();

    PreparedRun(SiteImages images, SharedMasks masks, CopyCheck.Mode mode) {
        this.images = images;
        this.masks = masks;
        this.examples = MaskExamples.select(masks.all());
        this.mode = mode;
    }

    /** Whether neither the run nor the data has changed. */
    boolean isValidFor(SiteImages current) {
        return images.run().equals(current.run())
                && images.dataset().hasSameImagesAs(current.dataset())
                && images.cases().cases().equals(current.cases().cases());
    }

    SiteImages images() {
        return images;
    }

    SharedMasks masks() {
        return masks;
    }

    List<LabelMap> examples() {
        return examples;
    }

    /** Returns a check that has seen no batch. The index is built at the first call, so never for an unapproved run. */
    Optional<CopyCheck> newCopyCheck() {
        if (copyCheck.isEmpty()) {
            copyCheck = CopyCheck.of(mode, images.run(), masks);
        }
        return copyCheck.map(CopyCheck::restarted);
    }
}
