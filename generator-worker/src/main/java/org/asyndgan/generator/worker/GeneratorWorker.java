package org.asyndgan.generator.worker;

import io.micronaut.context.annotation.Requires;
import jakarta.inject.Singleton;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.asyndgan.generator.algorithm.GeneratorLoop;
import org.asyndgan.generator.algorithm.dataset.GeneratorFile;
import org.asyndgan.generator.algorithm.folding.CentralGenerator;
import org.asyndgan.generator.algorithm.folding.GeneratorMemory;
import org.asyndgan.kafka.link.GeneratorLink;
import org.asyndgan.kafka.link.JournalReader;
import org.asyndgan.kafka.link.LossyOutbox;
import org.asyndgan.kafka.link.RunAdmin;
import org.asyndgan.kafka.link.RunCatalog;
import org.asyndgan.kafka.log.LinkSettings;
import org.asyndgan.nn.network.Network;
import org.asyndgan.protocol.Preview;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.RunStatus;
import org.asyndgan.protocol.SiteId;
import org.asyndgan.runtime.InitialWeights;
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

/** Creates or resumes a run, trains the central generator against the sites, and publishes the synthetic data set. */
@Singleton
@Requires(env = GeneratorWorker.NAME)
public final class GeneratorWorker implements WorkerRole {

    static final String NAME = "generator";
    static final String WEIGHTS_FLAG = "--initial-weights";
    static final String SHAPE_SETTINGS =
            "draft.width, generator.width, generator.blocks, generator.siteCode, image.channels and image.labels";

    private final WorkerProperties worker;
    private final GeneratorProperties properties;
    private final WorkerArguments arguments;
    private final LinkSettings link;
    private final Set<SiteId> sites;
    private final Set<SiteId> without;
    private boolean isAnnounced;
    private boolean isFinished;

    GeneratorWorker(
            WorkerProperties worker, GeneratorProperties properties, LinkSettings link, WorkerArguments arguments) {
        this.worker = worker;
        if (worker.run() == null) {
            throw SettingsException.missing("asyndgan.run (--run)", "the name of the run to create or resume");
        }
        this.properties = properties;
        this.arguments = arguments;
        this.link = link;
        this.sites = idsOf(properties.sites());
        this.without = idsOf(properties.without());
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
            // Announcing makes the sites switch to this run, so skip it when reconnecting or if the flags conflict.
            if (isFinished
                    || isAnnounced
                    || known.flatMap(arguments::unmetCondition).isPresent()) {
                return;
            }
            known.ifPresent(run -> sites.addAll(catalog.sitesOf(run)));
            RunSettings run = known.orElseGet(() -> Settings.mapped("the run's settings", this::newRun));
            requireSites(run);
            GeneratorMemory.ofTraining(run, sites.size()).require();
            RunAdmin.open(link, run, List.copyOf(sites));
            isAnnounced = true;
        }
    }

    @Override
    public RunTask open(RunContext context) {
        RunSettings run = context.run();
        LossyOutbox<Preview> previews = context.own(LossyOutbox.previews(context.link(), context.run()));
        GeneratorTelemetry telemetry =
                new GeneratorTelemetry(context.run(), context.telemetry(), previews::send, context::checkStop);
        if (isFinished) {
            return new FinishedRun(telemetry);
        }
        Path state = context.state();
        Network network = context.own(CentralGenerator.network(run));
        InitialWeights initial = InitialWeights.keptIn(state, WEIGHTS_FLAG, properties.initialWeights());
        initial.assignTo(network.parameters(), SHAPE_SETTINGS);
        CentralGenerator generator = context.own(CentralGenerator.of(run, network, initial.file()));
        context.own(generator.masks().storeIn(state));
        TrainingIdentity identity = TrainingIdentity.of(run, NAME)
                .with("checksum of the initial weights", Long.toHexString(generator.checksum()));
        SnapshotFolder snapshots = new SnapshotFolder(state, identity, telemetry::damagedSnapshot);
        if (!snapshots.requireSameTraining()) {
            requireSameBeginning(generator);
        }
        GeneratorLink topics = context.own(new GeneratorLink(link, run, List.copyOf(sites)));
        GeneratorLoop loop = new GeneratorLoop(
                generator,
                sites,
                without,
                topics,
                new SnapshotSchedule(snapshots, System::nanoTime, telemetry),
                System::nanoTime,
                telemetry);
        loop.recover();
        return new OpenRun(loop, topics, context, telemetry);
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
        run.requireNetworksFit();
        if (properties.initialWeights() != null) {
            try (Network network = CentralGenerator.network(run)) {
                InitialWeights.lookedUpIn(worker.stateOf(run, NAME), WEIGHTS_FLAG, properties.initialWeights())
                        .assignTo(network.parameters(), SHAPE_SETTINGS);
            }
        }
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

    private static final class OpenRun implements RunTask {

        private final GeneratorLoop loop;
        private final GeneratorLink topics;
        private final RunContext context;
        private final GeneratorTelemetry telemetry;
        private boolean isPublished;

        OpenRun(GeneratorLoop loop, GeneratorLink topics, RunContext context, GeneratorTelemetry telemetry) {
            this.loop = loop;
            this.topics = topics;
            this.context = context;
            this.telemetry = telemetry;
        }

        @Override
        public int pollOnce() {
            telemetry.beginPoll(loop);
            if (loop.canPublish()) {
                isPublished = loop.publishSamples();
                if (isPublished) {
                    loop.generatorFile().writeTo(context.state().resolve(GeneratorFile.NAME));
                }
                return 1;
            }
            int work = loop.pollOnce();
            telemetry.endPoll(work, topics.blockedNanos());
            return work;
        }

        @Override
        public boolean isDone() {
            return isPublished;
        }

        @Override
        public void finish() {
            telemetry.reportShares(loop.siteShares());
            RunAdmin.finish(context.link(), context.run());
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
