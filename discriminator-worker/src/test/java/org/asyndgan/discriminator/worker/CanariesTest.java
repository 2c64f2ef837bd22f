package org.asyndgan.discriminator.worker;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.base.Seed;
import org.asyndgan.discriminator.algorithm.gradient.DpSgdSettings;
import org.asyndgan.discriminator.algorithm.gradient.PrivacyAccount;
import org.asyndgan.discriminator.algorithm.gradient.SiteDiscriminator;
import org.asyndgan.discriminator.algorithm.gradient.WarmUp;
import org.asyndgan.discriminator.algorithm.outgoing.SharedMasks;
import org.asyndgan.discriminator.algorithm.privacy.PrivacyPlan;
import org.asyndgan.discriminator.fixture.MemoryAccount;
import org.asyndgan.imaging.dataset.DatasetSettings;
import org.asyndgan.imaging.dataset.Modality;
import org.asyndgan.imaging.dataset.SiteDataset;
import org.asyndgan.imaging.dataset.TrainingSample;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.nn.backend.HeapWeights;
import org.asyndgan.nn.backend.SampleGradientConsumer;
import org.asyndgan.nn.device.DiscriminatorBatch;
import org.asyndgan.nn.graph.NamedTensors;
import org.asyndgan.nn.kernel.Parameter;
import org.asyndgan.nn.loss.PatchLoss;
import org.asyndgan.nn.network.AdamState;
import org.asyndgan.nn.network.Network;
import org.asyndgan.nn.network.Optimizer;
import org.asyndgan.nn.network.Parameters;
import org.asyndgan.protocol.BatchId;
import org.asyndgan.protocol.GeneratorVersion;
import org.asyndgan.protocol.MaskUse;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.SiteId;
import org.asyndgan.protocol.SyntheticBatch;
import org.junit.jupiter.api.Test;

/**
 * Checks that the noise that the accountant assumes reaches the gradient. Each canary affects one parameter and is
 * included with probability 1/2; membership is guessed from one noisy gradient.
 *
 * <p>With sampling rate 1, σ = 2 and one step, the accountant gives ε = 2.17. The noise also depends on the engine, so
 * the tolerances allow for any seed.
 */
class CanariesTest {

    private static final int CANARIES = 20_000;
    private static final int GUESSES = 1000;
    private static final double NOISE = 2;
    private static final double DELTA = 1e-5;
    private static final int BASE = 200;
    private static final int SIDE = 8;
    private static final float HALF = 127.5f;

    private final boolean[] isIn = new boolean[CANARIES];

    @Test
    void theEmpiricalLowerBoundIsBelowTheAccountantsEpsilon() {
        Trial trial = trial(1);

        assertThat(trial.claimed()).isBetween(2.1, 2.2);
        assertThat(trial.shown()).isLessThan(trial.claimed());
        // 10,000 samples give σ with a standard error of 0.7 %.
        assertThat(trial.noise()).isBetween(0.95 * NOISE, 1.05 * NOISE);
    }

    @Test
    void aQuarterOfTheNoiseIsCaught() {
        Trial trial = trial(0.25);

        assertThat(trial.shown()).isGreaterThan(trial.claimed());
    }

    private Trial trial(double ofTheNoise) {
        SharedMasks masks = masks();
        RunSettings run = RunSettings.DEFAULT.with(
                Map.of("image.size", SIDE, "image.symmetry", "NONE", "discriminator.kind", "PATCH"));
        DpSgdSettings training = DpSgdSettings.plan(masks.count(), List.of(), masks.count(), 10, DELTA, 1)
                .withNoise(NOISE * ofTheNoise);
        PrivacyAccount account = new MemoryAccount(training, 1, new byte[32]);
        CanaryNetwork network = new CanaryNetwork();

        new SiteDiscriminator(run, network, network, masks, step -> List.of(), WarmUp.NONE, Optional.of(account))
                .answer(new SyntheticBatch(
                        new BatchId(masks.site(), 0),
                        GeneratorVersion.INITIAL,
                        List.of(new MaskUse(masks.ids().get(0), 0)),
                        FloatTensor.adopt(ones(), 1, 1, SIDE, SIDE)));

        double[] scores = IntStream.range(0, CANARIES)
                .mapToDouble(i -> network.gradients[i])
                .toArray();
        int right = CanaryBound.right(scores, isIn, GUESSES);
        double variance = IntStream.range(0, CANARIES)
                .filter(i -> !isIn[i])
                .mapToDouble(i -> Math.pow(scores[i] * 2 * masks.count(), 2))
                .average()
                .orElseThrow();
        return new Trial(
                Math.sqrt(variance),
                new PrivacyPlan(1, 10, DELTA).spent(NOISE, 1),
                CanaryBound.epsilon(CANARIES, GUESSES, right, DELTA, 0.05));
    }

