/**
 * Metrics of synthetic images.
 *
 * <p>{@code KernelDistance} compares synthetic with real images by {@code RandomFeatures}.
 */
package org.asyndgan.imaging.metric;
