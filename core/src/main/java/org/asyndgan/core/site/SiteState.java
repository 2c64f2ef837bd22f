package org.asyndgan.core.site;

import org.asyndgan.core.protocol.GeneratorVersion;

/**
 * The contents of a site's snapshot apart from the weights and Adam's moments.
 *
 * @param position next offset to read in the log of batches
 * @param steps optimiser steps of the discriminator, including its warm-up
 * @param answers gradients computed so far
 * @param lastAnswered the generator version of the last batch that was answered with a gradient
 */
public record SiteState(
        long position, long steps, long answers, GeneratorVersion lastAnswered, InputHashChain history) {}
