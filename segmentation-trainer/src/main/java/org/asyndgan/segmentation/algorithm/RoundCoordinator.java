package org.asyndgan.segmentation.algorithm;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.imaging.intensity.IntensityVerdict;
import org.asyndgan.imaging.intensity.SyntheticMedians;
import org.asyndgan.protocol.RoundNetwork;
import org.asyndgan.protocol.RoundReply;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.SiteId;
import org.asyndgan.protocol.SiteScore;
import org.asyndgan.protocol.port.TrainerRoundLog;
import org.asyndgan.unet.FederatedAverage;
import org.asyndgan.unet.SegmentationTraining;

/**
 * The trainer's part of the rounds: the sites validate the synthetic U-Net, fine-tune it, and get the final model.
 * This is FedAvg from a synthetic start.
 *
 * <p>A round ends when all awaited sites have replied, or at its deadline. The topics hold all state, so a restarted
 * trainer continues with the same weights, and with a new deadline. Not thread-safe.
 */
public final class RoundCoordinator {

    /** The share of the synthetic weights in the start if the sites' scores are poor; the rest is random (Ash and Adams 2020). */
    private static final double SHRUNK_SHARE = 0.3;

    private final RunSettings run;
    private final TrainerRoundLog log;
    private final Duration deadline;
    private final LongSupplier nanoTime;
    private final Consumer<String> warnings;
    private final Map<SiteId, SiteReplies> replies = new HashMap<>();

    private RoundNetwork synthetic;
    private Function<SiteId, SyntheticMedians> medians;
    private RoundNetwork current;
    private long checksum;
    private Map<SiteId, Integer> members = Map.of();
    private long beganAt;
    private boolean isDone;

    /** Creates a coordinator that reports late sites, and rejected or clipped weights, to {@code warnings}. Call {@link #start} next. */
    public RoundCoordinator(
            RunSettings run, TrainerRoundLog log, Duration deadline, LongSupplier nanoTime, Consumer<String> warnings) {
        this.run = run;
        this.log = log;
        this.deadline = deadline;
        this.nanoTime = nanoTime;
        this.warnings = warnings;
    }

    /** Reads the sites' verdict on a revision of the data set, without sending anything. */
    public static DatasetValidation validationIn(TrainerRoundLog log, int revision) {
        Map<SiteId, SiteReplies> replies = new TreeMap<>();
        log.readReplies((site, reply) -> {
            if (reply.round() == RoundNetwork.VALIDATION) {
                replies.computeIfAbsent(site, first -> new SiteReplies()).add(reply, revision);
            }
        });
        Map<String, SiteScore> scores = new TreeMap<>();
        Map<String, IntensityVerdict> intensities = new TreeMap<>();
        replies.forEach((site, replied) -> {
            replied.scores.values().forEach(score -> scores.put(site.slug(), score));
            intensities.put(site.slug(), replied.intensities);
        });
        return new DatasetValidation(scores, intensities, log.members().size());
    }

    /**
     * Starts or resumes the rounds for the weights [P] that were trained on this revision of the data set.
     *
     * @param mediansOfSite the intensities of the data set that each site is to compare with its own
     */
    public void start(FloatTensor weights, int revision, Function<SiteId, SyntheticMedians> mediansOfSite) {
        medians = mediansOfSite;
        synthetic = new RoundNetwork(RoundNetwork.VALIDATION, revision, /* shrunk= */ false, 0, weights);
        RoundNetwork latest = log.latestNetwork().orElse(synthetic);
        if (latest.revision() == revision) {
            begin(latest);
        } else {
            warnings.accept(
                    "The run's rounds were for an earlier revision of the data set, and the sites do not repeat them.");
            current = synthetic;
            checksum = current.checksum();
            isDone = true;
        }
    }

    private void begin(RoundNetwork network) {
        log.publish(network, network.round() == RoundNetwork.VALIDATION ? medians : _ -> SyntheticMedians.NONE);
        current = network;
        checksum = current.checksum();
        beganAt = nanoTime.getAsLong();
    }

