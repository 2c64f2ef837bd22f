package org.asyndgan.generator.worker;

import io.micronaut.context.annotation.Requires;
import jakarta.inject.Singleton;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.base.FileErrors;
import org.asyndgan.generator.algorithm.GeneratorLoop;
import org.asyndgan.generator.algorithm.dataset.GeneratorFile;
import org.asyndgan.generator.algorithm.folding.CentralGenerator;
import org.asyndgan.generator.algorithm.folding.GeneratorMemory;
import org.asyndgan.kafka.TransportException;
import org.asyndgan.kafka.link.GeneratorLink;
import org.asyndgan.kafka.link.JournalReader;
import org.asyndgan.kafka.link.RunAdmin;
import org.asyndgan.kafka.link.RunCatalog;
import org.asyndgan.kafka.link.SiteErasure;
import org.asyndgan.kafka.log.LinkSettings;
import org.asyndgan.networks.RunNetworks;
import org.asyndgan.nn.backend.MemoryEstimate;
import org.asyndgan.nn.network.Network;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.RunStatus;
import org.asyndgan.protocol.SiteId;
import org.asyndgan.runtime.RunContext;
import org.asyndgan.runtime.RunTask;
import org.asyndgan.runtime.Worker;
import org.asyndgan.runtime.WorkerRole;
import org.asyndgan.runtime.checkpoint.SnapshotFolder;
import org.asyndgan.runtime.checkpoint.SnapshotSchedule;
import org.asyndgan.runtime.checkpoint.TrainingIdentity;
import org.asyndgan.runtime.setting.Settings;
import org.asyndgan.runtime.setting.SettingsException;
import org.asyndgan.runtime.setting.WorkerArguments;
import org.asyndgan.runtime.setting.WorkerProperties;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Creates or resumes a run, trains the central generator against the sites, and publishes the synthetic data set. */
@Singleton
@Requires(env = GeneratorWorker.NAME)
public final class GeneratorWorker implements WorkerRole {

    private static final Logger LOG = LoggerFactory.getLogger(GeneratorWorker.class);

    static final String NAME = "generator";

    /** The errors which mean that neither the snapshots nor the log lead to the run's last step. */
    private static final Set<ErrorCode> LOSSES =
            Set.of(ErrorCode.RECORDS_LOST, ErrorCode.TOPIC_MISSING, ErrorCode.SITE_NOT_NAMED);

    private final WorkerProperties worker;
    private final WorkerArguments arguments;
    private final LinkSettings link;
    private final Set<SiteId> sites;
    private final Set<SiteId> without;
    private final Path results;
    private boolean isAnnounced;
    private boolean isFinished;

    GeneratorWorker(
            WorkerProperties worker, GeneratorProperties properties, LinkSettings link, WorkerArguments arguments) {
        this.worker = worker;
        if (worker.run() == null) {
            throw SettingsException.missing("asyndgan.run (--run)", "the name of the run to create or resume");
        }
        this.arguments = arguments;
        this.link = link;
        this.sites = idsOf(properties.sites());
        this.without = idsOf(properties.without());
        this.results = properties.resultsBeside(worker.state());
    }

    /** Runs until the data set is published or the process is stopped, and returns a {@link Worker} exit code. */
    public static int run(WorkerArguments arguments) {
        return Worker.run(NAME, arguments);
    }

    @Override
    public void announce() {
        try (RunCatalog catalog = new RunCatalog(link)) {
            Optional<RunSettings> known = catalog.find(worker.run()).map(RunStatus::settings);
            isFinished = catalog.isFinished(worker.run());
            known.ifPresent(run -> sites.addAll(catalog.sitesOf(run)));
            // Announcing makes the sites switch to this run, so skip it when reconnecting or if the flags conflict.
            if (isFinished
                    || isAnnounced
                    || known.flatMap(arguments::unmetCondition).isPresent()) {
                return;
            }
            RunSettings run = known.orElseGet(() -> Settings.mapped("the run's settings", this::newRun));
            run.requireResumable();
            Set<SiteId> erased = known.map(this::erasedSites).orElse(Set.of());
            sites.addAll(erased);
            requireSites(run);
            requireWritableResults(run);
            MemoryEstimate memory = GeneratorMemory.ofTraining(run, sites.size());
            LOG.info("The run needs {}", memory);
            memory.require();
            RunAdmin.open(
                    link,
                    run,
                    sites.stream().filter(site -> !erased.contains(site)).toList());
            isAnnounced = true;
        }
    }

