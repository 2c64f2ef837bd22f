package org.asyndgan.discriminator.algorithm.denoiser;

/**
 * What the {@link StyleCheck} has decided. A site stores this and not the measurement, so that new limits cannot change the
 * verdict on a denoiser from which it has answered.
 *
 * @param description for the site's own staff. Its numbers must not leave the site
 */
record StyleVerdict(boolean passes, String description) {}
