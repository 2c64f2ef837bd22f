package org.asyndgan.nn.backend;

/**
 * The multipliers of the weight checksum: a pseudo-random odd 64-bit number per position, the same on every backend.
 *
 * <p>The checksum is Σ_p bits_p · factor_p mod 2⁶⁴, where bits_p is the float's 32 bits as a signed integer. It does
 * not depend on the summation order. A single changed value is always detected, because the factors are odd. Several
 * changes collide with a probability of about 2⁻⁶³ for rounding differences, and 2⁻³² at worst (sign bits only).
 * Regular factors such as 2p + 1 would miss adjacent differences of +1, -2, +1. The checksum is not cryptographic.
 */
public final class PositionFactor {

    private PositionFactor() {}

    public static long at(int position) {
        long mixed = position * 0x9E3779B97F4A7C15L;
        return (mixed ^ (mixed >>> 32)) * 0xBF58476D1CE4E5B9L | 1;
    }
}
