package org.asyndgan.core.site;

import org.asyndgan.core.protocol.GeneratorVersion;

/**
 * What a site's snapshot holds beside weights and Adam's moments.
 *
 * @param position next offset to read in the log of batches
 * @param steps that the discriminator has taken
 * @param lastAnswered the generator's version in the last batch that got a gradient
 * @param highestStep the generator's highest step in such a batch
 */
public record SiteState(
        long position, long steps, GeneratorVersion lastAnswered, long highestStep, TrainingHistory history) {}
