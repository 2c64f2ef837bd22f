package org.asyndgan.protocol;

import org.asyndgan.base.FloatTensor;

/**
 * A site's answer to one {@link SyntheticBatch}.
 *
 * @param generatedBy the weights that generated the batch
 * @param gradient ∂L_j/∂ŷ, with the loss averaged over B and the patches; shape [B, C, H, W]
 */
public record SiteGradient(BatchId batch, GeneratorVersion generatedBy, FloatTensor gradient, SiteReport report)
        implements SiteAnswer {

    public SiteGradient withComputeMillis(long millis) {
        return new SiteGradient(batch, generatedBy, gradient, report.withComputeMillis(millis));
    }

    /** Returns a copy whose report is {@link SiteReport#withoutRealImages}. */
    public SiteGradient withoutRealImages() {
        return new SiteGradient(batch, generatedBy, gradient, report.withoutRealImages());
    }
}
