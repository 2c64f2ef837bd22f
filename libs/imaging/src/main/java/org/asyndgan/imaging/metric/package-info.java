/**
 * Metrics of synthetic images.
 *
 * <p>{@code KernelDistance} and {@code Variety} compare synthetic with real images by {@code RandomFeatures}.
 * {@code GridPattern} detects checkerboard artefacts.
 */
package org.asyndgan.imaging.metric;
