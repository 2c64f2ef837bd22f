package org.asyndgan.core.protocol;

import org.asyndgan.base.FloatTensor;
import org.asyndgan.imaging.image.LabelMap;

/**
 * An image drawn from one of a few masks that are the same at every step, for people to look at.
 * Nothing is decided by it.
 *
 * @param generatedBy the weights that drew it
 * @param probe number of the mask among the probes, 0 … {@value #MAX_COUNT} - 1
 * @param site whose mask it is
 * @param labels the mask
 * @param image in [-1, 1], shape [C, H, W]
 */
public record Preview(GeneratorVersion generatedBy, int probe, SiteId site, LabelMap labels, FloatTensor image) {

    /** The most probes a run has. */
    public static final int MAX_COUNT = 64;

    public Preview {
        if (probe < 0 || probe >= MAX_COUNT) {
            throw new IllegalArgumentException(
                    "Probe " + probe + " is not among the " + MAX_COUNT + " that a run may have");
        }
        if (image.dim(1) != labels.height() || image.dim(2) != labels.width()) {
            throw new IllegalArgumentException("A preview has an image " + image + " for " + labels);
        }
    }

    /** The record's key: the latest record of a probe and step is kept. */
    public String key() {
        return probe + "@" + generatedBy.step();
    }
}
