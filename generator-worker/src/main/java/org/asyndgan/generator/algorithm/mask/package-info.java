/**
 * The sites' masks, and new masks for the synthetic data set.
 *
 * <p>{@code MaskLibrary} stores the masks that the sites have shared. {@code MaskModel} generates new ones from them.
 * Axes are ordered slice, row, column; a picture is a volume with one slice.
 */
package org.asyndgan.generator.algorithm.mask;
