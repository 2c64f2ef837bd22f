/**
 * Trains the site's discriminator on its private images, and computes the gradient for each synthetic batch.
 *
 * <p>Read {@code SiteDiscriminator} first. {@code RealSamples} supplies its real images.
 */
package org.asyndgan.discriminator.algorithm.gradient;
