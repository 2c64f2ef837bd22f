/**
 * Metrics of segmentations and of synthetic images. Lengths are in pixels unless a spacing is given.
 *
 * <p>{@code SegmentationScorer} computes Dice, sensitivity, specificity, HD95 and object-level metrics.
 * {@code KernelDistance} and {@code Variety} compare synthetic with real images by {@code RandomFeatures}.
 * {@code GridPattern} detects checkerboard artefacts.
 */
package org.asyndgan.imaging.metric;
