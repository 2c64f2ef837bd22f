package org.asyndgan.protocol;

import org.asyndgan.base.FloatTensor;
import org.asyndgan.imaging.image.LabelMap;

/**
 * An image generated from one of a few fixed masks (probes), for visual inspection. It does not affect training.
 *
 * @param generatedBy the weights that generated it
 * @param probe number of the mask among the probes, 0 … {@value #MAX_COUNT} - 1
 * @param site the site that shared the mask
 * @param image in [-1, 1], shape [C, H, W]
 */
public record Preview(GeneratorVersion generatedBy, int probe, SiteId site, LabelMap labels, FloatTensor image) {

    /** Maximum number of probes per run. */
    public static final int MAX_COUNT = 64;

    public Preview {
        if (probe < 0 || probe >= MAX_COUNT) {
            throw new IllegalArgumentException(
                    "Probe " + probe + " is out of range; a run has at most " + MAX_COUNT + " probes");
        }
        if (image.dim(1) != labels.height() || image.dim(2) != labels.width()) {
            throw new IllegalArgumentException("Preview image " + image + " does not match the size of " + labels);
        }
    }

    /** Returns the record key, which identifies the probe and the step. */
    public String key() {
        return probe + "@" + generatedBy.step();
    }
}
