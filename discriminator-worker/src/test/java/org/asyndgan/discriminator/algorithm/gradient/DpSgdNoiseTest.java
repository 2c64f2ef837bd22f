package org.asyndgan.discriminator.algorithm.gradient;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import java.nio.file.Path;
import java.util.Arrays;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.asyndgan.discriminator.fixture.MemoryAccount;
import org.asyndgan.fixture.LinearNetwork;
import org.asyndgan.nn.loss.AdversarialLoss;
import org.asyndgan.nn.loss.PatchLoss;
import org.asyndgan.runtime.checkpoint.SnapshotException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The noise of {@link DpSgdStep} on a vector of several parts, and its state across a restart. */
class DpSgdNoiseTest {

    private static final int PART = 1 << 14;

    /** Two whole parts, and a short one of odd length. */
    private static final int LENGTH = 2 * PART + 5;

    private static final int SAMPLES = 128;

    /** With B = 2, the standard deviation of the half gradient is σ / 2 B = 1. */
    private static final DpSgdSettings TRAINING =
            new DpSgdSettings("image", List.of(List.of(0), List.of(1), List.of(2)), 2, 4, 1, 1e-5);

    private TinySite site;

    @BeforeEach
    void openSite(@TempDir Path root) {
        site = new TinySite(root);
    }

    @Test
    void eachElementOfTheSumKeepsItsPlace() {
        double[] sum = IntStream.rangeClosed(1, LENGTH).asDoubleStream().toArray();

        float[] half = half(new MemoryAccount(TRAINING.withNoise(1e-9), 1), 0).noisyHalf(sum);

        for (int i = 0; i < LENGTH; i++) {
            assertThat(half[i]).isCloseTo((i + 1) / 4f, within(0.01f));
        }
    }

    @Test
    void eachSecretGivesEveryElementIndependentNoise() {
        assertIndependentStandardNormal(sample -> {
            byte[] secret = new byte[16];
            secret[0] = (byte) sample;
            return half(new MemoryAccount(TRAINING, 1, secret), 0);
        });
    }

    @Test
    void eachHistoryGivesEveryElementIndependentNoise() {
        assertIndependentStandardNormal(sample -> half(new MemoryAccount(TRAINING, 1), sample));
    }

    /**
     * Over 128 samples, an element's mean square is 1 ± 0.125, and the mean product of two elements is 0 ± 0.09. Missing
     * noise makes the first 0, and shared noise makes the second 1.
     */
    private static void assertIndependentStandardNormal(IntFunction<DpSgdStep> halves) {
        List<float[]> samples = IntStream.range(0, SAMPLES)
                .mapToObj(sample -> halves.apply(sample).noisyHalf(new double[LENGTH]))
                .toList();

        DoubleSummaryStatistics squares = meanProducts(samples, 0);
        assertThat(squares.getAverage()).isCloseTo(1, within(0.005));
        assertThat(squares.getMin()).isGreaterThan(0.4);
        assertThat(squares.getMax()).isLessThan(1.9);
        for (int distance : new int[] {1, 2, PART / 2, PART - 1, PART, PART + 1, 2 * PART}) {
            DoubleSummaryStatistics products = meanProducts(samples, distance);
            assertThat(Math.max(products.getMax(), -products.getMin()))
                    .as("distance %d", distance)
                    .isLessThan(0.55);
        }
        DoubleSummaryStatistics means = IntStream.range(0, LENGTH)
                .mapToDouble(
                        i -> samples.stream().mapToDouble(noise -> noise[i]).sum() / SAMPLES)
                .summaryStatistics();
        assertThat(Math.max(means.getMax(), -means.getMin())).as("largest mean").isLessThan(0.55);
    }

    private static DoubleSummaryStatistics meanProducts(List<float[]> samples, int distance) {
        double[] means = new double[LENGTH - distance];
        for (float[] noise : samples) {
            for (int i = 0; i < means.length; i++) {
                means[i] += noise[i] * noise[i + distance] / SAMPLES;
            }
        }
        return Arrays.stream(means).summaryStatistics();
    }

    @Test
    void aRestoredStateContinuesWithTheSameNoise() {
        MemoryAccount account = new MemoryAccount(TRAINING, 9);
        DpSgdStep before = afterOneStep(account);
        DpSgdStep restored = half(account, 0);

        restored.restore(before.history(), 1);

        assertThat(restored.noisyHalf(new double[8])).isEqualTo(before.noisyHalf(new double[8]));
    }

    @Test
    void refusesAStateThatHasLearntWithoutDifferentialPrivacy() {
        DpSgdStep half = half(new MemoryAccount(TRAINING, 9), 0);

        assertThatThrownBy(() -> half.restore(InputHashChain.NONE, 1))
                .isInstanceOf(SnapshotException.class)
                .hasMessageContaining("ADG-423");
    }

    @Test
    void refusesAStateWhoseStepsWereNotAllPaidFor() {
        MemoryAccount account = new MemoryAccount(TRAINING, 9);
        InputHashChain saved = afterOneStep(account).history();

        assertThatThrownBy(() -> half(new MemoryAccount(TRAINING, 9), 0).restore(saved, 1))
                .hasMessageContaining("never paid for");
        assertThatThrownBy(() -> half(account, 0).restore(saved, 2)).hasMessageContaining("never paid for");
    }

    @Test
    void aStateFromBeforeTheFirstStepNeedsNoPayment() {
        DpSgdStep half = half(new MemoryAccount(TRAINING, 9), 0);
        InputHashChain saved = half.history();

        half.restore(saved, 0);

        assertThat(half.history()).isEqualTo(saved);
    }

    /** The account knows the repeated step, but has two steps where the state needs three. */
    @Test
    void countsRepeatedStepsFromTheRestoredOnes() {
        MemoryAccount account = new MemoryAccount(TRAINING, 9);
        InputHashChain saved = afterOneStep(account).history();
        account.charge(saved.then(site.batch(1)));
        DpSgdStep restored = half(account, 0);
        restored.restore(saved, 2);

        assertThatThrownBy(() -> restored.pay(site.batch(1), true)).hasMessageContaining("never paid for");
    }

    private DpSgdStep afterOneStep(PrivacyAccount account) {
        DpSgdStep half = half(account, 0);
        half.learn(site.batch(0));
        return half;
    }

    /** The network's {@code weight} is part of the history. */
    private DpSgdStep half(PrivacyAccount account, float weight) {
        var loss = new PatchLoss(AdversarialLoss.LEAST_SQUARES);
        return new DpSgdStep(
                TinySite.RUN, new LinearNetwork(3, 1, weight, 0, 0).asDiscriminator(), loss, site.masks, account);
    }
}
