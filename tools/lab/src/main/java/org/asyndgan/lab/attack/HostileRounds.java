package org.asyndgan.lab.attack;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.base.Seed;
import org.asyndgan.discriminator.algorithm.round.RoundData;
import org.asyndgan.imaging.intensity.SyntheticMedians;
import org.asyndgan.protocol.RoundNetwork;
import org.asyndgan.protocol.RoundReply;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.SiteId;
import org.asyndgan.protocol.SiteScore;
import org.asyndgan.protocol.port.TrainerRoundLog;
import org.asyndgan.segmentation.algorithm.DatasetValidation;
import org.asyndgan.segmentation.algorithm.RoundCoordinator;
import org.asyndgan.segmentation.algorithm.RoundResult;
import org.asyndgan.unet.FineTuning;
import org.asyndgan.unet.SegmentationTraining;

/** The rounds in one process, with the trainer's own {@link RoundCoordinator} and sites of which the first may be hostile. */
final class HostileRounds implements TrainerRoundLog, AutoCloseable {

    /** A hostile change is this much longer than an honest one, so that it reaches the trainer's limit. */
    private static final double STRETCH = 1.3;

    private final RunSettings run;
    private final List<Site> sites;
    private final Attack attack;
    private final Map<SiteId, FineTuning> tunings = new TreeMap<>();
    private Optional<RoundNetwork> unanswered = Optional.empty();

    HostileRounds(RunSettings run, List<Site> sites, Attack attack) {
        this.run = run;
        this.sites = sites;
        this.attack = attack;
    }

    /** Conducts all rounds from the weights [P] of the synthetic U-Net. */
    Outcome conduct(FloatTensor synthetic, Consumer<String> warnings) {
        var coordinator = new RoundCoordinator(run, this, Duration.ofHours(1), () -> 0, warnings);
        coordinator.start(synthetic, 0, _ -> SyntheticMedians.NONE);
        while (!coordinator.isDone()) {
            coordinator.pollOnce();
        }
        return new Outcome(coordinator.result(), coordinator.network());
    }

    @Override
    public Map<SiteId, Integer> members() {
        Map<SiteId, Integer> images = new TreeMap<>();
        sites.forEach(site -> images.put(
                site.id(),
                isHostile(site) ? Integer.MAX_VALUE : site.data().training().size()));
        return images;
    }

    private boolean isHostile(Site site) {
        return attack != Attack.NONE && site.id().equals(sites.get(0).id());
    }

    @Override
    public Optional<RoundNetwork> latestNetwork() {
        return Optional.empty();
    }

    @Override
    public void publish(RoundNetwork network, Function<SiteId, SyntheticMedians> medians) {
        unanswered = Optional.of(network);
    }

    @Override
    public void readReplies(BiConsumer<SiteId, RoundReply> consumer) {
        unanswered.ifPresent(network -> sites.forEach(site -> consumer.accept(site.id(), reply(site, network))));
        unanswered = Optional.empty();
    }

    private RoundReply reply(Site site, RoundNetwork network) {
        int round = network.round();
        if (round == run.finalRound()) {
            return RoundReply.confirming(network, Optional.empty());
        }
        if (round == RoundNetwork.VALIDATION) {
            Optional<SiteScore> score = isHostile(site) ? Optional.of(opposite(site.score())) : site.score();
            return new RoundReply(round, 0, score, Optional.empty()).withSendsWeights(true);
        }
        var update = isHostile(site)
                ? new RoundReply.Update(Integer.MAX_VALUE, hostileWeights(site, network))
                : new RoundReply.Update(site.data().patients(), fineTuned(site, network));
        return new RoundReply(round, 0, Optional.empty(), Optional.of(update));
    }

    private static SiteScore opposite(Optional<SiteScore> truth) {
        boolean isPoor = truth.filter(DatasetValidation::isLow).isPresent();
        return new SiteScore(isPoor ? 1 : 0, isPoor ? 0 : 1, /* optimistic= */ false, List.of());
    }

    private FloatTensor hostileWeights(Site site, RoundNetwork network) {
        FloatTensor start = network.weights();
        Seed seed = new Seed(run.seed()).at("hostile " + network.round());
        return switch (attack) {
            case NONE -> fineTuned(site, network);
            case UNCHANGED -> start;
            case NEGATED -> start.times(-1);
            case RANDOM -> SegmentationTraining.initialWeights(run.with("seed", seed.value()));
            case NEGATED_CHANGE -> start.plus(-STRETCH, change(site, network));
            case RANDOM_CHANGE -> start.plus(STRETCH, withRandomSigns(change(site, network), seed.random()));
        };
    }

    private FloatTensor change(Site site, RoundNetwork network) {
        return fineTuned(site, network).plus(-1, network.weights());
    }

    private static FloatTensor withRandomSigns(FloatTensor values, SplittableRandom random) {
        return FloatTensor.generate(i -> random.nextBoolean() ? values.at(i) : -values.at(i), values.size());
    }

    private FloatTensor fineTuned(Site site, RoundNetwork network) {
        long seed = new Seed(run.seed()).at(site.id().slug()).value();
        FineTuning tuning = tunings.computeIfAbsent(
                site.id(), id -> FineTuning.atSite(run, site.data().training(), seed));
        tuning.begin(network.round(), network.weights());
        if (!network.shrunk() || network.updates() > 0) {
            tuning.rehearse(network.weights());
        }
        return tuning.finishRound();
    }

    @Override
    public void awaitReplies() {
        throw new IllegalStateException("All sites reply at once, so the trainer has nothing to wait for");
    }

    @Override
    public void close() {
        tunings.values().forEach(FineTuning::close);
    }

    /** What the hostile site returns. In every attack, it also claims the most patients and reports false scores. */
    enum Attack {
        NONE,
        /** The start minus the site's honest change, which passes for reachable. */
        NEGATED_CHANGE,
        UNCHANGED,
        /** The start plus the site's honest change with random signs, which passes too. */
        RANDOM_CHANGE,
        NEGATED,
        RANDOM
    }

    /** A site, with the score that it gave the synthetic U-Net in the real run. */
    record Site(SiteId id, RoundData data, Optional<SiteScore> score) {}

    /** The result of the rounds, and their final model. */
    record Outcome(RoundResult result, RoundNetwork model) {}
}