    @Override
    public RunTask open(RunContext context) {
        RunSettings run = context.run();
        if (isFinished && Files.exists(generatorFile(run)) && !awaitsSamples(run)) {
            return new FinishedRun(new GeneratorTelemetry(run, context.telemetry(), context::checkStop));
        }
        requireWritableResults(run);
        OpenRun open = new OpenRun(context);
        try {
            return open.recover();
        } catch (CodedException e) {
            throw isFinished && LOSSES.contains(e.code()) ? notRebuilt(run, e.getMessage(), e) : e;
        }
    }

    private Path generatorFile(RunSettings run) {
        return results.resolve(run.name()).resolve(GeneratorFile.NAME);
    }

    /** Whether an erasure has deleted the data set, and no generator has completed the new one. */
    private boolean awaitsSamples(RunSettings run) {
        try (SiteErasure topics = new SiteErasure(link, run)) {
            return topics.awaitsSamples();
        }
    }

    /** Fails before the training instead of after it. */
    private void requireWritableResults(RunSettings run) {
        Path folder = generatorFile(run).getParent();
        try {
            Files.createDirectories(folder);
            if (!Files.isWritable(folder)) {
                throw new AccessDeniedException(folder.toString());
            }
        } catch (IOException e) {
            throw new CodedException(
                    ErrorCode.GENERATOR_FILE_UNUSABLE,
                    "The folder " + folder + " cannot be written (" + FileErrors.reason(e)
                            + "). Set --results to a writable folder.",
                    e);
        }
    }

    private CodedException notRebuilt(RunSettings run, String reason, Exception cause) {
        return new CodedException(
                ErrorCode.GENERATOR_FILE_LOST,
                "Run " + run.name() + " is finished, but " + generatorFile(run)
                        + " or its data set is missing and cannot be rebuilt. " + reason
                        + " Set --results to the folder that has the file, or restore it or the state folder from a"
                        + " backup.",
                cause);
    }

    private Set<SiteId> erasedSites(RunSettings run) {
        return GeneratorErasure.erasedSites(link, run, worker.stateOf(run, NAME), without);
    }

    private static Set<SiteId> idsOf(List<String> names) {
        return Settings.mapped(
                GeneratorProperties.PREFIX,
                () -> new TreeSet<>(
                        names.stream().map(String::strip).map(SiteId::new).toList()));
    }

    /** Validates the settings up front: they are immutable, and sites review a run as soon as it is announced. */
    private RunSettings newRun() {
        RunSettings run = arguments.runFlags().apply(RunSettings.DEFAULT).with("name", worker.run());
        new RunNetworks(run).requireFit();
        return run;
    }

    private void requireSites(RunSettings run) {
        if (sites.isEmpty()) {
            throw SettingsException.missing("asyndgan.generator.sites (--sites)", "the sites allowed to join");
        }
        if (!sites.containsAll(without) || without.containsAll(sites)) {
            throw SettingsException.refused("--without lists " + without + ", but the run's sites are " + sites
                    + "; list only sites of the run, and keep at least one");
        }
        if (run.quorum() > sites.size()) {
            throw SettingsException.refused(
                    "--quorum " + run.quorum() + " exceeds the number of sites " + sites + "; lower it or add sites");
        }
    }

    /** A generator that cannot resume the run must fail before its link fences the running generator. */
    private void requireSameBeginning(CentralGenerator generator) {
        try (JournalReader journal = new JournalReader(link, generator.run())) {
            journal.replay(0, record -> GeneratorLoop.requireSameBeginning(generator, record));
        }
    }

    private final class OpenRun implements RunTask {

