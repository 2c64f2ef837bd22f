package org.asyndgan.segmentation.algorithm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.imaging.intensity.ClassChannel;
import org.asyndgan.imaging.intensity.IntensityVerdict;
import org.asyndgan.imaging.intensity.SyntheticMedians;
import org.asyndgan.networks.RunNetworks;
import org.asyndgan.protocol.RoundNetwork;
import org.asyndgan.protocol.RoundReply;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.SiteId;
import org.asyndgan.protocol.SiteScore;
import org.asyndgan.protocol.port.TrainerRoundLog;
import org.asyndgan.unet.SegmentationTraining;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Scripted sites, whose updates add a constant to every weight. */
class RoundCoordinatorTest implements TrainerRoundLog {

    private static final RunSettings RUN = RunSettings.DEFAULT.with(Map.of(
            "image.size",
            16,
            "segmentation.steps",
            1,
            "segmentation.rounds",
            2,
            "segmentation.batchSize",
            2,
            "segmentation.width",
            4,
            "segmentation.depth",
            1));
    private static final SiteId A = new SiteId("a");
    private static final SiteId B = new SiteId("b");
    private static final SiteId C = new SiteId("c");
    private static final Map<SiteId, SyntheticMedians> MEDIANS =
            Map.of(A, new SyntheticMedians(Map.of(new ClassChannel(1, 0), new SyntheticMedians.Median(182, 9)), true));
    private static final Duration DEADLINE = Duration.ofHours(1);
    private static final double UNIT = 1e-3;

    private final FloatTensor synthetic = constant(1);
    private final Map<SiteId, Integer> members = new TreeMap<>(Map.of(A, 30, B, 30));
    private final List<RoundNetwork> networks = new ArrayList<>();
    private final List<Map.Entry<SiteId, RoundReply>> replies = new ArrayList<>();
    private final List<SyntheticMedians> mediansForA = new ArrayList<>();
    private final List<String> warnings = new ArrayList<>();
    private RoundCoordinator coordinator;
    private int delivered;
    private long now;

    @BeforeEach
    void restart() {
        delivered = 0;
        coordinator = new RoundCoordinator(RUN, this, DEADLINE, () -> now, warnings::add);
        coordinator.start(synthetic, 0, MEDIANS::get);
    }

    @Test
    void wrongIntensitiesMakeTheDataSetPoorButKeepItsUNetAsTheStart() {
        var score = Optional.of(new SiteScore(0.8, 0.8, false, List.of()));
        for (SiteId site : List.of(A, B)) {
            reply(
                    site,
                    new RoundReply(0, 0, score, Optional.empty())
                            .withSendsWeights(true)
                            .with(IntensityVerdict.MISMATCH));
        }
        update(A, 10, 1);

        assertThat(mediansForA).containsExactly(MEDIANS.get(A), SyntheticMedians.NONE);
        assertThat(coordinator.network()).isEqualTo(new RoundNetwork(1, 0, false, 0, synthetic));
        DatasetValidation validation = coordinator.result().validation();
        assertThat(validation.text()).contains("is POOR: ", "At sites a, b, the intensities");
        delivered = 0;
        assertThat(RoundCoordinator.validationIn(this, 0)).isEqualTo(validation);
    }

    @Test
    void aRunWithoutSendersGoesStraightToTheFinalRound() {
        reply(A, RoundReply.empty(0, 0));
        reply(B, RoundReply.empty(0, 0));

        assertThat(coordinator.network()).isEqualTo(new RoundNetwork(3, 0, false, 0, synthetic));
        assertThat(coordinator.awaited()).containsExactly(A, B);
    }

    @Test
    void anAbsentSiteCostsARunWithoutSendersOneDeadline() {
        reply(A, RoundReply.empty(0, 0));
        passDeadline();
        restart();
        coordinator.pollOnce();

        assertThat(coordinator.awaited()).containsExactly(A);
        keepFinalModel(A);
        assertThat(coordinator.isDone()).isTrue();
    }

    @Test
    void aSiteWithoutWeightsDoesNotEndTheRoundsForALateSender() {
        reply(A, RoundReply.empty(0, 0));
        reply(B, offer());
        reply(A, RoundReply.empty(1, 0));
        passDeadline();

        reply(A, RoundReply.empty(2, 0));

        assertThat(coordinator.awaited()).containsExactly(B);
    }

    @Test
    void aSiteThatLeavesIsNeitherAwaitedNorAveraged() {
        validate(0.8);
        update(B, 30, 8);
        reply(B, RoundReply.leaving(RUN));
        update(A, 10, 4);

        assertThat(change()).isCloseTo(4, within(0.01));
        assertThat(coordinator.awaited()).containsExactly(A);
    }

