package org.asyndgan.discriminator.worker;

import io.micronaut.context.annotation.Requires;
import jakarta.annotation.PreDestroy;
import jakarta.inject.Singleton;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Supplier;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.base.FileErrors;
import org.asyndgan.base.FolderTree;
import org.asyndgan.base.LockFile;
import org.asyndgan.base.PrivateFiles;
import org.asyndgan.discriminator.algorithm.AnswerJournal;
import org.asyndgan.discriminator.algorithm.LocalSite;
import org.asyndgan.discriminator.algorithm.SiteLoop;
import org.asyndgan.discriminator.algorithm.copycheck.CopyAlarm;
import org.asyndgan.discriminator.algorithm.copycheck.CopyCheck;
import org.asyndgan.discriminator.algorithm.denoiser.DenoiserTraining;
import org.asyndgan.discriminator.algorithm.round.ReplyOutbox;
import org.asyndgan.discriminator.algorithm.round.RoundData;
import org.asyndgan.discriminator.algorithm.round.SiteModels;
import org.asyndgan.discriminator.algorithm.round.SiteRounds;
import org.asyndgan.discriminator.approval.AuditEntry;
import org.asyndgan.discriminator.approval.AuditEvent;
import org.asyndgan.discriminator.approval.SiteDecisions;
import org.asyndgan.discriminator.page.SiteView;
import org.asyndgan.kafka.TransportException;
import org.asyndgan.kafka.link.SiteLink;
import org.asyndgan.kafka.link.SiteRoundLink;
import org.asyndgan.kafka.log.LinkSettings;
import org.asyndgan.networks.RunNetworks;
import org.asyndgan.nn.backend.Engine;
import org.asyndgan.protocol.Participation;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.SiteId;
import org.asyndgan.runtime.RunContext;
import org.asyndgan.runtime.RunSelector;
import org.asyndgan.runtime.RunTask;
import org.asyndgan.runtime.StateFolder;
import org.asyndgan.runtime.WorkerRole;
import org.asyndgan.runtime.checkpoint.SnapshotFolder;
import org.asyndgan.runtime.checkpoint.SnapshotSchedule;
import org.asyndgan.runtime.checkpoint.TrainingIdentity;
import org.asyndgan.runtime.page.Drawing;
import org.asyndgan.runtime.setting.EffectiveSettings;
import org.asyndgan.runtime.setting.SettingsLine;
import org.asyndgan.runtime.setting.WorkerArguments;
import org.asyndgan.runtime.setting.WorkerProperties;
import org.asyndgan.runtime.telemetry.WorkerHealth;
import org.asyndgan.unet.ModelFiles;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Assembles a site: its components for all runs at startup, and its networks and loop for each run that it joins. */
@Singleton
@Requires(env = DiscriminatorWorker.KIND)
final class SiteRole implements WorkerRole {

    private static final Logger LOG = LoggerFactory.getLogger(SiteRole.class);

    /** The task of a run that is no longer selected. It is closed immediately. */
    private static final RunTask NO_TASK = () -> 0;

    private final String session = UUID.randomUUID().toString();
    private final EffectiveSettings settings;
    private final SiteProperties properties;
    private final Path state;
    private final SiteView view;
    private final byte[] secret;
    private final SiteDecisions decisions;
    private final RunReviewer reviewer;
    private final SiteRuns runs;
    private final FileNameFilter filter;
    private final Optional<LockFile> lock;

    /** Fails fast if the settings or folders are unusable for any run. */
    SiteRole(
            SiteProperties properties,
            PolicyProperties policyProperties,
            WorkerProperties worker,
            WorkerArguments arguments,
            EffectiveSettings settings,
            LinkSettings link,
            SiteDecisions decisions,
            SiteView view,
            WorkerHealth health) {
        this.settings = settings;
        this.properties = properties;
        this.state = Path.of(worker.state());
        Optional<String> onlyRun = Optional.ofNullable(worker.run());
        var caches = new ImageCaches(decisions.log());
        caches.discardUnused(onlyRun);
        this.view = view;
        this.filter = new FileNameFilter(Path.of(properties.data()));
        var policy = new SitePolicy(policyProperties, arguments.runFlags());
        // With an open run the worker must start in any case, to serve it or to tell the centre why it cannot.
        if (decisions.log().history().openRuns().isEmpty()) {
            try {
                SiteImages.list(properties);
            } catch (RuntimeException e) {
                throw filter.redact(e);
            }
        }
        this.secret = SiteSecret.keptIn(SiteSecret.file(state, properties.site()));
        StateFolder.stamp(decisions.log().formatStamp());
        this.decisions = decisions;
        this.reviewer = new RunReviewer(properties, policy, decisions, view, caches.ofWorker(onlyRun), secret);
        var manifests = new KafkaManifests(link, properties.site(), session, decisions);
        this.runs = new SiteRuns(
                reviewer,
                manifests,
                new FinalModelFetcher(link, properties.site(), state, InstantSource.system())::fetch,
                decisions,
                policy.approval(),
                onlyRun,
                health,
                InstantSource.system());
        Map<String, String> effective = new TreeMap<>(SettingsLine.entries(properties, policyProperties));
        policy.rules().forEach((path, allowed) -> effective.put("policy." + path, allowed));
        recordStart(effective);
        this.lock = lockState();
    }

