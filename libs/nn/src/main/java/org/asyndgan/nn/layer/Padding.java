package org.asyndgan.nn.layer;

/** The padding mode of a convolution. */
public enum Padding {
    ZERO,
    /** Reflection without repeating the edge pixel: c b | a b c d | c b. */
    REFLECT
}
