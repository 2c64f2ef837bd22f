package org.asyndgan.discriminator.worker;

import io.micronaut.context.annotation.Requires;
import jakarta.annotation.PreDestroy;
import jakarta.inject.Singleton;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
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
import org.asyndgan.discriminator.algorithm.denoiser.DenoiserTraining;
import org.asyndgan.discriminator.algorithm.outgoing.SharedMasks;
import org.asyndgan.discriminator.approval.AuditEntry;
import org.asyndgan.discriminator.approval.AuditEvent;
import org.asyndgan.discriminator.approval.SiteDecisions;
import org.asyndgan.discriminator.page.SiteView;
import org.asyndgan.imaging.dataset.CaseCache;
import org.asyndgan.imaging.dataset.FileList;
import org.asyndgan.imaging.volume.Listing;
import org.asyndgan.kafka.TransportException;
import org.asyndgan.kafka.link.SiteLink;
import org.asyndgan.kafka.log.LinkSettings;
import org.asyndgan.nn.backend.Engine;
import org.asyndgan.protocol.Participation;
import org.asyndgan.protocol.ParticipationState;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.SiteId;
import org.asyndgan.protocol.SiteManifest;
import org.asyndgan.runtime.RunContext;
import org.asyndgan.runtime.RunSelector;
import org.asyndgan.runtime.RunTask;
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
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reviews runs against a site's policy and data, and assembles the site's components for the run that it joins. */
@Singleton
@Requires(env = DiscriminatorWorker.KIND)
final class SiteRole implements WorkerRole, SiteRuns.Site {

    private static final Logger LOG = LoggerFactory.getLogger(SiteRole.class);

    /** The task of a run that is no longer selected. It is closed immediately. */
    private static final RunTask NO_TASK = () -> 0;

    /** Errors that a stray, half-copied or unreadable file can cause in any run. */
    private static final Set<ErrorCode> FOLDER_FAULTS = EnumSet.of(
            ErrorCode.DATA_FOLDER_MISSING,
            ErrorCode.NO_SITES,
            ErrorCode.NO_IMAGES,
            ErrorCode.UNPAIRED_FILE,
            ErrorCode.SIZE_MISMATCH,
            ErrorCode.IMAGE_UNREADABLE,
            ErrorCode.TOO_FEW_CASES,
            ErrorCode.MANIFEST_FILE_MISSING,
            ErrorCode.MANIFEST_INVALID,
            ErrorCode.DUPLICATE_CASE,
            ErrorCode.DATA_WARNINGS,
            ErrorCode.DATASET_JSON_INVALID,
            ErrorCode.NIFTI_INVALID,
            ErrorCode.GRID_MISMATCH,
            ErrorCode.DICOM_INVALID,
            ErrorCode.CACHE_UNUSABLE,
            ErrorCode.STATE_FOLDER_UNUSABLE);

    private final String session = UUID.randomUUID().toString();
    private final EffectiveSettings settings;
    private final SiteProperties properties;
    private final Path state;
    private final SiteView view;
    private final byte[] secret;
    private final LinkSettings link;
    private final SitePolicy policy;
    private final SiteDecisions decisions;
    private final SiteRuns runs;
    private final CaseCache cache;
    private final ApprovedFiles files;
    private final Optional<LockFile> lock;
    private final boolean servesOneRun;

    /** The result of the latest review. */
    private Optional<PreparedRun> lastReviewed = Optional.empty();

    /** The run that was opened last; reviews of other runs do not replace it. */
    private Optional<PreparedRun> lastJoined = Optional.empty();

