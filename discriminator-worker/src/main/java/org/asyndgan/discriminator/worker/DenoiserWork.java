package org.asyndgan.discriminator.worker;

import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.base.FolderTree;
import org.asyndgan.base.Progress;
import org.asyndgan.discriminator.algorithm.AnswerJournal;
import org.asyndgan.discriminator.algorithm.LocalSite;
import org.asyndgan.discriminator.algorithm.copycheck.CopyCheck;
import org.asyndgan.discriminator.algorithm.denoiser.DenoiserPlan;
import org.asyndgan.discriminator.algorithm.denoiser.DenoiserTraining;
import org.asyndgan.discriminator.approval.AuditEntry;
import org.asyndgan.discriminator.approval.AuditEvent;
import org.asyndgan.discriminator.approval.SiteDecisions;
import org.asyndgan.discriminator.stage.Facts;
import org.asyndgan.nn.backend.Engine;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.runtime.RunTask;
import org.asyndgan.runtime.checkpoint.SnapshotFolder;
import org.asyndgan.runtime.checkpoint.TrainingIdentity;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The work of {@link SiteStage.Denoising}: one step of the denoiser's training per poll. */
final class DenoiserWork implements RunTask {

    private static final Logger LOG = LoggerFactory.getLogger(DenoiserWork.class);

    /** The centre is told the progress at most this often per training, because it limits the number of manifests. */
    private static final int REPORTS = 10;

    private final SiteContext context;
    private final LocalSite site;
    private final AnswerJournal journal;
    private final SiteTelemetry telemetry;
    private final DenoiserTraining training;
    private long reportedPart = -1;

    private DenoiserWork(SiteContext context) {
        RunSettings run = context.run();
        String sha256 = SiteDecisions.sha256(run);
        this.context = context;
        this.site = context.worker().own(LocalSite.of(run, context.prepared().masks(), context.secret()));
        this.journal = AnswerJournal.open(context.log().layout().journal(sha256), run, Engine.fingerprint());
        this.telemetry = new SiteTelemetry(
                context.properties(),
                context.worker().telemetry(),
                context.view(),
                context::report,
                run,
                alarm -> AnswerWork.show(alarm, context));
        // Fails now, not after the denoiser's training, if the folder belongs to another training.
        new SnapshotFolder(context.folder(), context.identity(), _ -> {}).requireSameTraining();
        Path folder = context.folder().resolve(DenoiserTraining.FOLDER);
        boolean mayTrain = journal.count() == 0;
        if (mayTrain && context.log().history().sharedData(sha256).isEmpty()) {
            discardIfOfOtherData(folder, context.identity());
        }
        DenoiserPlan plan =
                context.prepared().images().denoiserPlan(context.properties(), site.masks(), context.secret());
        this.training =
                context.worker().own(DenoiserTraining.open(plan, context.snapshots(folder, telemetry), mayTrain));
    }

    /** Opens the site's networks, and tells the driver whether the denoiser has yet to be trained. */
    static DenoiserWork open(SiteContext context) {
        var work = new DenoiserWork(context);
        work.observe();
        return work;
    }

    /** The files may have changed, and been approved again, while the site was training its denoiser. */
    private static void discardIfOfOtherData(Path denoiser, TrainingIdentity identity) {
        try {
            new SnapshotFolder(denoiser, identity, warning -> {}).requireSameTraining();
        } catch (CodedException e) {
            if (e.code() != ErrorCode.OTHER_TRAINING) {
                throw e;
            }
            LOG.info("Training the denoiser from the start, because the approved data or settings have changed");
            FolderTree.discard(denoiser);
        }
    }

    private void observe() {
        context.driver()
                .observe(Facts.Observed.NOTHING.with(
                        training.isDone() ? Facts.DenoiserState.READY : Facts.DenoiserState.IN_TRAINING));
    }

    @Override
    public int pollOnce() {
        long part = REPORTS * training.steps() / training.maxSteps();
        if (part != reportedPart) {
            reportedPart = part;
            context.driver().announceTraining((int) (100 * part / REPORTS));
        }
        if (!context.slot().await(SiteContext.SLOT_WAIT)) {
            return 0;
        }
        training.advance();
        telemetry.training(training);
        Progress.report("steps of the denoiser", training.steps(), training.maxSteps());
        if (training.isDone()) {
            context.slot().close();
            observe();
        }
        return 1;
    }

    /** Loads the finished denoiser, records its verdict, and joins the run. */
    AnswerWork join() {
        training.requireFingerprint(journal::allowsDenoiser);
        site.denoiser().load(training);
        AuditEntry verdict = AuditEntry.ofWorker(context.run(), AuditEvent.DENOISER, training.description())
                .withDetails(Map.of(AuditEntry.WARNING, training.warning().orElse("")));
        if (!context.log()
                .history()
                .denoiser(verdict.sha256())
                .map(AuditEntry::text)
                .equals(Optional.of(verdict.text()))) {
            context.log().tryAppend(verdict);
        }
        telemetry.trained(training);
        Optional<CopyCheck> copyCheck = context.prepared().newCopyCheck();
        if (site.denoiser().isLoaded()) {
            copyCheck.ifPresent(check -> check.prepareForDrafts(training::copyFinder));
        }
        return new AnswerWork(context, site, copyCheck, journal, telemetry);
    }

    @Override
    public void finish() {
        telemetry.stopped();
    }

    @Override
    public void stop() {
        training.snapshot();
        telemetry.stopped();
    }

    @Override
    public void leave() {
        stop();
    }
}
