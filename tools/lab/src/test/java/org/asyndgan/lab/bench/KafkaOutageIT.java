package org.asyndgan.lab.bench;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.asyndgan.cli.run.WorkerCommands;
import org.asyndgan.generator.algorithm.RunAudit;
import org.asyndgan.kafka.link.JournalReader;
import org.asyndgan.localstack.LocalStack;
import org.asyndgan.protocol.FoldMode;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The broker and registry stop during a run and restart on the same address. */
@Tag("long")
class KafkaOutageIT {

    private static final long STEPS = 100;
    private static final List<String> ROLES = List.of(WorkerCommands.GENERATOR, "site-east", "site-west");

    @TempDir
    Path root;

    @Test
    void workersLogTheOutageOnceAndRecover() {
        TinyRun run = TinyRun.of(
                root, "away", FoldMode.SYNC, STEPS, Map.of("asyndgan.link.kafka.delivery.timeout.ms", "16000"));
        try (LocalStack stack = LocalStack.open(root.resolve("stack"));
                ManagedWorkers workers = run.workers(stack);
                WorkerMonitor monitor = new WorkerMonitor(workers, run.folder())) {
            ROLES.forEach(workers::start);
            monitor.untilStep(5);

            stack.broker().stop();
            stack.registry().stop();
            workers.kill("site-west");
            workers.start("site-west");
            monitor.until("a worker that waits at its start", () -> monitor.count("site-west", "Waits ") > 0);
            untilEachLogs(monitor, "Unreachable endpoint=broker");
            untilEachLogs(monitor, "Unreachable endpoint=registry");
            assertThat(monitor.get(WorkerCommands.GENERATOR, "/health"))
                    .startsWith("503 ")
                    .contains("(ADG-101)");
            stack.broker().start();
            stack.registry().start();
            monitor.until("the end", () -> ROLES.stream().noneMatch(workers::isAlive));

            workers.requireHealthy();
            assertThat(ROLES).allMatch(role -> monitor.count(role, "Unreachable endpoint=broker") == 1);
            try (JournalReader log = new JournalReader(workers.link(), run.settings())) {
                RunAudit audit = RunAudit.of(run.settings(), log);
                assertThat(audit.folds()).isEqualTo(2 * STEPS);
                assertThat(audit.steps()).isEqualTo(STEPS);
                assertThat(audit.lost()).isZero();
                assertThat(audit.foldedTwice()).isZero();
            }
        }
    }

    private static void untilEachLogs(WorkerMonitor monitor, String what) {
        monitor.until(what, () -> ROLES.stream().allMatch(role -> monitor.count(role, what) > 0));
    }
}