        private final RunContext context;
        private final RunSettings run;
        private final StateHandover lock;
        private final GeneratorTelemetry telemetry;
        private GeneratorLink topics;
        private GeneratorLoop loop;
        private boolean isRecovered;
        private boolean isPublished;

        /** The lock is opened first and therefore closed last, when nothing is being written any longer. */
        OpenRun(RunContext context) {
            this.context = context;
            this.run = context.run();
            this.lock = context.own(new StateHandover(context.state()));
            lock.use(context::checkStop);
            this.telemetry = new GeneratorTelemetry(run, context.telemetry(), this::checkInterruption);
        }

        /** Called during long operations. None follows a step that is in no snapshot, so none is saved. */
        private void checkInterruption() {
            context.checkStop();
            if (isRecovered && lock.isRequested()) {
                throw context.reopening();
            }
        }

        RunTask recover() {
            Path state = context.state();
            Network network = context.own(CentralGenerator.network(run));
            CentralGenerator generator = context.own(CentralGenerator.of(run, network));
            context.own(generator.masks().storeIn(state));
            TrainingIdentity identity = TrainingIdentity.of(run, NAME)
                    .with("checksum of the initial weights", Long.toHexString(generator.checksum()));
            SnapshotFolder snapshots = new SnapshotFolder(state, identity, telemetry::damagedSnapshot);
            if (!snapshots.requireSameTraining()) {
                requireSameBeginning(generator);
            }
            topics = context.own(new GeneratorLink(link, run, sites, erasedSites(run)));
            topics.erased().forEach(telemetry::erased);
            var schedule = new SnapshotSchedule(snapshots, System::nanoTime, telemetry);
            loop = new GeneratorLoop(generator, sites, without, topics, schedule, System::nanoTime, telemetry);
            if (isFinished) {
                loop.recoverFinished();
            } else {
                loop.recover();
            }
            isRecovered = true;
            return this;
        }

        @Override
        public int pollOnce() {
            if (lock.isRequested()) {
                loop.replaceSnapshot();
                throw context.reopening();
            }
            try {
                return isFinished ? rebuild() : advance();
            } catch (TransportException e) {
                if (e.code() == ErrorCode.TOPIC_MISSING && !topics.erased().containsAll(erasedSites(run))) {
                    throw context.reopening();
                }
                throw e;
            }
        }

        private int advance() {
            telemetry.beginPoll(loop);
            if (loop.canPublish()) {
                isPublished = loop.publishSamples();
                if (isPublished) {
                    loop.generatorFile().writeTo(generatorFile(run));
                }
                return 1;
            }
            return loop.pollOnce();
        }

        /** Writes the same file as the run did. After an erasure the file differs, so the data set is revised too. */
        private int rebuild() {
            if (!loop.isFinished()) {
                throw notRebuilt(run, "Its journal ends before the last step.", null);
            }
            if (Files.exists(generatorFile(run)) && loop.canPublish()) {
                // The old file has the erased site's style, and would pass for current once the data set is complete.
                loop.generatorFile().writeTo(generatorFile(run));
            }
            if (!topics.erased().isEmpty() && !loop.publishSamples()) {
                throw notRebuilt(run, "Too few of the sites that the generator has learnt are left.", null);
            }
            loop.generatorFile().writeTo(generatorFile(run));
            telemetry.rebuilt(generatorFile(run));
            isPublished = true;
            return 1;
        }

        @Override
        public boolean isDone() {
            return isPublished;
        }

        @Override
        public void finish() {
            telemetry.reportShares(loop.siteShares());
            if (!isFinished) {
                RunAdmin.finish(link, run);
            }
            telemetry.finished();
        }

        @Override
        public void stop() {
            loop.snapshot();
            telemetry.stopped();
        }
    }

    /** A run whose data set is already published. Nothing is recomputed or republished. */
    private record FinishedRun(GeneratorTelemetry telemetry) implements RunTask {

        @Override
        public int pollOnce() {
            return 0;
        }

        @Override
        public boolean isDone() {
            return true;
        }

        @Override
        public void finish() {
            telemetry.finished();
        }
    }
}
