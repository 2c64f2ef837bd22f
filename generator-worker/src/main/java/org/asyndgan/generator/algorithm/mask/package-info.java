/**
 * The sites' masks.
 *
 * <p>{@code MaskLibrary} stores the masks that the sites have shared, and selects those of each batch.
 */
package org.asyndgan.generator.algorithm.mask;
