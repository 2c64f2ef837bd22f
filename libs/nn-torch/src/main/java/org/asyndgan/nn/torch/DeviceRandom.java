package org.asyndgan.nn.torch;

import java.util.stream.LongStream;
import org.asyndgan.base.CounterRandom;
import org.asyndgan.nn.layer.Dropout;
import org.bytedeco.pytorch.Scalar;
import org.bytedeco.pytorch.Tensor;
import org.bytedeco.pytorch.global.torch.ScalarType;

/**
 * Samples random numbers on the device.
 *
 * <p>Evaluates the SplitMix64 of {@link CounterRandom} for all positions at once. Each 64-bit word gives four 16-bit
 * numbers, in little-endian order.
 */
final class DeviceRandom {

    private static final int LANES = 4;
    private static final Scalar GOLDEN = constant(0x9E3779B97F4A7C15L);
    private static final Scalar FIRST_FACTOR = constant(0xBF58476D1CE4E5B9L);
    private static final Scalar SECOND_FACTOR = constant(0x94D049BB133111EBL);

    /** Flipping the sign bits makes signed comparison follow the unsigned order. */
    private static final Scalar HIGHEST_BITS = constant(0x8000800080008000L);

    private static final int LOWEST = Short.MIN_VALUE;

    private DeviceRandom() {}

    private static Scalar constant(long value) {
        return new Scalar(value).retainReference();
    }

    /**
     * Returns the dropout scale factor of each element of a batch, bit-identical to {@link Dropout#sampleMask}.
     *
     * @param elements the element count of one sample
     * @return [B, elements]
     */
    static Tensor dropoutFactors(Libtorch libtorch, Dropout layer, long[] sampleSeeds, long elements) {
        long[] starts = LongStream.of(sampleSeeds)
                .map(seed -> new CounterRandom(seed, layer.number()).start())
                .toArray();
        return shorts(libtorch, starts, elements)
                .ge(new Scalar((double) layer.threshold() + LOWEST))
                .to(libtorch.type())
                .mul_(new Scalar(layer.kept()));
    }

    /** Returns uniform signed 16-bit integers, with one row of this length per initial state. */
    static Tensor shorts(Libtorch libtorch, long[] starts, long elements) {
        long words = (elements + LANES - 1) / LANES;
        Tensor state = libtorch.count(words).mul_(GOLDEN).add(libtorch.upload(starts, starts.length, 1));
        Tensor bits =
                xorShift(xorShift(xorShift(state, 30).mul_(FIRST_FACTOR), 27).mul_(SECOND_FACTOR), 31);
        return bits.bitwise_xor_(HIGHEST_BITS).view(ScalarType.Short).narrow(1, 0, elements);
    }

    /** Computes z ^ (z >>> distance). libtorch's shift is arithmetic, so the sign bits are masked out. */
    private static Tensor xorShift(Tensor z, int distance) {
        Tensor shifted = z.bitwise_right_shift(new Scalar((long) distance)).bitwise_and_(new Scalar(-1L >>> distance));
        return z.bitwise_xor_(shifted);
    }
}
