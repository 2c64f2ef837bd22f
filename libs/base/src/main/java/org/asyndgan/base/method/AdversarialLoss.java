package org.asyndgan.base.method;

/** GAN losses on each discriminator logit z. */
public enum AdversarialLoss {
    /**
     * Binary cross-entropy with logits (Goodfellow et al. 2014): real log(1 + e⁻ᶻ), synthetic log(1 + eᶻ). The
     * generator minimises log(1 + e⁻ᶻ), the non-saturating form.
     */
    CROSS_ENTROPY,
    /** Least squares (Mao et al. 2017): real (z − 1)², synthetic z²; the generator minimises (z − 1)². */
    LEAST_SQUARES,
    /** Hinge (Lim and Ye 2017): real max(0, 1 − z), synthetic max(0, 1 + z); the generator minimises −z. */
    HINGE
}