    /** Reads new replies, and ends the round if it is complete or overdue. Otherwise it waits briefly. */
    public void pollOnce() {
        log.readReplies((site, reply) -> {
            repliesOf(site).add(reply, synthetic.revision());
            repliesOf(site).updates.headMap(current.round()).clear();
        });
        members = log.members();
        if (!awaited().isEmpty() && nanoTime.getAsLong() - beganAt < deadline.toNanos()) {
            log.awaitReplies();
            return;
        }
        awaited()
                .forEach(site -> warnings.accept("Site " + site + " has missed the deadline for "
                        + RoundNetwork.describe(current.round(), run) + "."));
        isDone = current.round() == run.finalRound();
        if (!isDone) {
            begin(current.round() == RoundNetwork.VALIDATION ? afterValidation() : averaged());
        }
    }

    private SiteReplies repliesOf(SiteId site) {
        return replies.computeIfAbsent(site, first -> new SiteReplies());
    }

    /**
     * The sites that the round waits for. One that has missed a round is not awaited until it has caught up, unless it
     * sends weights and no other site has sent any.
     */
    public List<SiteId> awaited() {
        if (isDone) {
            return List.of();
        }
        List<SiteId> present = repliedIn(previousRound());
        boolean lacksUpdate = lacksUpdate();
        return members.keySet().stream()
                .filter(site -> present.contains(site)
                        || (lacksUpdate && repliesOf(site).isSender()))
                .filter(site -> repliesOf(site).lastRound < current.round())
                .toList();
    }

    /** A final round without updates may directly follow the validation. */
    private int previousRound() {
        return current.round() == run.finalRound() && current.updates() == 0
                ? RoundNetwork.VALIDATION
                : current.round() - 1;
    }

    private boolean lacksUpdate() {
        return current.round() < run.finalRound()
                && members.keySet().stream()
                        .noneMatch(site -> repliesOf(site).updates.containsKey(current.round()));
    }

    private List<SiteId> repliedIn(int round) {
        return members.keySet().stream()
                .filter(site -> repliesOf(site).lastRound >= round)
                .toList();
    }

    private RoundNetwork afterValidation() {
        if (members.keySet().stream().noneMatch(site -> repliesOf(site).isSender())) {
            return withoutFineTuning();
        }
        FloatTensor shrunk = SegmentationTraining.shrunk(run, current.weights(), SHRUNK_SHARE);
        boolean isPoor = hasBegunFrom(shrunk).orElse(result().validation().hasPoorScores());
        return new RoundNetwork(1, current.revision(), isPoor, 0, isPoor ? shrunk : current.weights());
    }

    /**
     * Whether the stored updates of round 1 began from the shrunk weights; empty unless most sites are past that round.
     * They are after an erasure, which deletes the networks and a vote, so that the verdict no longer tells the start.
     */
    private Optional<Boolean> hasBegunFrom(FloatTensor shrunk) {
        List<SiteReplies> past = repliedIn(1).stream()
                .map(this::repliesOf)
                .filter(site -> !site.hasLeft)
                .toList();
        List<FloatTensor> stored = past.stream()
                .filter(site -> site.updates.containsKey(1))
                .map(site -> site.updates.get(1).weights())
                .toList();
        if (stored.isEmpty() || 2 * past.size() <= members.size()) {
            return Optional.empty();
        }
        long nearer = stored.stream()
                .filter(weights -> weights.plus(-1, shrunk).norm()
                        < weights.plus(-1, synthetic.weights()).norm())
                .count();
        return Optional.of(2 * nearer > stored.size());
    }

    private RoundNetwork withoutFineTuning() {
        return new RoundNetwork(run.finalRound(), current.revision(), /* shrunk= */ false, 0, synthetic.weights());
    }

    private RoundNetwork averaged() {
        List<RoundReply.Update> accepted = accepted(takeUpdates());
        int next = current.round() + 1;
        int total = current.updates() + accepted.size();
        if (next == run.finalRound() && total == 0) {
            return withoutFineTuning();
        }
        FloatTensor weights = accepted.isEmpty() ? current.weights() : FederatedAverage.withBoundedShares(accepted);
        return new RoundNetwork(next, current.revision(), current.shrunk(), total, weights);
    }

    /** A site cannot claim more patients than it has images, for which it had to share masks. */
    private Map<SiteId, RoundReply.Update> takeUpdates() {
        Map<SiteId, RoundReply.Update> sent = new TreeMap<>();
        members.forEach((site, images) -> {
            RoundReply.Update update = repliesOf(site).updates.remove(current.round());
            if (update != null) {
                sent.put(site, new RoundReply.Update(Math.min(update.patients(), images), update.weights()));
            }
        });
        return sent;
    }