    /** The worker also runs on a file system without locks, where a purge refuses to. */
    private Optional<LockFile> lockState() {
        try {
            return Optional.of(LockFile.shared(SitePurge.lockPath(decisions.log())));
        } catch (IOException e) {
            LOG.warn("Cannot lock folder={} because={}", state, FileErrors.reason(e));
            return Optional.empty();
        }
    }

    @PreDestroy
    void unlockState() {
        lock.ifPresent(LockFile::close);
    }

    /** Skips a start that repeats the latest entry, because the centre can force any number of restarts. */
    private void recordStart(Map<String, String> effective) {
        List<AuditEntry> entries = decisions.log().entries();
        if (entries.isEmpty() || !entries.getLast().details().equals(effective)) {
            decisions
                    .log()
                    .tryAppend(AuditEntry.of(AuditEvent.STARTED, AuditEntry.WORKER, "")
                            .withDetails(effective));
        }
    }

    @Override
    public Optional<SiteId> site() {
        return Optional.of(properties.site());
    }

    @Override
    public Optional<RunSelector> selector() {
        return Optional.of(runs);
    }

    @Override
    public Optional<RuntimeException> redact(Throwable error) {
        return Optional.of(filter.redact(error));
    }

    @Override
    public void announce() {
        runs.reconnected();
    }

    @Override
    public RunTask open(RunContext context) {
        context.own((AutoCloseable) runs::deactivate);
        return unlessAbandoned(context, () -> runs.activate(context.run()) ? start(context) : NO_TASK);
    }

    private RunTask unlessAbandoned(RunContext context, Supplier<RunTask> opening) {
        try {
            return opening.get();
        } catch (ConsentEndedException e) {
            view.state("waiting for a run");
        } catch (CodedException e) {
            abandon(context.run(), e);
        }
        return NO_TASK;
    }

    private void abandon(RunSettings run, CodedException error) {
        runs.giveUp(run, error);
        LOG.warn(
                "Abandoned run={} because={}",
                run.name(),
                filter.redactCoded(error).getMessage());
        view.state("waiting for a run");
        view.refusedRun(run.name(), error.getMessage());
    }

    /** Trains the denoiser first if the site needs one, and otherwise joins at once. A finished run goes on with its rounds. */
    private RunTask start(RunContext context) {
        PreparedRun prepared = reviewer.hold(context);
        StoredSplit.in(state, properties.name()).add(prepared.images().cases());
        RunSettings run = context.run();
        view.opened(
                run,
                prepared.masks(),
                new RunNetworks(run).discriminator().parameterCount(),
                properties.sendRealScores(),
                settings.line());
        if (runs.isInRounds(run)) {
            return startRounds(context, prepared);
        }
        OpenSite open = openSite(context, prepared);
        DenoiserTraining training = openDenoiser(context, open);
        Supplier<RunTask> join = () -> join(context, open, training);
        return training.isDone()
                ? join.get()
                : new DenoiserTask(
                        training, open.telemetry(), runs::announceTraining, () -> unlessAbandoned(context, join));
    }

    private RunTask startRounds(RunContext context, PreparedRun prepared) {
        RunSettings run = context.run();
        runs.changing(run, Participation.JOINED);
        Path folder = context.state().resolve("rounds");
        var data =
                RoundData.of(run, prepared.images().cases(), prepared.images().dataset());
        Path modelFolder = ModelFiles.ofSite(state, run.name(), properties.name());
        var models = new SiteModels(run, data, prepared.images().legend(), modelFolder, ModelSummary::linesOf);
        models.claim(SiteDecisions.sha256(run) + " " + prepared.masks().fingerprint());
        var ledger = new ReplyLedger(decisions.log(), run, SiteDecisions.sha256(run), runs::sending);
        SiteRoundLink log = context.own(new SiteRoundLink(context.link(), run, properties.site()));
        var replies = new ReplyOutbox(log, ledger, store(folder.resolve("replies"), identity(prepared)));
        SiteRounds rounds = context.own(new SiteRounds(run, data, models, log, replies));
        rounds.recover(
                name -> snapshots(folder.resolve(name), identity(prepared), new SnapshotWarnings()),
                properties.sendWeights(),
                LocalSite.keyedRandomOf(run, properties.site(), secret));
        return new RoundTask(
                rounds,
                System::nanoTime,
                new RoundReporter(
                        context.telemetry(),
                        view,
                        ledger,
                        models,
                        error -> failInRounds(run, error),
                        () -> runs.endRounds(run)));
    }

