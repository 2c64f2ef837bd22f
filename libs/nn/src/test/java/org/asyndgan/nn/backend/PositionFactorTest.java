package org.asyndgan.nn.backend;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** The changes that a checksum with these factors detects. */
class PositionFactorTest {

    private static final float[] NUMBERS = {0.5f, -2, 3, 0.25f, 0.25f, 0.25f};

    /** Computed in Python from what FoldRecord.avsc says of checksums. */
    @Test
    void givesTheChecksumThatTheJournalsSchemaDescribes() {
        assertThat(checksum(NUMBERS)).isEqualTo(6699339749871583232L);
    }

    @Test
    void isOdd() {
        for (int position = 0; position < 10_000; position++) {
            long factor = PositionFactor.at(position);
            assertThat(factor & 1).isOne();
        }
    }

    @Test
    void detectsASingleBitFlip() {
        for (int bit = 0; bit < Float.SIZE; bit++) {
            float[] changed = NUMBERS.clone();
            changed[1] = Float.intBitsToFloat(Float.floatToRawIntBits(changed[1]) ^ 1 << bit);

            assertThat(checksum(changed)).as("bit %d", bit).isNotEqualTo(checksum(NUMBERS));
        }
    }

    @Test
    void detectsSwappedValues() {
        assertThat(checksum(-2, 0.5f, 3, 0.25f, 0.25f, 0.25f)).isNotEqualTo(checksum(NUMBERS));
    }

    /** Differences of +1, -2 and +1 ulp, which would cancel with regular factors. */
    @Test
    void detectsRegularDifferences() {
        float[] changed = NUMBERS.clone();
        changed[3] = Math.nextUp(0.25f);
        changed[4] = Float.intBitsToFloat(Float.floatToRawIntBits(0.25f) - 2);
        changed[5] = Math.nextUp(0.25f);

        assertThat(checksum(changed)).isNotEqualTo(checksum(NUMBERS));
    }

    private static long checksum(float... numbers) {
        return new HeapVector(numbers).checksum();
    }
}
