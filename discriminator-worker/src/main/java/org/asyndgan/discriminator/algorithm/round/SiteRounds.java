package org.asyndgan.discriminator.algorithm.round;

import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.asyndgan.base.Progress;
import org.asyndgan.discriminator.algorithm.secret.KeyedRandom;
import org.asyndgan.protocol.RoundNetwork;
import org.asyndgan.protocol.RoundReply;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.port.SiteRoundLog;
import org.asyndgan.runtime.checkpoint.SnapshotSchedule;
import org.asyndgan.unet.FineTuning;
import org.asyndgan.unet.ModelFiles;
import org.asyndgan.unet.RoundSchedule;
import org.asyndgan.unet.SegmentationTraining;

/**
 * A site's part of the rounds, one step per poll. It trains a U-Net on its own images, scores the synthetic one beside
 * it, fine-tunes each round's network if its staff agree, and keeps the final model.
 *
 * <p>It scores two networks per run, the first and the last, and compares intensities once. So a centre cannot search for
 * the real ones by asking again. A site that has fallen behind skips to the latest round.
 * Not thread-safe.
 */
public final class SiteRounds implements AutoCloseable {

    private static final Duration IDLE_WAIT = Duration.ofMillis(100);

    private final RunSettings run;
    private final RoundData data;
    private final SiteModels models;
    private final SiteRoundLog log;
    private final ReplyOutbox replies;

    private Optional<SegmentationTraining> own = Optional.empty();
    private Optional<FineTuning> tuning = Optional.empty();
    private SnapshotSchedule ownSnapshots;
    private SnapshotSchedule tuningSnapshots;

    private Optional<RoundNetwork> synthetic = Optional.empty();
    private Optional<RoundNetwork> latest = Optional.empty();

    /** Call {@link #recover} next. */
    public SiteRounds(RunSettings run, RoundData data, SiteModels models, SiteRoundLog log, ReplyOutbox replies) {
        this.run = run;
        this.data = data;
        this.models = models;
        this.log = log;
        this.replies = replies;
    }

    /**
     * Opens the U-Nets, and continues where the site has stopped.
     *
     * @param snapshots gives the snapshots of the U-Net with a name
     * @param sendsWeights whether the site's staff have agreed; otherwise nothing is fine-tuned
     */
    public void recover(Function<String, SnapshotSchedule> snapshots, boolean sendsWeights, KeyedRandom secret) {
        ownSnapshots = snapshots.apply("own");
        tuningSnapshots = snapshots.apply("tuning");
        if (!models.has(ModelFiles.OWN)) {
            own = Optional.of(new SegmentationTraining(run, data.validation()));
            own.get().learnFrom(data.ownTraining());
            own.get().recover(ownSnapshots);
        }
        if (sendsWeights) {
            tuning = Optional.of(FineTuning.atSite(
                    run, data.training(), secret.at("fine-tuning", 0).nextLong()));
            tuning.get().training().recover(tuningSnapshots);
        }
        replies.recover(sendsWeights);
    }

    /**
     * Does one unit of work, or waits briefly for a network.
     *
     * @return 0 if the site had nothing to do
     * @throws org.asyndgan.base.CodedException ADG-303 if a U-Net diverges
     */
    public int pollOnce() {
        if (own.isPresent()) {
            trainOwn(own.get());
            return 1;
        }
        Optional<RoundNetwork> arrived = log.poll(pending().isPresent() ? Duration.ZERO : IDLE_WAIT);
        if (arrived.isPresent()) {
            receive(arrived.get());
            return 0;
        }
        Optional<RoundNetwork> pending = pending();
        pending.ifPresent(this::workOn);
        return pending.isPresent() ? 1 : 0;
    }

    private void trainOwn(SegmentationTraining uNet) {
        if (uNet.isFinished()) {
            models.saveOwn(uNet);
            ownSnapshots.keepOnlyLatest();
            uNet.close();
            own = Optional.empty();
        } else {
            step(uNet, ownSnapshots);
            Progress.report(
                    "steps of its own U-Net", uNet.steps(), run.segmentation().steps());
        }
    }

