/**
 * A site's part of the draft stage: it trains a denoiser on its own images, checks that it has not memorised them, and
 * answers draft batches from the frozen weights.
 *
 * <p>Read {@link org.asyndgan.discriminator.algorithm.denoiser.DenoiserTraining} first, then
 * {@link org.asyndgan.discriminator.algorithm.denoiser.ReconstructionAttack} and
 * {@link org.asyndgan.discriminator.algorithm.denoiser.SiteDenoiser}. Only the answers leave the site.
 */
package org.asyndgan.discriminator.algorithm.denoiser;
