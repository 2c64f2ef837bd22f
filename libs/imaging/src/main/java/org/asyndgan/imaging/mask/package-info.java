/**
 * Compares new masks with real ones.
 *
 * <p>{@code MaskMeasures} describes one mask, {@code MaskLimits} decides whether it resembles the real ones, and
 * {@code MaskComparison} compares whole sets.
 */
package org.asyndgan.imaging.mask;
