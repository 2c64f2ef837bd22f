package org.asyndgan.base;

/**
 * A counter-based random generator: each number is a pure function of seed, stream and position, so it does not depend
 * on call order, thread or machine.
 *
 * <p>Uses SplitMix64 (Steele, Lea and Flood 2014), initialised with a hash of the seed and the stream.
 */
public final class CounterRandom {

    private static final long GOLDEN = 0x9E3779B97F4A7C15L;
    private static final int FRACTION_BITS = 53;

    private final long start;

    /** Creates one of a seed's independent streams, selected for example by a layer's index. */
    public CounterRandom(long seed, long stream) {
        this.start = Seed.mix(seed ^ Seed.mix(stream + GOLDEN));
    }

    /** The state before position 0, for a device that computes {@link #bits} itself. */
    public long start() {
        return start;
    }

    /** Returns the 64 random bits at a position. */
    public long bits(long position) {
        return Seed.mix(start + (position + 1) * GOLDEN);
    }

    /** Returns a uniformly distributed number in [0, 1). */
    public double uniform(long position) {
        return (bits(position) >>> (Long.SIZE - FRACTION_BITS)) * 0x1p-53;
    }

    /** Returns a standard normal number (Box and Muller 1958). StrictMath gives the same bits on every JDK. */
    public double gaussian(long position) {
        double radius = StrictMath.sqrt(-2 * StrictMath.log(1 - uniform(2 * position)));
        return radius * StrictMath.cos(2 * Math.PI * uniform(2 * position + 1));
    }
}
