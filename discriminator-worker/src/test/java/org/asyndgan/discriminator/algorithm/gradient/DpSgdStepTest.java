package org.asyndgan.discriminator.algorithm.gradient;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.base.Seed;
import org.asyndgan.discriminator.algorithm.LocalSite;
import org.asyndgan.discriminator.fixture.MemoryAccount;
import org.asyndgan.fixture.LinearNetwork;
import org.asyndgan.fixture.TinySites;
import org.asyndgan.fixture.WatchedNetwork;
import org.asyndgan.imaging.dataset.SiteDataset;
import org.asyndgan.imaging.dataset.TrainingSample;
import org.asyndgan.nn.architecture.DiscriminatorKind;
import org.asyndgan.nn.device.DiscriminatorBatch;
import org.asyndgan.nn.graph.NamedTensors;
import org.asyndgan.nn.loss.AdversarialLoss;
import org.asyndgan.nn.loss.Loss;
import org.asyndgan.nn.loss.PatchLoss;
import org.asyndgan.nn.network.Network;
import org.asyndgan.protocol.GeneratorVersion;
import org.asyndgan.protocol.MaskUse;
import org.asyndgan.protocol.PrivacyStatement;
import org.asyndgan.protocol.RunSettings;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DpSgdStepTest {

    private static final double NEXT_TO_NO_NOISE = 1e-9;
    private static final int TOGETHER = 3;
    private static final PatchLoss LOSS = new PatchLoss(AdversarialLoss.LEAST_SQUARES);

    private static final RunSettings RUN = TinySite.RUN.with("batchSize", TOGETHER);
    private static final List<List<Integer>> UNITS = images(4);

    private TinySite site;
    private List<TrainingSample> all;

    @BeforeEach
    void openSite(@TempDir Path root) {
        site = new TinySite(root);
        all = site.masks.idsOfCases().stream()
                .map(ids -> site.masks.sample(use(ids.get(0))))
                .toList();
    }

    /** The linear network is nearly right about real images, so none of its gradients is clipped; all of the other's are. */
    @Test
    void isHalfTheMeanOfTheClippedPerSampleGradients() {
        try (Network steep = network()) {
            for (Network network : List.of(steep, new LinearNetwork(3, 1, 0.9f, 0.9f, 0.05f).asDiscriminator())) {
                List<float[]> each =
                        all.stream().map(example -> alone(network, example)).toList();

                double[] computed = gradient(network, training(UNITS, 4, NEXT_TO_NO_NOISE), 0);

                assertThat(each).allMatch(one -> (norm(one) > 1) == network.equals(steep));
                for (int i = 0; i < computed.length; i++) {
                    double sum = 0;
                    for (float[] one : each) {
                        sum += one[i] * Math.min(1, (1 - 1e-4) / norm(one));
                    }
                    assertThat(computed[i]).isCloseTo(sum / 4, within(1e-5));
                }
            }
        }
    }

    @Test
    void noUnitMovesTheSumByMoreThanTheClippingNorm() {
        try (Network network = network()) {
            assertThat(sum(network, List.of())).containsOnly(0);
            for (TrainingSample example : all) {
                double[] one = sum(network, List.of(example));
                assertThat(spread(one) * Math.sqrt(one.length)).isStrictlyBetween(0.99, 1.0);
            }
        }
    }

    @Test
    void aNonFiniteGradientCountsAsZero() {
        try (Network network = network()) {
            var broken = new TrainingSample(
                    all.get(0).image().times(Double.NaN), all.get(0).labels());

            assertThat(sum(network, List.of(broken))).containsOnly(0);
        }
    }

    /** σ / B = 0.75. The grid is the power of two at or below σ / 1024 = 0.00146…, over B. */
    @Test
    void addsNoiseAndRoundsToAGrid() {
        try (Network network = network()) {
            double[] noisy = gradient(network, training(UNITS, 2, 1.5), 0);

            assertThat(spread(noisy)).isCloseTo(0.75, within(0.06));
            for (double one : noisy) {
                assertThat(one * 2 / 0x1p-10).isEqualTo(Math.rint(one * 2 / 0x1p-10));
            }
        }
    }

    @Test
    void theNumberOfPassesIsIndependentOfTheSampleSize() {
        for (int sampled = 0; sampled <= 4; sampled++) {
            AtomicInteger passes = new AtomicInteger();
            try (Network network = new WatchedNetwork(network(), input -> passes.incrementAndGet())) {
                sum(network, all.subList(0, sampled));
            }
            assertThat(passes).as("4 rows, 3 a pass").hasValue(2);
        }
    }

    /** q = 8/500: mean 8, standard deviation 2.8. More than 24 of Binomial(500, 0.016) has 8.8e-7, more than 23 2.9e-6. */
    @Test
    void padsToASizeThatIsRarelyExceeded() {
        assertThat(training(images(500), 8, 1).rows()).isEqualTo(24);
        assertThat(training(images(500), 500, 1).rows()).isEqualTo(500);
    }

    /**
     * 2000 trials sample each unit with probability 1/2, at most one view each; the tolerance is five standard
     * deviations of 22.
     */
    @Test
    void samplesEachUnitIndependently() {
        DpSgdStep half = half(
                RUN,
                new LinearNetwork(3, 1, 0, 0, 0).asDiscriminator(),
                training(List.of(List.of(0, 1), List.of(2)), 1, 1));
        Map<FloatTensor, Integer> counts = new HashMap<>();
        int both = 0;
        RandomGenerator keyedRandom = new Seed(5).random();
        for (int step = 0; step < 2000; step++) {
            List<TrainingSample> sampled = half.poissonSample(keyedRandom).stream()
                    .map(AugmentedSample::applied)
                    .toList();
            assertThat(sampled.size()).isLessThanOrEqualTo(2);
            both += sampled.size() == 2 ? 1 : 0;
            sampled.forEach(example -> counts.merge(example.image(), 1, Integer::sum));
        }

        assertThat(counts.get(all.get(0).image())).isCloseTo(500, within(110));
        assertThat(counts.get(all.get(1).image())).isCloseTo(500, within(110));
        assertThat(counts.get(all.get(2).image())).isCloseTo(1000, within(110));
        assertThat(both).isCloseTo(500, within(110));
    }

    /** With the same random stream, a unit must yield the same sample at a lower rate as at rate 1. */
    @Test
    void aUnitsSampleDoesNotDependOnTheOtherSampledUnits() {
        for (int seed = 0; seed < 50; seed++) {
            List<FloatTensor> whole = sampled(UNITS.size(), seed);
            assertThat(whole).hasSize(UNITS.size());
            for (int expected = 1; expected < UNITS.size(); expected++) {
                assertThat(sampled(expected, seed)).isSubsetOf(whole);
            }
        }
    }

    private List<FloatTensor> sampled(int expected, long seed) {
        RunSettings run = RUN.with(Map.of("image.symmetry", "DIHEDRAL", "discriminator.augmented", true));
        return half(run, new LinearNetwork(3, 1, 0, 0, 0).asDiscriminator(), training(UNITS, expected, 1))
                .poissonSample(new Seed(seed).random())
                .stream()
                .map(sample -> sample.applied().image())
                .toList();
    }

    /**
     * After a topic reset, a site may answer two batches with the same step number from different states. Noise derived
     * from the number would cancel in their difference and reveal the raw gradients. Noise derived from the history
     * does not cancel: √2 σ C / B = 2.12.
     */
    @Test
    void twoAnswersToOneStepNumberDoNotSubtractToARawGradient() {
        try (Network first = network(7);
                Network second = network(8)) {
            DpSgdSettings training = training(UNITS, 2, 3);
            double[] one = gradient(first, training, 0);

            assertThat(gradient(first, training, 0)).isEqualTo(one);
            assertThat(spread(minus(one, gradient(first, training, 0.5f)))).isCloseTo(2.12, within(0.2));
            assertThat(spread(minus(one, gradient(second, training, 0)))).isCloseTo(2.12, within(0.2));
        }
    }

    private static double[] minus(double[] a, double[] b) {
        double[] difference = a.clone();
        for (int i = 0; i < a.length; i++) {
            difference[i] -= b[i];
        }
        return difference;
    }

    private static double spread(double[] vector) {
        double squares = 0;
        for (double one : vector) {
            squares += one * one;
        }
        return Math.sqrt(squares / vector.length);
    }

    /** The default network's backward pass must add to the noisy half and not change it. */
    @Test
    void theSyntheticHalfIsAddedToIt(@TempDir Path root) {
        RunSettings run = RunSettings.DEFAULT.with(Map.of("image.size", 16, "discriminator.width", 4));
        SiteDataset dataset = TinySites.read(TinySites.in(root, "mercy").get(0), 16);
        var account = new MemoryAccount(training(UNITS, 2, 400), 1);
        try (LocalSite own = LocalSite.of(run, dataset, new byte[16], Optional.of(account))) {
            own.discriminator()
                    .answer(site.batch(
                            GeneratorVersion.INITIAL, row(dataset.sample(0, 0).image())));

            float[] gradient = own.network().parameters().gradients();
            assertThat(norm(gradient) / Math.sqrt(gradient.length))
                    .as("σ / 2 B")
                    .isCloseTo(100, within(4.0));
        }
    }

    @Test
    void aStatementReadsAsASentence() {
        assertThat(new PrivacyStatement("patient", 45, 3, 1e-5, 8, 0.1, 0.523).description())
                .isEqualTo("epsilon 3 at delta 1.0E-5 by patient (zero-out), 0.52 spent");
    }

    /** g of the first step, whose synthetic image is of one grey. */
    private double[] gradient(Network network, DpSgdSettings training, float grey) {
        half(RUN, network, training)
                .learn(site.batch(
                        GeneratorVersion.INITIAL, site.batch(10).images().times(grey)));
        float[] half = network.parameters().gradients();
        return IntStream.range(0, half.length).mapToDouble(i -> 2.0 * half[i]).toArray();
    }

    private double[] sum(Network network, List<TrainingSample> samples) {
        double[] sum = new double[network.parameters().count()];
        half(RUN, network, training(UNITS, 2, 1))
                .addClipped(samples.stream().map(AugmentedSample::unchanged).toList(), all.get(0), sum);
        return sum;
    }

    private DpSgdStep half(RunSettings run, Network network, DpSgdSettings training) {
        return new DpSgdStep(run, network, LOSS, site.masks, new MemoryAccount(training, 1));
    }

    private static DpSgdSettings training(List<List<Integer>> units, int expected, double noise) {
        return new DpSgdSettings("image", units, expected, noise, 1, 1e-5);
    }

    private static List<List<Integer>> images(int count) {
        return IntStream.range(0, count).mapToObj(List::of).toList();
    }

    private static float[] alone(Network network, TrainingSample example) {
        FloatTensor x = row(example.labels().oneHot());
        NamedTensors logits = network.forward(NamedTensors.of(
                DiscriminatorBatch.MASK_AND_IMAGE, FloatTensor.concatChannels(x, row(example.image()))));
        Loss.Result result = LOSS.ofDiscriminator(logits, x, true);
        network.parameters().zeroGradients();
        network.accumulateGradients(result.gradient());
        return network.parameters().gradients();
    }

    private static Network network() {
        return network(7);
    }

    private static Network network(long seed) {
        return DiscriminatorKind.PATCH.architecture(2, 1, 4, 1).open(seed);
    }

    private static FloatTensor row(FloatTensor one) {
        return one.reshape(1, one.dim(0), one.dim(1), one.dim(2));
    }

    private static double norm(float[] vector) {
        return FloatTensor.of(vector, vector.length).norm();
    }

    private static MaskUse use(String mask) {
        return new MaskUse(mask, 0);
    }
}
