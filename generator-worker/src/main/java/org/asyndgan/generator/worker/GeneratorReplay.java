package org.asyndgan.generator.worker;

import jakarta.inject.Singleton;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.generator.algorithm.RunAudit;
import org.asyndgan.generator.algorithm.RunReplay;
import org.asyndgan.generator.algorithm.folding.CentralGenerator;
import org.asyndgan.kafka.Resources;
import org.asyndgan.kafka.link.JournalReader;
import org.asyndgan.kafka.link.RunCatalog;
import org.asyndgan.kafka.log.LinkSettings;
import org.asyndgan.networks.RunNetworks;
import org.asyndgan.nn.backend.Engine;
import org.asyndgan.nn.network.Network;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.runtime.checkpoint.SnapshotFolder;
import org.asyndgan.runtime.checkpoint.TrainingIdentity;
import org.asyndgan.runtime.setting.EngineProperties;
import org.asyndgan.runtime.setting.Settings;
import org.asyndgan.runtime.setting.WorkerArguments;
import org.asyndgan.runtime.setting.WorkerProperties;

/** Replays a run from its topics and verifies the weights of every step against the journal's checksums. */
@Singleton
public final class GeneratorReplay {

    private final WorkerProperties worker;
    private final LinkSettings link;

    GeneratorReplay(WorkerProperties worker, EngineProperties engine, LinkSettings link) {
        this.worker = worker;
        this.link = link;
        engine.activate(worker.threads());
    }

    /**
     * Replays the named run, or else the latest one, whether or not it has finished. Writes nothing.
     *
     * @param fromSnapshot whether to start from the oldest snapshot in the state folder instead of step 0
     * @param lines receives the report
     * @throws CodedException ADG-320 if the weights differ, ADG-324 if another engine computed some steps, ADG-326
     *     if the log no longer allows a replay from step 0 and {@code fromSnapshot} is false
     */
    public static void run(WorkerArguments arguments, boolean fromSnapshot, Consumer<String> lines) {
        Settings.withBean("replay", arguments, GeneratorReplay.class, replay -> {
            replay.replay(fromSnapshot, lines);
            return null;
        });
    }

    private void replay(boolean fromSnapshot, Consumer<String> lines) {
        try (Resources resources = new Resources()) {
            RunCatalog catalog = resources.add(new RunCatalog(link));
            RunSettings run = catalog.require(Optional.ofNullable(worker.run())).settings();
            new RunNetworks(run).requireFit();

            Path state = worker.stateOf(run, GeneratorWorker.NAME);
            Network network = resources.add(CentralGenerator.network(run));

            JournalReader journal = resources.add(new JournalReader(link, run));
            SnapshotFolder snapshots = new SnapshotFolder(state, TrainingIdentity.of(run, GeneratorWorker.NAME), lines);
            CentralGenerator generator = resources.add(CentralGenerator.of(run, network));
            GeneratorErasure.erasedSites(link, run, state, Set.of()).forEach(generator::erase);
            Path scratch = Files.isWritable(state) ? state : Path.of(System.getProperty("java.io.tmpdir"));
            resources.add(generator.masks().storeIn(scratch));
            RunReplay.Result result = new RunReplay(generator, journal).replay(snapshots, fromSnapshot);
            if (result.isEqual() && result.otherEngine().isPresent()) {
                throw unverifiable(run.name(), result);
            }
            report(run.name(), result, RunAudit.of(run, journal), lines);
            if (result.from() > 0 && !fromSnapshot) {
                throw new CodedException(
                        ErrorCode.REPLAY_PARTIAL,
                        "Steps 0 to " + result.from() + " of run " + run.name()
                                + " were not checked, because records that they need are gone, usually gradients older"
                                + " than the brokers' retention, or those of an erased site. Pass --from-snapshot to accept a partial replay.");
            }
        }
    }

    private static CodedException unverifiable(String run, RunReplay.Result result) {
        String advice = result.to() == result.from()
                ? "Use that --engine and number of threads, on the same type of machine."
                : "Steps " + result.from() + " to " + result.to() + " are equal. To check the steps after a later"
                        + " snapshot, use the run's last engine and --from-snapshot.";
        return new CodedException(
                ErrorCode.REPLAY_ENGINE_MISMATCH,
                "Run " + run + " cannot be verified bit for bit after step " + result.to()
                        + ": from there it was trained with "
                        + result.otherEngine().orElseThrow() + ", but this replay uses " + Engine.fingerprint()
                        + ", and engines round differently. " + advice);
    }

    private static void report(String run, RunReplay.Result result, RunAudit audit, Consumer<String> lines) {
        lines.accept("Run " + run + ": " + result.records() + " journal records replayed, steps " + result.from()
                + " to " + result.to() + ".");
        lines.accept("Site answers: " + audit.answers() + " read, " + audit.folds() + " folded, "
                + audit.refused() + " refused, " + audit.duplicates() + " duplicates refused, " + audit.foldedTwice()
                + " folded twice, " + audit.lost() + " lost." + (audit.finished() ? "" : " The run is not finished."));
        lines.accept(String.format(
                Locale.ROOT,
                "Weights at step %d: recorded %08x, replayed %08x: %s.",
                result.to(),
                result.recorded(),
                result.replayed(),
                result.parted()
                        .map(step -> "diverged at step " + step)
                        .orElse(result.from() == 0 ? "equal at every step" : "equal since the snapshot")));
        result.parted().ifPresent(step -> {
            throw new CodedException(
                    ErrorCode.REPLAY_DIFFERS,
                    "The replay of run " + run + " diverged from the journal at step " + step
                            + ". Use the same version, machine type and --threads as the original run.");
        });
    }
}
