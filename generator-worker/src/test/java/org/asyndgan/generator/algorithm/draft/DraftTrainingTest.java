package org.asyndgan.generator.algorithm.draft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.DoubleSummaryStatistics;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.base.LazyList;
import org.asyndgan.fixture.FakeDenoiser;
import org.asyndgan.fixture.UnpaddedMasks;
import org.asyndgan.generator.algorithm.image.DraftStyle;
import org.asyndgan.generator.algorithm.mask.MaskLibrary;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.imaging.image.SliceContext;
import org.asyndgan.nn.diffusion.DenoisingNetwork;
import org.asyndgan.nn.diffusion.Guidance;
import org.asyndgan.nn.diffusion.NoisyBatch;
import org.asyndgan.protocol.BatchId;
import org.asyndgan.protocol.GeneratorVersion;
import org.asyndgan.protocol.MaskUse;
import org.asyndgan.protocol.NoiseLevel;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.SiteId;
import org.asyndgan.protocol.SyntheticBatch;
import org.asyndgan.runtime.checkpoint.Snapshot;
import org.asyndgan.runtime.checkpoint.StateJson;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A site with two channels. No expected value depends on what the pre-trained weights are. */
class DraftTrainingTest {

    private static final int SIDE = 16;
    private static final SiteId SITE = new SiteId("mercy");
    private static final LabelMap MASK = LabelMap.generate(SIDE, SIDE, 2, p -> p % SIDE / 8);
    private static final RunSettings RUN = RunSettings.DEFAULT.with(Map.of(
            "image.size",
            SIDE,
            "image.symmetry",
            "NONE",
            "draft.guidanceScope",
            "ALL_LEVELS",
            "image.channels",
            List.of("T1", "T2")));
    private static final int[] SHAPE = RUN.geometry().draftBatchShape();
    private static final int ROWS = SHAPE[0];

    @ParameterizedTest
    @ValueSource(doubles = {-0.2, Double.NaN})
    void learnsTheAnswerGuidedAwayFromWhatThePretrainedNetworkMakesOfTheSitesInput(double secondChannel) {
        var masks = new MaskLibrary(RUN);
        masks.addAll(SITE, List.of(UnpaddedMasks.of(SITE, "m", MASK)));
        var batch = new BatchId(SITE, 0);
        FloatTensor answer = FloatTensor.generate(
                i -> i / MASK.size() % 2 == 0 ? 0.3 * MASK.at(i % MASK.size()) : secondChannel, SHAPE);
        try (DenoisingNetwork network = DraftStyle.network(RUN).orElseThrow();
                DenoisingNetwork pretrained = DraftStyle.network(RUN).orElseThrow()) {
            var training = new DraftTraining(RUN, masks, network, pretrained);
            training.open(batch);

            training.fold(batch, answer, Map.of(SITE, 1.0), 0);

            FloatTensor sent = buffered(training, "images");
            NoisyBatch conditions = conditions(training.styles().own(SITE, Set.of(SITE)));
            FloatTensor atSite = FloatTensor.generate(
                    i -> Float.isNaN(answer.at(i)) ? conditions.means().at(i) : sent.at(i), SHAPE);
            float[] sigmas =
                    FloatTensor.generate(row -> new NoiseLevel(0).sigma(), ROWS).toArray();
            FloatTensor expected =
                    new Guidance(1.6).apply(answer, () -> pretrained.denoise(conditions.with(atSite, sigmas)));
            assertThat(buffered(training, "denoised")).isEqualTo(expected).isNotEqualTo(answer);
            assertThat(training.snapshot().tensor("draft.images.mercy"))
                    .as("the chains")
                    .doesNotContain(Float.NaN);
            assertThat(training.loss().orElseThrow()).isFinite();
        }
    }

    private static NoisyBatch conditions(DraftStyle style) {
        return NoisyBatch.ofMeans(
                FloatTensor.stack(Collections.nCopies(ROWS, MASK.oneHot())),
                FloatTensor.stack(Collections.nCopies(ROWS, SliceContext.none(SIDE))),
                new int[ROWS],
                style.bodyMeans());
    }

    /** A snapshot ends with the buffer, from which the draft network learns. */
    private static FloatTensor buffered(DraftTraining training, String tensor) {
        float[] all = training.snapshot().tensor("draft." + tensor + ".mercy");
        return FloatTensor.adopt(
                Arrays.copyOfRange(all, all.length - ROWS * RUN.channels() * MASK.size(), all.length), SHAPE);
    }

    /** The site answers 0.2 everywhere, unless a test says otherwise. */
    @Nested
    class WithAFakeDenoiser {

        @RegisterExtension
        static final FakeDenoiser DENOISER = new FakeDenoiser(0);

        private static final Map<SiteId, Double> SHARES = Map.of(SITE, 1.0);
        private static final FloatTensor GREY = FloatTensor.generate(i -> 0.2, SHAPE);

        private final List<DenoisingNetwork> networks = new ArrayList<>();

        @AfterEach
        void closeNetworks() {
            networks.forEach(DenoisingNetwork::close);
        }

