/**
 * A site's side of the algorithm. It reaches Kafka only through {@code SiteInbox} and {@code SiteOutbox}, which never
 * carry real images, file names or weights.
 *
 * <p>Read {@link org.asyndgan.discriminator.algorithm.SiteLoop} first. It publishes what {@code outgoing} selects, and
 * answers each batch with what {@code gradient} computes. {@code copycheck} stops the answers if the generator copies
 * the site's images, and {@code secret} hides the site's random choices from the centre.
 */
package org.asyndgan.discriminator.algorithm;