    /** The scores read the test cases' files, and can meet a change before the periodic check does. */
    private void failInRounds(RunSettings run, RuntimeException error) {
        if (!(error instanceof TransportException) && runs.leaveIfFilesHaveChanged()) {
            return;
        }
        if (!(error instanceof CodedException coded)) {
            throw error;
        }
        abandon(run, coded);
    }

    private TrainingIdentity identity(PreparedRun prepared) {
        return TrainingIdentity.of(prepared.images().run(), "site " + properties.name())
                .with("hash of images and secret", prepared.masks().fingerprint());
    }

    private OpenSite openSite(RunContext context, PreparedRun prepared) {
        RunSettings run = context.run();
        LocalSite site = context.own(LocalSite.of(run, prepared.masks(), secret));

        // The journal is outside the run's folder, so that deleting that folder does not reset it.
        Path journals = state.resolve("site-" + properties.site() + ".answers");
        AnswerJournal sent = AnswerJournal.open(journals.resolve(SiteDecisions.sha256(run)), run, Engine.fingerprint());
        SiteTelemetry telemetry = newTelemetry(context, prepared.images(), site, sent);
        TrainingIdentity identity = identity(prepared);
        // Fails now, not after the denoiser's training, if the folder belongs to another training.
        new SnapshotFolder(context.state(), identity, warning -> {}).requireSameTraining();
        return new OpenSite(prepared, site, sent, telemetry, identity);
    }

    private SiteTelemetry newTelemetry(RunContext context, SiteImages images, LocalSite site, AnswerJournal sent) {
        RunSettings run = context.run();
        return new SiteTelemetry(
                properties,
                context.telemetry(),
                view,
                next -> runs.changing(run, next),
                runs::sending,
                new SentCounts(decisions, run, site.masks().count(), sent::count, sent::drafts)::record,
                alarm -> show(alarm, images));
    }

    /** Saves the two images of an alarm, and puts it on the page. Returns a sentence that leads to them. */
    private String show(CopyAlarm alarm, SiteImages images) {
        RunSettings run = images.run();
        view.refusedRun(
                run.name(),
                SiteTelemetry.explain(alarm, "image " + images.dataset().names().get(alarm.image())));
        Path file = decisions.copyAlarmPicture(run.name());
        try {
            // An earlier alarm's images must not be taken for these.
            Files.deleteIfExists(file);
            PrivateFiles.write(file, Drawing.image(alarm.sideBySide(), run.isRgb()));
            return "Both images are in " + file + ".";
        } catch (IOException e) {
            return "The images cannot be saved in " + file + ": " + FileErrors.reason(e) + ".";
        }
    }

    private DenoiserTraining openDenoiser(RunContext context, OpenSite open) {
        Path folder = context.state().resolve(DenoiserTraining.FOLDER);
        boolean mayTrain = open.sent().count() == 0;
        if (mayTrain && reviewer.sharedData(context.run()).isEmpty()) {
            discardIfOfOtherData(folder, open.identity());
        }
        return context.own(DenoiserTraining.open(
                open.prepared().images().denoiserPlan(properties, open.site().masks(), secret),
                snapshots(folder, open.identity(), open.telemetry().ofTraining()),
                mayTrain));
    }

    /** Loads the finished denoiser, and recovers the loop that answers the centre's batches. */
    private RunTask join(RunContext context, OpenSite open, DenoiserTraining training) {
        training.requireFingerprint(open.sent()::allowsDenoiser);
        open.site().denoiser().load(training);
        runs.recordDenoiser(training.description());
        open.telemetry().trained(training);
        Optional<CopyCheck> copyCheck = open.prepared().newCopyCheck();
        if (open.site().denoiser().isLoaded()) {
            copyCheck.ifPresent(check -> check.prepareForDrafts(training::copyFinder));
        }
        SiteLoop loop = new SiteLoop(
                open.site().discriminator(),
                open.site().denoiser(),
                copyCheck,
                session,
                properties.sendRealScores(),
                context.own(new SiteLink(context.link(), context.run(), properties.site())),
                snapshots(context.state(), open.identity(), open.telemetry()),
                open.sent(),
                System::nanoTime,
                open.telemetry());
        loop.recover();
        return new SiteTask(context, loop, open.telemetry(), runs);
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

    private static SnapshotSchedule snapshots(
            Path folder, TrainingIdentity identity, SnapshotSchedule.Observer observer) {
        return new SnapshotSchedule(store(folder, identity), System::nanoTime, observer);
    }

    private static SnapshotFolder store(Path folder, TrainingIdentity identity) {
        return new SnapshotFolder(folder, identity, warning -> LOG.warn("{}", warning));
    }

    private static final class SnapshotWarnings implements SnapshotSchedule.Observer {
        @Override
        public void snapshotFailed(long step, String why) {
            LOG.warn("{}", why);
        }
    }

    /** The components that the denoiser's training and the site's loop share. */
    private record OpenSite(
            PreparedRun prepared,
            LocalSite site,
            AnswerJournal sent,
            SiteTelemetry telemetry,
            TrainingIdentity identity) {}
}