    private static void step(SegmentationTraining uNet, SnapshotSchedule snapshots) {
        uNet.step();
        if (snapshots.isDue()) {
            snapshots.save(uNet.steps(), uNet.snapshot());
        }
    }

    private void receive(RoundNetwork network) {
        if (network.round() > latest.map(RoundNetwork::round).orElse(-1)) {
            latest = Optional.of(network);
            synthetic = network.round() == RoundNetwork.VALIDATION ? latest : synthetic;
        }
    }

    /** The network to reply to next. */
    private Optional<RoundNetwork> pending() {
        int answered = replies.lastRound();
        return Stream.concat(synthetic.stream(), latest.stream())
                .filter(network -> network.round() > answered)
                .findFirst();
    }

    private void workOn(RoundNetwork network) {
        int round = network.round();
        if (round == RoundNetwork.VALIDATION) {
            send(new RoundReply(round, network.revision(), models.validate(network), Optional.empty())
                    .with(models.compare(network.medians())));
        } else if (round == run.finalRound()) {
            send(RoundReply.confirming(network, models.keepFinal(network)));
            tuningSnapshots.keepOnlyLatest();
        } else if (tuning.isEmpty()) {
            send(RoundReply.empty(round, network.revision()));
        } else if (replies.lastRound() < round - 1) {
            // Tells the trainer to wait for this site again, and closes the skipped rounds for good.
            send(RoundReply.empty(round - 1, network.revision()));
        } else {
            fineTune(tuning.get(), network);
        }
    }

    private void fineTune(FineTuning local, RoundNetwork network) {
        SegmentationTraining uNet = local.training();
        if (local.round() != network.round()) {
            local.begin(network.round(), network.weights());
            if (!network.shrunk() || network.updates() > 0) {
                local.rehearse(network.weights());
            }
        } else if (!local.isRoundOver()) {
            step(uNet, tuningSnapshots);
            Progress.report(
                    "steps of fine-tuning", uNet.steps(), RoundSchedule.of(run).steps());
        } else {
            tuningSnapshots.save(uNet.steps(), uNet.snapshot());
            var update = new RoundReply.Update(data.patients(), uNet.weights());
            send(new RoundReply(network.round(), network.revision(), Optional.empty(), Optional.of(update)));
        }
    }

    private void send(RoundReply reply) {
        replies.send(reply.withSendsWeights(tuning.isPresent()));
    }

    /** Tells the trainer not to wait for this site any more, unless it is done. That says nothing about its data, so it needs no consent. */
    public void leave() {
        if (!isDone()) {
            log.send(RoundReply.leaving(run), () -> {});
        }
    }

    /** Whether the next poll trains the U-Net on the site's own images, which waits for no other party. */
    public boolean isTrainingOwn() {
        return own.isPresent();
    }

    /** Whether the site has the final model, and has confirmed that. */
    public boolean isDone() {
        return replies.lastRound() == run.finalRound();
    }

    public Activity activity() {
        if (own.isPresent()) {
            return new Activity(
                    "training its own U-Net",
                    own.get().steps(),
                    run.segmentation().steps());
        }
        if (pending().isEmpty()) {
            return Activity.of("waiting for the trainer");
        }
        int round = pending().get().round();
        return tuning.filter(local -> local.round() == round && round != RoundNetwork.VALIDATION)
                .map(local -> new Activity(
                        describe(round),
                        local.training().steps(),
                        RoundSchedule.of(run).steps()))
                .orElseGet(() -> Activity.of(describe(round)));
    }

    private String describe(int round) {
        boolean isSkipped = tuning.isEmpty() && round != RoundNetwork.VALIDATION && round != run.finalRound();
        return isSkipped
                ? "skipping round " + round + " of " + run.segmentation().rounds() + ", because it sends no weights"
                : RoundNetwork.describe(round, run);
    }

    @Override
    public void close() {
        own.ifPresent(SegmentationTraining::close);
        tuning.ifPresent(FineTuning::close);
    }
}