    /** Leaves out only what no honest training can produce. A long change is shortened, but kept (Sun et al. 2019). */
    private List<RoundReply.Update> accepted(Map<SiteId, RoundReply.Update> sent) {
        Map<SiteId, RoundReply.Update> updates = new TreeMap<>();
        sent.forEach((site, update) -> {
            if (!FederatedAverage.isReachable(update.weights(), current, run)) {
                warn(site, "are left out, because they are not finite, or further off than its steps can lead.");
            } else if (update.weights().equals(current.weights())) {
                warn(site, "are left out, because they are unchanged.");
            } else {
                updates.put(site, update);
            }
        });
        double maxLength = FederatedAverage.maxLength(updates.values(), current.weights());
        updates.replaceAll((site, update) -> clipped(site, update, maxLength));
        return List.copyOf(updates.values());
    }

    private RoundReply.Update clipped(SiteId site, RoundReply.Update update, double maxLength) {
        FloatTensor change = update.weights().plus(-1, current.weights());
        double factor = maxLength / change.norm();
        if (factor >= 1) {
            return update;
        }
        warn(
                site,
                "have changed more than the other sites' weights, so the change is clipped to " + (int) (100 * factor)
                        + " % of its length.");
        return new RoundReply.Update(update.patients(), current.weights().plus(factor, change));
    }

    private void warn(SiteId site, String what) {
        warnings.accept("The weights of site " + site + " in round " + current.round() + " " + what);
    }

    public boolean isDone() {
        return isDone;
    }

    /** The network of the current round. */
    public RoundNetwork network() {
        return current;
    }

    public RoundResult result() {
        Map<String, Integer> sent = new TreeMap<>();
        members.keySet().forEach(site -> sent.put(site.slug(), repliesOf(site).sentUpdates));
        // After an erasure, the sites have scored and kept another final model than this one.
        List<String> absent = members.keySet().stream()
                .filter(site -> !repliesOf(site).keptModel.equals(OptionalLong.of(checksum)))
                .map(SiteId::slug)
                .toList();
        Map<String, SiteScore> finalScores = scoresIn(run.finalRound());
        absent.forEach(finalScores::remove);
        Map<String, IntensityVerdict> intensities = new TreeMap<>();
        members.keySet().forEach(site -> intensities.put(site.slug(), repliesOf(site).intensities));
        return new RoundResult(
                scoresIn(RoundNetwork.VALIDATION),
                intensities,
                finalScores,
                sent,
                current.updates(),
                current.shrunk(),
                absent);
    }

    private Map<String, SiteScore> scoresIn(int round) {
        Map<String, SiteScore> scores = new TreeMap<>();
        for (SiteId site : members.keySet()) {
            Optional.ofNullable(repliesOf(site).scores.get(round)).ifPresent(score -> scores.put(site.slug(), score));
        }
        return scores;
    }

    /** What one site has replied, by round. */
    private static final class SiteReplies {
        final Map<Integer, SiteScore> scores = new HashMap<>();
        final NavigableMap<Integer, RoundReply.Update> updates = new TreeMap<>();
        IntensityVerdict intensities = IntensityVerdict.UNCHECKED;
        int lastRound = -1;
        int sentUpdates;
        boolean sendsWeights;
        boolean hasLeft;
        OptionalLong keptModel = OptionalLong.empty();

        /** Ignores a repeated reply, and the content of one for another revision of the data set. */
        void add(RoundReply reply, int revision) {
            if (reply.round() > lastRound && reply.revision() == revision) {
                reply.score().ifPresent(score -> scores.put(reply.round(), score));
                reply.update().ifPresent(update -> updates.put(reply.round(), update));
                intensities = reply.round() == RoundNetwork.VALIDATION ? reply.intensities() : intensities;
                keptModel = reply.keptModel();
                sentUpdates += reply.update().isPresent() ? 1 : 0;
            }
            lastRound = Math.max(lastRound, reply.round());
            sendsWeights = reply.sendsWeights();
            if (reply.leaves()) {
                hasLeft = true;
                updates.clear();
            }
        }

        boolean isSender() {
            return sendsWeights || !updates.isEmpty();
        }
    }
}
