/**
 * A site's side of the algorithm.
 *
 * <p>{@code SiteLoop} answers each batch with the gradient that {@code SiteDiscriminator} computes. {@code SharedMasks}
 * and {@code RealSamples} supply the data, {@code DpSgdStep} implements DP-SGD, and {@code LocalSite} combines them.
 * All I/O uses {@code SiteInbox} and {@code SiteOutbox}, which never carry real images, file names or weights.
 */
package org.asyndgan.core.site;
