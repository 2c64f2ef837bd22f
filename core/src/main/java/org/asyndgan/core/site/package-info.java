/**
 * A site's side of the algorithm.
 *
 * <p>{@code SiteLoop} answers each batch with the gradient that {@code SiteDiscriminator} computes. {@code SharedMasks}
 * and {@code RealSamples} supply the data, {@code DpSgdStep} is DP-SGD, and {@code LocalSite} puts them together. Kafka
 * is behind the ports {@code SiteInbox} and {@code SiteOutbox}; no real image, file name or weight passes them.
 */
package org.asyndgan.core.site;
