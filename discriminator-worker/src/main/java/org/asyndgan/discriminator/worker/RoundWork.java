package org.asyndgan.discriminator.worker;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.base.LazyList;
import org.asyndgan.discriminator.algorithm.LocalSite;
import org.asyndgan.discriminator.algorithm.round.Activity;
import org.asyndgan.discriminator.algorithm.round.ModelTexts;
import org.asyndgan.discriminator.algorithm.round.ReplyOutbox;
import org.asyndgan.discriminator.algorithm.round.RoundData;
import org.asyndgan.discriminator.algorithm.round.SiteModels;
import org.asyndgan.discriminator.algorithm.round.SiteRounds;
import org.asyndgan.discriminator.approval.SiteDecisions;
import org.asyndgan.discriminator.approval.SiteLayout;
import org.asyndgan.discriminator.status.RunOverview;
import org.asyndgan.kafka.link.SiteRoundLink;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.SiteId;
import org.asyndgan.protocol.port.SiteRoundLog;
import org.asyndgan.runtime.RunContext;
import org.asyndgan.runtime.RunTask;
import org.asyndgan.runtime.TrainingSlots;
import org.asyndgan.runtime.checkpoint.SnapshotSchedule;
import org.asyndgan.runtime.telemetry.EventType;
import org.asyndgan.runtime.telemetry.Telemetry;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The work of {@link SiteStage.Rounds}, until the site has the final model or the trainer has been silent for too long. */
final class RoundWork implements RunTask {

    /** Long enough for a trainer that fails before a weekend. */
    static final Duration MAX_SILENCE = Duration.ofDays(4);

    private static final Logger LOG = LoggerFactory.getLogger(RoundWork.class);
    private static final EventType ROUNDS = EventType.info("rounds").health("{activity}", "the final model");
    private static final EventType MODEL = EventType.info("model").health("has the final model", "another run");
    private static final EventType WORSE_MODEL = EventType.warn("worseModel");
    private static final EventType MISMATCH = EventType.warn("intensityMismatch");
    private static final EventType NO_MODEL =
            EventType.warn("noModel").health("ended the run without a model", "another run");

    private final SiteRounds rounds;
    private final TrainingSlots.Claim slot;
    private final ModelTexts texts;
    private final Telemetry telemetry;
    private final Consumer<Activity> progress;
    private final Runnable onFinish;
    private final LongSupplier nanoTime;
    private long workedAt;
    private String lastActivity = "";

    RoundWork(
            SiteRounds rounds,
            TrainingSlots.Claim slot,
            ModelTexts texts,
            Telemetry telemetry,
            Consumer<Activity> progress,
            Runnable onFinish,
            LongSupplier nanoTime) {
        this.rounds = rounds;
        this.slot = slot;
        this.texts = texts;
        this.telemetry = telemetry;
        this.progress = progress;
        this.onFinish = onFinish;
        this.nanoTime = nanoTime;
        this.workedAt = nanoTime.getAsLong();
    }

    static RoundWork open(SiteContext context) {
        RunSettings run = context.run();
        RunContext worker = context.worker();
        SiteImages images = context.prepared().images();
        SiteId site = context.properties().site();
        String sha256 = SiteDecisions.sha256(run);
        context.driver().join();
        var data = RoundData.of(run, images.cases(), images.dataset());
        Path modelFolder = context.log().layout().of(run.name(), SiteLayout.RunPart.MODELS);
        var models = new SiteModels(run, data, images.legend(), modelFolder);
        models.claim(sha256 + " " + context.prepared().masks().fingerprint());
        SiteRoundLog log =
                new ConsentGate(context.driver()).around(worker.own(new SiteRoundLink(worker.link(), run, site)), run);
        Path folder = context.folder().resolve("rounds");
        var replies = new ReplyOutbox(
                log, new ReplyLedger(context.log(), run, sha256), context.store(folder.resolve("replies")));
        SiteRounds rounds = worker.own(new SiteRounds(run, data, models, log, replies));
        rounds.recover(
                name -> context.snapshots(folder.resolve(name), new SnapshotWarnings()),
                context.properties().sendWeights(),
                LocalSite.keyedRandomOf(run, site, context.secret()));
        return new RoundWork(
                rounds,
                context.slot(),
                new ModelTexts(modelFolder),
                worker.telemetry(),
                context::report,
                () -> context.driver().endRounds(run),
                System::nanoTime);
    }

    @Override
    public int pollOnce() {
        Activity activity = rounds.activity();
        progress.accept(activity);
        if (!activity.description().equals(lastActivity)) {
            lastActivity = activity.description();
            telemetry.event(ROUNDS).local("activity", lastActivity).emit();
        }
        if (!rounds.isTrainingOwn()) {
            slot.close();
        } else if (!slot.await(SiteContext.SLOT_WAIT)) {
            return 0;
        }
        try {
            int work = rounds.pollOnce();
            workedAt = work > 0 ? nanoTime.getAsLong() : workedAt;
            return work;
        } catch (CodedException e) {
            if (e.code() == ErrorCode.TRAINING_DIVERGED) {
                // A worker that serves only this run exits next.
                rounds.leave();
            }
            throw e;
        }
    }

    @Override
    public boolean isDone() {
        return rounds.isDone() || nanoTime.getAsLong() - workedAt > MAX_SILENCE.toNanos();
    }

    /** Also called if the run was closed by a decline or an error. */
    @Override
    public void finish() {
        rounds.leave();
        List<String> summary = texts.summary();
        EventType usual = summary.isEmpty() ? NO_MODEL : MODEL;
        List<String> warnings = texts.warnings();
        List<String> mismatches = texts.mismatches();
        for (String line : summary.isEmpty()
                ? LazyList.concat(List.of(List.of(RunOverview.WITHOUT_MODEL), texts.intensities()))
                : summary) {
            telemetry
                    .event(warnings.contains(line) ? WORSE_MODEL : mismatches.contains(line) ? MISMATCH : usual)
                    .local("text", line)
                    .emit();
        }
        onFinish.run();
    }

    private static final class SnapshotWarnings implements SnapshotSchedule.Observer {

        @Override
        public void snapshotFailed(long step, String why) {
            LOG.warn("{}", why);
        }
    }
}
