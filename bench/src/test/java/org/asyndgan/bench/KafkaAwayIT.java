package org.asyndgan.bench;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.asyndgan.command.run.ManagedWorkers;
import org.asyndgan.core.generator.RunAudit;
import org.asyndgan.core.protocol.FoldMode;
import org.asyndgan.localstack.LocalStack;
import org.asyndgan.transport.link.JournalReader;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The broker and registry stop during a run and restart on the same address. */
@Tag("long")
class KafkaAwayIT {

    private static final long STEPS = 100;
    private static final List<String> ROLES = List.of(ManagedWorkers.GENERATOR, "site-east", "site-west");

    @TempDir
    Path root;

    @Test
    void workersLogTheOutageOnceAndRecover() {
        TinyRun run = TinyRun.of(
                root, "away", FoldMode.SYNC, STEPS, Map.of("asyndgan.link.kafka.delivery.timeout.ms", "16000"));
        try (LocalStack stack = LocalStack.open(root.resolve("stack"));
                ManagedWorkers workers = run.workers(stack);
                Attendance attendance = new Attendance(workers, run.folder())) {
            ROLES.forEach(workers::start);
            attendance.untilStep(5);

            stack.broker().stop();
            stack.registry().stop();
            workers.kill("site-west");
            workers.start("site-west");
            attendance.until("a worker that waits at its start", () -> attendance.count("site-west", "Waits ") > 0);
            untilEachSays(attendance, "Unreachable endpoint=broker");
            untilEachSays(attendance, "Unreachable endpoint=registry");
            assertThat(attendance.get(ManagedWorkers.GENERATOR, "/health"))
                    .startsWith("503 ")
                    .contains("(ADG-101)");
            stack.broker().start();
            stack.registry().start();
            attendance.until("the end", () -> ROLES.stream().noneMatch(workers::isAlive));

            workers.requireHealthy();
            assertThat(ROLES).allMatch(role -> attendance.count(role, "Unreachable endpoint=broker") == 1);
            try (JournalReader log = new JournalReader(workers.link(), run.settings())) {
                RunAudit audit = RunAudit.of(run.settings(), log);
                assertThat(audit.folds()).isEqualTo(2 * STEPS);
                assertThat(audit.steps()).isEqualTo(STEPS);
                assertThat(audit.lost()).isZero();
                assertThat(audit.foldedTwice()).isZero();
            }
        }
    }

    private static void untilEachSays(Attendance attendance, String what) {
        attendance.until(what, () -> ROLES.stream().allMatch(role -> attendance.count(role, what) > 0));
    }
}