        @Test
        void movesItsChainsThroughEveryLevelWithTheNoiseOfThatLevel() {
            DraftTraining training = start();
            Map<NoiseLevel, DoubleSummaryStatistics> squares = new HashMap<>();

            for (int sequence = 0; squares.size() < NoiseLevel.COUNT; sequence++) {
                assertThat(sequence).as("answers before the lowest level").isLessThan(1000);
                SyntheticBatch batch = open(training, sequence);
                FloatTensor noise = batch.noisyImages().plus(-1, GREY);
                for (int row = 0; row < ROWS; row++) {
                    squares.computeIfAbsent(batch.noise().get(row), level -> new DoubleSummaryStatistics())
                            .accept(Math.pow(noise.row(row).norm(), 2)
                                    / noise.row(row).size());
                }
                training.fold(batch.id(), GREY, SHARES, 0);
            }

            assertThat(squares)
                    .allSatisfy((level, mean) -> assertThat(Math.sqrt(mean.getAverage()) / level.sigma())
                            .as("%s", level)
                            .isBetween(0.75, 1.3));
            assertThat(training.styles().own(SITE, Set.of(SITE)).means().subList(2, 4))
                    .allSatisfy(mean -> assertThat(mean).isCloseTo(0.2f, within(0.01f)));
        }

        @Test
        void sendsTheChainsOfADroppedBatchAgain() {
            DraftTraining training = start();
            SyntheticBatch dropped = open(training, 0);

            training.drop(dropped.id());

            List<FloatTensor> later = IntStream.rangeClosed(1, SiteAnswers.MIN_CHAINS)
                    .mapToObj(sequence -> open(training, sequence).images())
                    .flatMap(images -> IntStream.range(0, ROWS).mapToObj(images::row))
                    .toList();
            assertThat(later).doesNotHaveDuplicates().containsAll(new LazyList<>(ROWS, dropped.images()::row));
        }

        @Test
        void continuesFromASnapshotWithAnOpenBatchBitForBit() {
            DraftTraining first = start();
            first.fold(open(first, 0).id(), GREY, SHARES, 0);
            BatchId pending = open(first, 1).id();
            DraftTraining second = restored(first);

            first.fold(pending, GREY.times(2), SHARES, 0.5);
            second.fold(pending, GREY.times(2), SHARES, 0.5);

            assertThat(second.checksum()).isEqualTo(first.checksum()).isNotEqualTo(start().checksum());
            assertThat(second.averagedWeights()).isEqualTo(first.averagedWeights());
            assertThat(open(second, 2)).isEqualTo(open(first, 2));
        }

        @Test
        void cutsAnAnswerThatIsFarFromAnImageWithLittleNoise() {
            DraftTraining training = start();
            var lowest = new NoiseLevel(NoiseLevel.COUNT - 1);
            SyntheticBatch batch = open(training, 0);
            while (!batch.noise().contains(lowest)) {
                training.fold(batch.id(), GREY, SHARES, 0);
                batch = open(training, batch.id().sequence() + 1);
            }
            int row = batch.noise().indexOf(lowest);

            assertThat(learnt(training, batch, row, -1))
                    .isEqualTo(learnt(training, batch, row, -0.9))
                    .isNotEqualTo(learnt(training, batch, row, 0.2));
        }

        @Test
        void seldomAsksForBlackSlicesAndMostOftenForLabelledOnes() {
            RunSettings run = RUN.with("image.body", true);
            Map<String, LabelMap> slices = Map.of(
                    "black", LabelMap.generate(SIDE, SIDE, 3, p -> 0),
                    "healthy", LabelMap.generate(SIDE, SIDE, 3, p -> p % 2),
                    "labelled", LabelMap.generate(SIDE, SIDE, 3, p -> p % 3));
            DraftTraining training = start(run, slices);
            training.fold(open(training, 0).id(), FloatTensor.generate(i -> -1, SHAPE), SHARES, 0);

            Map<String, Long> asked = IntStream.range(1, 100)
                    .boxed()
                    .flatMap(sequence -> open(training, sequence).masks().stream())
                    .collect(Collectors.groupingBy(MaskUse::mask, Collectors.counting()));

            assertThat(asked.get("black")).isBetween(1L, asked.get("healthy") / 3);
            assertThat(asked.get("healthy")).isLessThan(asked.get("labelled") * 4 / 5);
        }

        /** Returns what a copy of the training buffers if one row of the answer has this value. */
        private FloatTensor learnt(DraftTraining training, SyntheticBatch batch, int row, double value) {
            DraftTraining copy = restored(training);
            FloatTensor answer = FloatTensor.generate(i -> i / (GREY.size() / ROWS) == row ? value : 0.2, SHAPE);
            copy.fold(batch.id(), answer, SHARES, 0);
            return buffered(copy, "denoised");
        }

        private DraftTraining restored(DraftTraining training) {
            Snapshot<DraftTraining.State> snapshot = training.snapshot();
            DraftTraining copy = start();
            copy.restore(
                    StateJson.read(StateJson.write(snapshot.state()), DraftTraining.State.class), snapshot::tensor);
            return copy;
        }

        private static SyntheticBatch open(DraftTraining training, long sequence) {
            var id = new BatchId(SITE, sequence);
            training.open(id);
            return training.batch(id, GeneratorVersion.INITIAL);
        }

        private DraftTraining start() {
            return start(RUN, Map.of("m", MASK));
        }

        private DraftTraining start(RunSettings run, Map<String, LabelMap> slices) {
            var masks = new MaskLibrary(run);
            masks.addAll(
                    SITE,
                    slices.keySet().stream()
                            .sorted()
                            .map(id -> UnpaddedMasks.of(SITE, id, slices.get(id)))
                            .toList());
            DenoisingNetwork network = DraftStyle.network(run).orElseThrow();
            DenoisingNetwork pretrained = DraftStyle.network(run).orElseThrow();
            networks.addAll(List.of(network, pretrained));
            return new DraftTraining(run, masks, network, pretrained);
        }
    }
}
