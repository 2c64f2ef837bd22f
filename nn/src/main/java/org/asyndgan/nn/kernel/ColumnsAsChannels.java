package org.asyndgan.nn.kernel;

/**
 * Packs kernel columns into channels when there are too few channels to fill a SIMD register. For example, 7 × 7 on 1
 * channel becomes 7 × 1 on 7 channels, each shifted by one column.
 *
 * <p>This is 2.7 to 4.5 times faster for a 7 × 7 convolution between 1 and 32 channels on 64 × 64 images.
 */
public enum ColumnsAsChannels {
    /** Input channel c and column v become input channel c · k + v. */
    INPUTS,
    /** Column v and output channel o become output channel v · O + o. */
    OUTPUTS
}
