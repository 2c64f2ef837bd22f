package org.asyndgan.imaging.annotation;

import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.stream.LongStream;
import org.asyndgan.base.Sha256;

/** Hashes the points of a structure, in any order. */
final class ShapeHash {

    private static final int HASH_BYTES = 6;

    /** Coordinates count in hundredths of a millimetre, so that storing them with other digits changes nothing. */
    private static final double UNITS_PER_MM = 100;

    /** No coordinate with few decimals lies on the border between two units. */
    private static final double BORDER = 0.4999371;

    private static final long MIXER = 0x9e3779b97f4a7c15L;

    private long sum;

    void add(double x, double y, double z) {
        sum += mixed(mixed(mixed(units(x)) + units(y)) + units(z));
    }

    private static long units(double mm) {
        return (long) Math.floor(mm * UNITS_PER_MM + BORDER);
    }

    private static long mixed(long value) {
        long product = (value + 1) * MIXER;
        return (product ^ product >>> Integer.SIZE) * MIXER;
    }

    long sum() {
        return sum;
    }

    /** Combines the sums of several structures, in any order, into 12 hexadecimal digits. Empty ones do not count. */
    static String of(LongStream sums) {
        MessageDigest digest = Sha256.newDigest();
        sums.filter(sum -> sum != 0)
                .sorted()
                .forEach(sum -> digest.update(
                        ByteBuffer.allocate(Long.BYTES).putLong(sum).array()));
        return HexFormat.of().formatHex(digest.digest(), 0, HASH_BYTES);
    }
}