    private static float[] ones() {
        float[] ones = new float[SIDE * SIDE];
        Arrays.fill(ones, 1);
        return ones;
    }

    /** Samples of the included canaries, whose first two pixels encode the canary's index. */
    private SharedMasks masks() {
        SplittableRandom coin = new SplittableRandom(7);
        List<TrainingSample> samples = new ArrayList<>();
        LabelMap labels = LabelMap.of(SIDE, SIDE, 2, new byte[SIDE * SIDE]);
        for (int i = 0; i < CANARIES; i++) {
            isIn[i] = coin.nextBoolean();
            if (isIn[i]) {
                float[] image = new float[SIDE * SIDE];
                int high = i / BASE;
                int low = i % BASE;
                image[0] = high / HALF - 1;
                image[1] = low / HALF - 1;
                samples.add(new TrainingSample(FloatTensor.adopt(image, 1, SIDE, SIDE), labels));
            }
        }
        return new SharedMasks(
                new SiteId("mercy"),
                SiteDataset.of("mercy", DatasetSettings.resized(SIDE, Modality.GREY), samples),
                "secret".getBytes(StandardCharsets.UTF_8),
                RunSettings.DEFAULT.with("image.size", SIDE),
                new Seed(3));
    }

    /**
     * The result of one audit.
     *
     * @param noise σ measured at the canaries that are out, whose gradient is noise / 2B
     * @param claimed ε that the accountant says
     * @param shown ε that the canaries refute
     */
    private record Trial(double noise, double claimed, double shown) {}

    /** Has one parameter per canary, which only that canary affects. It is its own optimiser and never changes. */
    private static final class CanaryNetwork implements Network, Optimizer {

        private static final int NONE = -1;

        private final float[] gradients = new float[CANARIES];
        private final Parameters parameters = new Parameters(
                List.of(new Parameter("canaries", 0, List.of(CANARIES))),
                new HeapWeights(new float[CANARIES], gradients, () -> {}));
        private FloatTensor input = FloatTensor.zeros(0, 0, 0, 0);

        @Override
        public Set<String> inputNames() {
            return Set.of(DiscriminatorBatch.MASK_AND_IMAGE);
        }

        @Override
        public Set<String> outputNames() {
            return Set.of(PatchLoss.PATCHES);
        }

        @Override
        public NamedTensors forward(NamedTensors inputs, long... sampleSeeds) {
            input = inputs.get(DiscriminatorBatch.MASK_AND_IMAGE);
            return NamedTensors.of(PatchLoss.PATCHES, FloatTensor.zeros(input.dim(0), 1, 1, 1));
        }

        /** The canary in a row, or none. */
        private int canary(int row) {
            int first = (row * 3 + 2) * SIDE * SIDE;
            int number = Math.round((input.at(first) + 1) * HALF) * BASE + Math.round((input.at(first + 1) + 1) * HALF);
            return number < CANARIES ? number : NONE;
        }

        @Override
        public FloatTensor inputGradient(String name, NamedTensors outputGradient) {
            return FloatTensor.zeros(input.shape());
        }

        @Override
        public void accumulateGradients(NamedTensors outputGradient) {
            for (int row = 0; row < input.dim(0); row++) {
                addGradient(row);
            }
        }

        private void addGradient(int row) {
            if (canary(row) != NONE) {
                gradients[canary(row)] += 1000;
            }
        }

        @Override
        public void perSampleGradients(NamedTensors outputGradient, SampleGradientConsumer use) {
            for (int row = 0; row < input.dim(0); row++) {
                parameters.zeroGradients();
                addGradient(row);
                use.accept(row, gradients);
            }
        }

        @Override
        public Parameters parameters() {
            return parameters;
        }

        @Override
        public void step(double learningRate) {}

        @Override
        public AdamState state() {
            return new AdamState(0, new float[0], new float[0]);
        }

        @Override
        public void restore(AdamState state) {}

        @Override
        public void close() {}
    }
}