    @Test
    void neitherOfTwoSendersSetsTheLimitForTheOther() {
        validate(0.8);
        update(A, 10, 1);
        update(B, 10, 9);

        assertThat(change()).isCloseTo(5, within(0.01));
        assertThat(warnings).isEmpty();
    }

    @Test
    void clipsALongChangeAmongThreeAndReportsIt() {
        members.put(C, 30);
        validate(0.8);
        update(A, 10, 3);
        update(B, 10, 4);
        update(C, 10, -9);

        // (3 + 4 - 1.25 · 4) / 3
        assertThat(change()).isCloseTo(0.667, within(0.01));
        assertThat(warnings).singleElement().asString().contains("site c in round 1", "clipped");
    }

    @Test
    void keepsAChangeThatOpposesTheOthers() {
        members.put(C, 30);
        validate(0.8);
        update(A, 10, 4);
        update(B, 10, 4);
        update(C, 10, -4);

        assertThat(change()).isCloseTo(4 / 3.0, within(0.01));
        assertThat(warnings).isEmpty();
    }

    @Test
    void unchangedWeightsAreLeftOut() {
        validate(0.8);
        update(A, 10, 0);
        update(B, 10, 4);

        assertThat(change()).isCloseTo(4, within(0.01));
        assertThat(coordinator.network().updates()).isEqualTo(1);
        assertThat(coordinator.result().leftOutUpdates()).isEqualTo(1);
        assertThat(warnings).singleElement().asString().contains("site a in round 1", "unchanged");
    }

    @Test
    void aNetworkThatNoSiteHasChangedIsNotCalledFineTuned() {
        validate(0.8);
        for (int round = 1; round <= 2; round++) {
            update(A, 10, 0);
            update(B, 10, 0);
        }

        assertThat(coordinator.network()).isEqualTo(new RoundNetwork(3, 0, false, 0, synthetic));
    }

    @Test
    void countsARepeatedReplyOnceThroughARestart() {
        validate(0.8);
        update(A, 10, 4);
        update(A, 10, -4);
        restart();
        update(B, 10, 8);

        assertThat(change()).isCloseTo(6, within(0.01));
        assertThat(coordinator.result().sentUpdates()).isEqualTo(Map.of("a", 1, "b", 1));
    }

    @ParameterizedTest
    @CsvSource({"2, 0.5", "3, 0.3333", "5, 0.3333", "10, 0.2"})
    void theLargestClaimOfPatientsGetsABoundedShare(int sites, double share) {
        members.put(A, 2000);
        IntStream.range(2, sites).forEach(i -> members.put(new SiteId("site" + i), 30));
        validate(0.8);
        members().keySet().forEach(site -> update(site, site.equals(A) ? 2000 : 20, site.equals(A) ? -4 : 4));

        assertThat(change()).isCloseTo(4 * (1 - share) - 4 * share, within(0.01));
    }

    @Test
    void belowTheBoundASiteCountsWithItsPatientsButNoMoreThanItsImages() {
        var fourth = new SiteId("d");
        members.putAll(Map.of(C, 30, fourth, 30));
        validate(0.8);
        update(A, 20, 4);
        update(B, 25, 4);
        update(C, 25, 4);
        update(fourth, Integer.MAX_VALUE, -4);

        // (70 · 4 - 30 · 4) / 100
        assertThat(change()).isCloseTo(1.6, within(0.01));
    }

    @ParameterizedTest
    @ValueSource(doubles = {Double.NaN, Double.POSITIVE_INFINITY, 1e41, 500})
    void leavesOutWeightsThatAreNotFiniteOrFarOff(double change) {
        validate(0.8);
        update(A, 10, 4);
        update(B, 30, change);

        assertThat(change()).isCloseTo(4, within(0.01));
        assertThat(warnings).singleElement().asString().contains("site b in round 1");
    }

    @Test
    void leavesOutASiteThatIsRevokedAfterItsReply() {
        validate(0.8);
        update(B, 30, 8);
        members.remove(B);
        update(A, 10, 4);

        assertThat(change()).isCloseTo(4, within(0.01));
    }

    @Test
    void anAbsentSiteCostsOneDeadline() {
        reply(A, offer());
        assertThat(coordinator.awaited()).containsExactly(B);

        passDeadline();
        update(A, 10, 4);
        update(A, 10, 1);
        keepFinalModel(A);

        assertThat(coordinator.isDone()).isTrue();
        assertThat(change()).isCloseTo(5, within(0.01));
        assertThat(String.join(" ", coordinator.result().warnings())).contains("UNVALIDATED", "final model: b.");
    }

