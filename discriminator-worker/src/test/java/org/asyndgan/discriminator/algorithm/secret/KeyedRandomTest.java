package org.asyndgan.discriminator.algorithm.secret;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.junit.jupiter.api.Test;

class KeyedRandomTest {

    private static final byte[] SECRET = "0123456789abcdef0123456789abcdef".getBytes(StandardCharsets.US_ASCII);

    private final KeyedRandom keyedRandom = new KeyedRandom(SECRET);

    @Test
    void repeatsAStep() {
        assertThat(sample(keyedRandom, "pairs", 7)).isEqualTo(sample(new KeyedRandom(SECRET), "pairs", 7));
    }

    @Test
    void differsByStepPurposeAndSecret() {
        byte[] other = SECRET.clone();
        other[31]++;

        assertThat(sample(keyedRandom, "pairs", 7))
                .isNotEqualTo(sample(keyedRandom, "pairs", 8))
                .isNotEqualTo(sample(keyedRandom, "noise", 7))
                .isNotEqualTo(sample(new KeyedRandom(other), "pairs", 7));
    }

    /**
     * 100,000 numbers below 10: each occurs 10,000 times, within four standard deviations of √(100,000 · 0.1 · 0.9) =
     * 95.
     */
    @Test
    void samplesUniformly() {
        int[] counts = new int[10];
        var random = keyedRandom.at("pairs", 1);
        for (int i = 0; i < 100_000; i++) {
            counts[random.nextInt(10)]++;
        }

        for (int count : counts) {
            assertThat((double) count).isCloseTo(10_000, within(380.0));
        }
    }

    @Test
    void refusesASecretThatCanBeGuessed() {
        assertThatThrownBy(() -> new KeyedRandom(Arrays.copyOf(SECRET, 8))).hasMessageContainingAll("8 bytes", "16");
    }

    private static long[] sample(KeyedRandom keyedRandom, String purpose, long step) {
        return keyedRandom.at(purpose, step).longs(300).toArray();
    }
}