    /** Heap used by the images of the open run; 0 between runs. */
    private long heldBytes;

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
        this.servesOneRun = worker.run() != null;
        this.cache = SiteImages.cache(state, properties.site() + (servesOneRun ? ".run-" + worker.run() : ""));
        this.view = view;
        this.policy = new SitePolicy(policyProperties, arguments.runFlags());
        this.link = link;
        this.files = new ApprovedFiles(Path.of(properties.data()), cache, decisions.log());
        // With an open run the worker must start in any case, to serve it or to tell the centre why it cannot.
        if (decisions.log().history().openRuns().isEmpty()) {
            try {
                SiteImages.list(properties);
            } catch (RuntimeException e) {
                throw SiteImages.withoutFileNames(properties, e);
            }
        }
        this.secret = SiteSecret.keptIn(SiteSecret.file(state, properties.site()));
        this.decisions = decisions;
        this.runs = new SiteRuns(
                this, decisions, policy.approval(), Optional.ofNullable(worker.run()), health, InstantSource.system());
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
        if (entries.isEmpty() || !entries.get(entries.size() - 1).details().equals(effective)) {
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
    public void announce() {
        runs.reconnected();
    }

    /** Checks the policy first, so that no file is read for a run that violates it. */
    @Override
    public SiteRuns.Review review(RunSettings run) {
        try {
            requireNoEarlierPrivacy(run);
            policy.check(run);
            run.requireNetworksFit();
            return reviewFiles(run);
        } catch (CodedException | IllegalArgumentException e) {
            CodedException error = e instanceof CodedException coded
                    ? coded
                    : new CodedException(ErrorCode.RUN_UNSUITABLE, e.getMessage() + ".", e);
            Participation participation =
                    switch (error.code()) {
                        case PRIVACY_REMOVED -> Participation.failed(error.code());
                        case OUTSIDE_POLICY, TOO_FEW_PATIENTS ->
                            new Participation(ParticipationState.DECLINED, error.getMessage());
                        default -> cannotLoad(run, error.code());
                    };
            return new SiteRuns.Refusal(participation, error.getMessage());
        }
    }

    /** An automatic approval would otherwise continue such a run without the protection that was agreed to. */
    private void requireNoEarlierPrivacy(RunSettings run) {
        if (decisions.log().history().wasApprovedWithDifferentialPrivacy(run.name())) {
            throw new CodedException(
                    ErrorCode.PRIVACY_REMOVED,
                    "The run was approved with differential privacy, which has been removed, so the site does not"
                            + " continue it. Decline the run, and read docs/privacy.md before you approve one with another name.");
        }
    }

    /** An approved run is reviewed with its approved files. Until the site joins, a change needs only a new approval. */
    private SiteRuns.Review reviewFiles(RunSettings run) {
        Optional<FileList> approved = files.approvedFor(run);
        List<String> changes = approved.map(FileList::changes).orElse(List.of());
        files.recordChanges(run, changes);
        if (approved.isPresent() && changes.isEmpty()) {
            return offer(run, approved.get());
        }
        if (approved.isEmpty()) {
            return offer(run, reading(run, files::current));
        }
        Optional<SiteRuns.Offer> again = sharedData(run).isEmpty()
                ? Optional.of(offer(run, reading(run, files::current)))
                : offerAgain(run, approved.get());
        view.refusedRun(run.name(), "Changes since the approval: " + Listing.some(changes));
        String changed =
                "Approved files are missing or have changed; they are listed in " + files.changesFile(run) + ".";
        if (again.isPresent()) {
            SiteRuns.Offer offer = again.get();
            String advice = changed + " Restore them, or approve the run again with the files as they are now.\n";
            return new SiteRuns.Offer(advice + offer.message(), offer.terms(), offer.examples());
        }
        return new SiteRuns.Refusal(
                SiteRuns.DATA_CHANGED,
                changed + " Restore them, and the site continues within a minute. To withdraw, decline the run.");
    }

    /** Offers changed files for a new approval if the training images are still those whose masks the centre has. */
    private Optional<SiteRuns.Offer> offerAgain(RunSettings run, FileList approved) {
        try {
            return approved.updated()
                    .filter(list -> list.changes().isEmpty())
                    .map(list -> offer(run, list))
                    .filter(offer -> sharedData(run).equals(Optional.of(offer.data())));
        } catch (CodedException | IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    private SiteRuns.Offer offer(RunSettings run, FileList list) {
        // Loading may evict the images that the page shows.
        if (heldBytes == 0) {
            view.releaseImages();
        }
        SiteImages images = reading(
                run,
                () -> SiteImages.read(
                        properties, SiteImages.checked(properties, () -> files.open(list)), cache, run, heldBytes));
        PreparedRun prepared = prepare(images);
        lastReviewed = Optional.of(prepared);
        SharedMasks masks = prepared.masks();
        Map<String, String> terms = new TreeMap<>(SettingsLine.entries(properties));
        terms.put("data.images", Integer.toString(masks.images()));
        terms.put("data.patients", Long.toString(images.patientCount()));
        terms.put(SiteRuns.DATA_FINGERPRINT, images.dataset().fingerprint());
        terms.put(ApprovedFiles.TERM, files.save(list));
        // The ids change with the site's secret, which also determines the crops.
        terms.put("masks.first-id", masks.ids().get(0));
        view.clearRefusal(run.name());
        return new SiteRuns.Offer(
                DryRun.disclosure(
                                properties,
                                images,
                                images.denoiserPlan(properties, masks, secret),
                                masks.manifest(session, Participation.JOINED, properties.initialCopyCheck(), false))
                        + noteOnAddedFiles(run, list),
                terms,
                prepared.examples());
    }

    private static String noteOnAddedFiles(RunSettings run, FileList list) {
        int added = list.addedFiles();
        if (added == 0) {
            return "";
        }
        LOG.info("Ignoring files that were added after the approval run={} files={}", run.name(), added);
        return "\nThe data folder has gained " + (added == 1 ? "1 file, which is" : added + " files, which are")
                + " ignored in this run. The next run uses the folder as it is then.";
    }

    @Override
    public boolean hasChangedFiles(RunSettings run) {
        return files.approvedFor(run).filter(list -> !list.changes().isEmpty()).isPresent();
    }

    private Optional<String> sharedData(RunSettings run) {
        return decisions.log().history().sharedData(SiteDecisions.sha256(run));
    }

    /** Applies the policy's rules about the data, unless the same run and data have already passed them. */
    private PreparedRun prepare(SiteImages images) {
        for (Optional<PreparedRun> known : List.of(lastJoined, lastReviewed)) {
            if (known.isPresent() && known.get().isValidFor(images)) {
                return known.get();
            }
        }
        LOG.info(
                "Preparing the masks run={} images={}",
                images.run().name(),
                images.dataset().trainSize());
        SharedMasks masks = images.shared(properties, secret);
        policy.check(images, masks, properties.copyCheck());
        return new PreparedRun(images, masks, properties.copyCheck());
    }

    /** A fault of the folder or the disk says nothing about the run, so the site waits for its repair. */
    private Participation cannotLoad(RunSettings run, ErrorCode code) {
        String reason = "cannot load its data at the moment (" + code + ")";
        if (sharedData(run).isPresent()) {
            return new Participation(ParticipationState.LEFT, reason);
        }
        return FOLDER_FAULTS.contains(code)
                ? new Participation(ParticipationState.AWAITING_APPROVAL, reason)
                : new Participation(
                        ParticipationState.DECLINED, "the run does not fit the site's data or machine (" + code + ")");
    }

    @Override
    public boolean hasPublishedDecline(RunSettings run) {
        try (SiteLink topics = new SiteLink(link, run, properties.site())) {
            return topics.latestManifest()
                    .map(SiteManifest::participation)
                    .equals(Optional.of(RunFacts.DECLINED_BY_PERSON));
        } catch (TransportException e) {
            if (e.isRetriable()) {
                throw e;
            }
            LOG.warn("Cannot read the site's last state run={} because={}", run.name(), e.getMessage());
            return false;
        }
    }

    /** Most failures are only logged, because a run whose topics were deleted must not stop work on another run. */
    @Override
    public boolean publish(RunSettings run, SiteRuns.Announcement announcement, boolean onlyIfFirst) {
        try (SiteLink topics = new SiteLink(link, run, properties.site())) {
            if (!onlyIfFirst || !topics.hasManifest()) {
                SiteRuns.Announcement sent = topics.hasSharedMasks() ? announcement.ofMember() : announcement;
                topics.present(sent.manifest(properties.site(), session));
                decisions.published(run, sent.participation());
            }
            return true;
        } catch (TransportException e) {
            if (e.isRetriable() || e.code() == ErrorCode.WORKER_FENCED) {
                throw e;
            }
            LOG.warn("Cannot publish the site's state run={} because={}", run.name(), e.getMessage());
            return false;
        }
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
            runs.giveUp(context.run(), e);
            LOG.warn("Abandoned run={} because={}", context.run().name(), e.getMessage());
            view.state("waiting for a run");
            view.refusedRun(context.run().name(), e.getMessage());
        }
        return NO_TASK;
    }

    /** Trains the denoiser first if the site needs one, and otherwise joins at once. */
    private RunTask start(RunContext context) {
        PreparedRun prepared = lastReviewed.orElseThrow();
        lastJoined = lastReviewed;
        holdImages(context, prepared.images());
        OpenRun open = openSite(context, prepared);
        DenoiserTraining training = openDenoiser(context, open);
        Supplier<RunTask> join = () -> join(context, open, training);
        return training.isDone()
                ? join.get()
                : new DenoiserTask(
                        training, open.telemetry(), runs::announceTraining, () -> unlessAbandoned(context, join));
    }

    /** Pins the images in the cache until the run is closed. */
    private void holdImages(RunContext context, SiteImages images) {
        cache.pin();
        heldBytes = images.heapBytes();
        context.own((AutoCloseable) () -> {
            cache.release();
            heldBytes = 0;
        });
    }

    private OpenRun openSite(RunContext context, PreparedRun prepared) {
        RunSettings run = context.run();
        LocalSite site = context.own(LocalSite.of(run, prepared.masks(), secret));
        view.opened(
                run, site.masks(), site.network().parameters().count(), properties.sendRealScores(), settings.line());

        // The journal is outside the run's folder, so that deleting that folder does not reset it.
        Path journals = state.resolve("site-" + properties.site() + ".answers");
        AnswerJournal sent = AnswerJournal.open(journals.resolve(SiteDecisions.sha256(run)), run, Engine.fingerprint());
        SiteTelemetry telemetry = newTelemetry(context, prepared.images(), site, sent);
        TrainingIdentity identity = TrainingIdentity.of(run, "site " + properties.name())
                .with("hash of images and secret", site.masks().fingerprint());
        // Fails now, not after the denoiser's training, if the folder belongs to another training.
        new SnapshotFolder(context.state(), identity, warning -> {}).requireSameTraining();
        return new OpenRun(prepared, site, sent, telemetry, identity);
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

    private DenoiserTraining openDenoiser(RunContext context, OpenRun open) {
        Path folder = context.state().resolve(DenoiserTraining.FOLDER);
        boolean mayTrain = open.sent().count() == 0;
        if (mayTrain && sharedData(context.run()).isEmpty()) {
            discardIfOfOtherData(folder, open.identity());
        }
        return context.own(DenoiserTraining.open(
                open.prepared().images().denoiserPlan(properties, open.site().masks(), secret),
                snapshots(folder, open.identity(), open.telemetry().ofTraining()),
                mayTrain));
    }

    /** Loads the finished denoiser, and recovers the loop that answers the centre's batches. */
    private RunTask join(RunContext context, OpenRun open, DenoiserTraining training) {
        training.requireFingerprint(open.sent()::allowsDenoiser);
        open.site().denoiser().load(training);
        runs.recordDenoiser(training.description());
        open.telemetry().trained(training);
        SiteLoop loop = new SiteLoop(
                open.site().discriminator(),
                open.site().denoiser(),
                open.prepared().newCopyCheck(),
                session,
                properties.sendRealScores(),
                context.own(new SiteLink(context.link(), context.run(), properties.site())),
                snapshots(context.state(), open.identity(), open.telemetry()),
                open.sent(),
                System::nanoTime,
                open.telemetry());
        loop.recover();
        return new SiteTask(context.run(), loop, open.telemetry(), runs, this::finished);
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
        var store = new SnapshotFolder(folder, identity, warning -> LOG.warn("{}", warning));
        return new SnapshotSchedule(store, System::nanoTime, observer);
    }

    /** The cache of a worker with a named run serves no later run. */
    private void finished() {
        if (servesOneRun) {
            view.releaseImages();
            cache.discard();
        }
    }

    /** Shows an error of reading the data on the site's page, and throws it without file names. */
    private <T> T reading(RunSettings run, Supplier<T> read) {
        try {
            return read.get();
        } catch (RuntimeException e) {
            view.refusedRun(run.name(), String.valueOf(e.getMessage()));
            throw SiteImages.withoutFileNames(properties, e);
        }
    }

    /** The components that the denoiser's training and the site's loop share. */
    private record OpenRun(
            PreparedRun prepared,
            LocalSite site,
            AnswerJournal sent,
            SiteTelemetry telemetry,
            TrainingIdentity identity) {}
}
