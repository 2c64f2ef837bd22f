/**
 * Attacks on the parts of a run, which {@code AttackCommand} lists. Not part of the distribution.
 *
 * <p>The attacks on a denoiser are in {@code org.asyndgan.discriminator.attack}, because a hospital runs them with {@code audit}.
 */
package org.asyndgan.lab.attack;
