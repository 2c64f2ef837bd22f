package org.asyndgan.nn.layer;

/** The padding mode of a convolution. */
public enum Padding {
    ZERO,
    /** The image mirrored at its outermost pixels, which are not repeated: c b | a b c d | c b. */
    REFLECT
}