    @Test
    void aSiteThatHasCaughtUpIsAwaitedAgain() {
        reply(A, offer());
        passDeadline();
        reply(B, RoundReply.empty(0, 0));
        update(A, 10, 4);

        assertThat(coordinator.network().round()).isEqualTo(1);
        assertThat(coordinator.awaited()).containsExactly(B);
    }

    @Test
    void aPoorStartIsShrunkButNeverBecomesTheFinalModel() {
        validate(0.1);
        assertThat(coordinator.network().weights().at(0))
                .isCloseTo(
                        0.3f + 0.7f * SegmentationTraining.initialWeights(RUN).at(0), within(1e-6f));

        passDeadline();
        passDeadline();

        assertThat(coordinator.network()).isEqualTo(new RoundNetwork(3, 0, false, 0, synthetic));
    }

    @Test
    void anErasedVoteDoesNotChangeTheStartOfTheStoredUpdates() {
        members.put(C, 30);
        score(A, 0.8);
        score(B, 0.1);
        score(C, 0.1);
        members().keySet().forEach(site -> update(site, 10, 4));
        double before = change();

        members.remove(C);
        replies.removeIf(reply -> reply.getKey().equals(C));
        networks.clear();
        restart();
        coordinator.pollOnce();
        coordinator.pollOnce();

        assertThat(change()).isCloseTo(before, within(0.01));
        assertThat(warnings).isEmpty();
        assertThat(String.join(" ", coordinator.result().warnings())).contains("scores were poor");
    }

    @Test
    void aSiteCannotChooseTheStartWithAnEarlyUpdate() {
        members.put(C, 30);
        score(A, 0.8);
        reply(A, new RoundReply(1, 0, Optional.empty(), Optional.of(new RoundReply.Update(10, constant(0.3)))));
        reply(B, RoundReply.leaving(RUN));
        score(C, 0.8);

        assertThat(coordinator.network()).isEqualTo(new RoundNetwork(1, 0, false, 0, synthetic));
    }

    @Test
    void theScoresOfAnEarlierRevisionDoNotValidateALaterOne() {
        validate(0.8);

        delivered = 0;
        assertThat(RoundCoordinator.validationIn(this, 0).isValidated()).isTrue();
        delivered = 0;
        assertThat(RoundCoordinator.validationIn(this, 1).scores()).isEmpty();
    }

    private void passDeadline() {
        now += DEADLINE.toNanos();
        coordinator.pollOnce();
    }

    private void validate(double dice) {
        members.keySet().forEach(site -> score(site, dice));
    }

    private void score(SiteId site, double dice) {
        var score = new SiteScore(dice, 0.8, false, List.of());
        reply(site, new RoundReply(0, 0, Optional.of(score), Optional.empty()).withSendsWeights(true));
    }

    private static RoundReply offer() {
        return RoundReply.empty(0, 0).withSendsWeights(true);
    }

    private void keepFinalModel(SiteId site) {
        reply(site, RoundReply.confirming(coordinator.network(), Optional.empty()));
    }

    private void update(SiteId site, int patients, double change) {
        RoundNetwork sent = coordinator.network();
        var update = new RoundReply.Update(patients, sent.weights().plus(1, constant(change * UNIT)));
        reply(site, new RoundReply(sent.round(), 0, Optional.empty(), Optional.of(update)));
    }

    private void reply(SiteId site, RoundReply reply) {
        replies.add(Map.entry(site, reply));
        coordinator.pollOnce();
    }

    private double change() {
        return (latestNetwork().orElseThrow().weights().at(0) - synthetic.at(0)) / UNIT;
    }

    private static FloatTensor constant(double value) {
        return FloatTensor.generate(i -> value, new RunNetworks(RUN).uNet().parameterCount());
    }

    @Override
    public Map<SiteId, Integer> members() {
        return new TreeMap<>(members);
    }

    @Override
    public Optional<RoundNetwork> latestNetwork() {
        return networks.stream().reduce((earlier, later) -> later);
    }

    @Override
    public void publish(RoundNetwork network, Function<SiteId, SyntheticMedians> medians) {
        mediansForA.add(medians.apply(A));
        networks.add(network);
    }

    @Override
    public void readReplies(BiConsumer<SiteId, RoundReply> consumer) {
        replies.subList(delivered, replies.size()).forEach(reply -> consumer.accept(reply.getKey(), reply.getValue()));
        delivered = replies.size();
    }

    @Override
    public void awaitReplies() {}
}
