/**
 * Compares the shapes in two sets of masks, such as real and generated ones. Read {@code MaskComparison} first.
 */
package org.asyndgan.imaging.mask;
