package org.asyndgan.discriminator.algorithm;

import org.asyndgan.discriminator.algorithm.copycheck.CopyCheck;
import org.asyndgan.discriminator.algorithm.gradient.SiteDiscriminator;

/**
 * The contents of a site's snapshot apart from the weights and the optimiser's state.
 *
 * @param number the site's own count of its snapshots, by which they are ordered
 * @param position next offset to read in the log of batches
 * @param lostReplays how often the batches that a replay needed had been deleted
 * @param draftAnswers gradients that the denoiser has computed
 */
public record SiteState(
        long number,
        long position,
        int lostReplays,
        long draftAnswers,
        SiteDiscriminator.State discriminator,
        CopyCheck.State copyCheck) {}
