package org.asyndgan.generator.worker;

import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.core.checkpoint.SnapshotFolder;
import org.asyndgan.core.checkpoint.TrainingIdentity;
import org.asyndgan.core.generator.CentralGenerator;
import org.asyndgan.core.generator.RunAudit;
import org.asyndgan.core.generator.RunReplay;
import org.asyndgan.core.protocol.RunSettings;
import org.asyndgan.nn.backend.Engine;
import org.asyndgan.nn.network.Network;
import org.asyndgan.transport.Resources;
import org.asyndgan.transport.link.JournalReader;
import org.asyndgan.transport.link.RunCatalog;
import org.asyndgan.transport.log.LinkSettings;
import org.asyndgan.worker.InitialWeights;
import org.asyndgan.worker.WorkerException;
import org.asyndgan.worker.setting.LinkProperties;
import org.asyndgan.worker.setting.Settings;
import org.asyndgan.worker.setting.WorkerArguments;
import org.asyndgan.worker.setting.WorkerProperties;

/** Computes a run again from its topics and compares the weights of every step with the journal's checksums. */
public final class GeneratorReplay {

    private GeneratorReplay() {}

    /**
     * Replays the named run or the latest, finished or not. It writes nothing.
     *
     * @param initialWeights file that the run began with; null if there was none or the state has its copy
     * @param fromSnapshot begins at the oldest snapshot in the generator's state instead of at step 0
     * @param lines receives the report
     * @throws WorkerException ADG-320 if the weights differ, ADG-324 if a snapshot names another engine
     */
    public static void run(
            WorkerArguments arguments, String initialWeights, boolean fromSnapshot, Consumer<String> lines) {
        try (Settings settings = Settings.open("replay", arguments);
                Resources resources = new Resources()) {
            settings.useEngine();
            WorkerProperties worker = settings.bind(WorkerProperties.class);
            LinkSettings link = settings.bind(LinkProperties.class).settings();
            RunCatalog catalog = resources.add(new RunCatalog(link));
            RunSettings run = catalog.require(Optional.ofNullable(worker.run())).settings();

            Path state = worker.stateOf(run, GeneratorWorker.NAME);
            SnapshotFolder.latestIn(state, lines).ifPresent(snapshot -> requireSameEngine(snapshot.identity()));
            Network network = resources.add(CentralGenerator.network(run));
            InitialWeights.lookedUpIn(state, GeneratorWorker.WEIGHTS_FLAG, initialWeights)
                    .assignTo(network.parameters(), GeneratorWorker.SHAPE_FLAGS);

            JournalReader journal = resources.add(new JournalReader(link, run));
            SnapshotFolder snapshots = new SnapshotFolder(state, TrainingIdentity.of(run, GeneratorWorker.NAME), lines);
            RunReplay.Result result = new RunReplay(CentralGenerator.of(run, network), journal, step -> {})
                    .replay(snapshots, fromSnapshot);
            report(run.name(), result, RunAudit.of(run, journal), lines);
        }
    }

    private static void requireSameEngine(TrainingIdentity training) {
        String then = training.entries().get(TrainingIdentity.ENGINE);
        if (!Engine.fingerprint().equals(then)) {
            throw new WorkerException(
                    ErrorCode.REPLAY_ENGINE_MISMATCH,
                    "Run " + training.run().name() + " was computed by " + then + ", and this replay would be by "
                            + Engine.fingerprint()
                            + ", which rounds differently. Replay with the engine (--engine) and the number of threads"
                            + " that the run had, on a machine of the same type.",
                    null);
        }
    }

    private static void report(String run, RunReplay.Result result, RunAudit audit, Consumer<String> lines) {
        lines.accept("Run " + run + ": " + result.records() + " records of the journal repeated, steps " + result.from()
                + " to " + result.to() + ".");
        lines.accept("Answers of the sites: " + audit.answers() + " read, " + audit.folds() + " folded, "
                + audit.refused() + " refused, " + audit.duplicates() + " duplicates refused, " + audit.foldedTwice()
                + " folded twice, " + audit.lost() + " lost." + (audit.finished() ? "" : " The run is not finished."));
        lines.accept(String.format(
                Locale.ROOT,
                "Weights at step %d: recorded %08x, replayed %08x: %s.",
                result.to(),
                result.recorded(),
                result.replayed(),
                result.parted().map(step -> "they part at step " + step).orElse("equal, at every step")));
        result.parted().ifPresent(step -> {
            throw new WorkerException(
                    ErrorCode.REPLAY_DIFFERS,
                    "The replay of run " + run + " led to other weights than the journal has, first at step " + step
                            + ". Replay with the "
                            + (step == 0 ? "--initial-weights" : "version, machine type and --threads")
                            + " that the run had.",
                    null);
        });
    }
}
