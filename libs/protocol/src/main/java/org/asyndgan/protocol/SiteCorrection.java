package org.asyndgan.protocol;

import org.asyndgan.base.FloatTensor;

/**
 * A site's correction of one {@link SyntheticBatch}: its discriminator's gradient, or its denoiser's images.
 *
 * @param generatedBy the weights that generated the batch
 * @param values ∂L_j/∂ŷ, with the loss averaged over B and the patches; shape [B, C, H, W]. For a draft
 *     batch it is the denoised image D(x) in [-1, 1], which is x plus the gradient of the site's log density scaled by the
 *     noise's covariance (Tweedie's formula), and NaN wherever the site knows nothing: in channels that it lacks and in
 *     pixels that it has not labelled
 */
public record SiteCorrection(BatchId batch, GeneratorVersion generatedBy, FloatTensor values, SiteReport report)
        implements SiteAnswer {

    /** Returns a copy whose report is {@link SiteReport#withoutRealImages}. */
    public SiteCorrection withoutRealImages() {
        return new SiteCorrection(batch, generatedBy, values, report.withoutRealImages());
    }
}
