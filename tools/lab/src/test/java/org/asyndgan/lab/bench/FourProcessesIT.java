package org.asyndgan.lab.bench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.asyndgan.cli.run.WorkerCommands;
import org.asyndgan.generator.algorithm.RunAudit;
import org.asyndgan.kafka.link.JournalReader;
import org.asyndgan.localstack.LocalStack;
import org.asyndgan.protocol.FoldMode;
import org.asyndgan.runs.plan.RunFolder;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Generator, two sites and the segmentation trainer as four processes against a broker that restarts. */
@Tag("long")
@Tag("processes")
class FourProcessesIT {

    private static final String EAST = "site-east";

    private static final long STEPS = 150;
    private static final List<String> TRAINERS = List.of(WorkerCommands.GENERATOR, EAST, "site-west");

    @TempDir
    Path root;

    @Test
    void trainsThroughStopsAndAnOutageThenPublishesAndTrainsAUNet() throws IOException {
        TinyRun run = TinyRun.of(
                        root, "four", FoldMode.SYNC, STEPS, Map.of("asyndgan.link.kafka.delivery.timeout.ms", "16000"))
                .with("segmentation.steps", 10);
        try (LocalStack stack = LocalStack.open(root.resolve("stack"));
                ManagedWorkers workers = run.workers(stack);
                WorkerMonitor monitor = new WorkerMonitor(workers, run.folder())) {
            RunFolder folder = run.folder();
            workers.startAll();
            monitor.untilStep(5);

            // The sync run waits for this site, however long the checks take.
            assertThat(workers.stop(EAST)).isZero();
            servesHealthAndMetrics(workers, monitor);
            refusesAGeneratorWithAnotherSeed(stack, folder, monitor);
            workers.start(EAST);
            monitor.untilStep(monitor.step() + 5);

            assertThat(workers.stop(WorkerCommands.GENERATOR))
                    .as("exit code of a generator that was not fenced")
                    .isZero();
            assertThat(WorkerMonitor.snapshots(folder.stateOf(WorkerCommands.GENERATOR)))
                    .isNotEmpty();
            assertThat(folder.stateOf(WorkerCommands.SEGMENTER).resolve("network.safetensors"))
                    .doesNotExist();
            workers.start(WorkerCommands.GENERATOR);
            monitor.until("the generator's recovery", () -> monitor.count(WorkerCommands.GENERATOR, "replayed=") == 2);
            for (String role : List.of(EAST, WorkerCommands.GENERATOR)) {
                assertThat(monitor.count(role, "replayed=0"))
                        .as("SIGTERM saved all of " + role)
                        .isEqualTo(2);
            }

            monitor.untilStep(monitor.step() + 5);
            waitsDuringAnOutage(stack, workers, monitor);
            monitor.until("the U-Net", workers::isDone);

            assertThat(TRAINERS).allMatch(role -> monitor.count(role, "Unreachable endpoint=broker") == 1);
            try (JournalReader log = new JournalReader(workers.link(), run.settings())) {
                assertThat(RunAudit.of(run.settings(), log))
                        .extracting(RunAudit::steps, RunAudit::folds, RunAudit::lost, RunAudit::foldedTwice)
                        .containsExactly(STEPS, 2 * STEPS, 0L, 0L);
            }
            assertThat(folder.stateOf(WorkerCommands.SEGMENTER).resolve("network.safetensors"))
                    .exists();
        }
    }

    private static void waitsDuringAnOutage(LocalStack stack, ManagedWorkers workers, WorkerMonitor monitor) {
        stack.broker().stop();
        stack.registry().stop();
        workers.kill("site-west");
        int waits = monitor.count("site-west", "Waits ");
        workers.start("site-west");

        monitor.until("a worker that waits at its start", () -> monitor.count("site-west", "Waits ") > waits);
        for (String line : List.of("Unreachable endpoint=broker", "Unreachable endpoint=registry")) {
            monitor.until(line, () -> TRAINERS.stream().allMatch(role -> monitor.count(role, line) > 0));
        }
        assertThat(monitor.get(WorkerCommands.GENERATOR, "/health"))
                .startsWith("503 ")
                .contains("(ADG-101)");

        stack.broker().start();
        stack.registry().start();
    }

    private void refusesAGeneratorWithAnotherSeed(LocalStack stack, RunFolder folder, WorkerMonitor monitor) {
        WorkerProcess second = new Launcher(folder, TinyRun.JAVA)
                .start(
                        "second",
                        List.of(
                                "generator",
                                "--run=four",
                                "--seed=2",
                                "--state=" + root.resolve("elsewhere"),
                                "--brokers=" + stack.broker().bootstrapServers(),
                                "--registry=" + stack.registry().url()));
        monitor.until("end of the second generator", () -> !second.isAlive());

        assertThatThrownBy(second::requireHealthy).hasMessageContainingAll("seed", "(ADG-505)");
    }

    private static void servesHealthAndMetrics(ManagedWorkers workers, WorkerMonitor monitor) {
        for (String role : List.of(WorkerCommands.GENERATOR, "site-west", WorkerCommands.SEGMENTER)) {
            monitor.until(
                    "health of " + role,
                    () -> workers.endpoint(role).isPresent()
                            && !monitor.get(role, "/health").matches(".*(UNKNOWN|DOWN).*"));
            assertThat(monitor.get(role, "/health"))
                    .startsWith("200 ")
                    .contains("\"broker\":{\"name\":\"asyndgan\",\"status\":\"UP\"")
                    .contains("\"registry\":{\"name\":\"asyndgan\",\"status\":\"UP\"");
        }
        assertThat(monitor.get(WorkerCommands.GENERATOR, "/prometheus")).contains("asyndgan_generator_steps_total");
        assertThat(monitor.get("site-west", "/prometheus")).contains("asyndgan_site_answers_total{site=\"west\"");
        monitor.until(
                "the trainer's wait",
                () -> monitor.get(WorkerCommands.SEGMENTER, "/health").contains("synthetic data set"));
    }
}
