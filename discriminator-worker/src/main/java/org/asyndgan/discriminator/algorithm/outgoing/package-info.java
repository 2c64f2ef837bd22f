/**
 * What a site publishes when it joins: its masks ({@code SharedMasks}) and the summary in its manifest.
 *
 * <p>Afterwards it sends only answers, which are gradients or denoised synthetic images. They all leave through {@code
 * SiteLoop.send}.
 */
package org.asyndgan.discriminator.algorithm.outgoing;
