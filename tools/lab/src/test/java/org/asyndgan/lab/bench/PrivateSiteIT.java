package org.asyndgan.lab.bench;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.Map;
import org.asyndgan.cli.Asyndgan;
import org.asyndgan.discriminator.algorithm.privacy.LedgerState;
import org.asyndgan.generator.algorithm.RunAudit;
import org.asyndgan.kafka.SharedStack;
import org.asyndgan.kafka.link.JournalReader;
import org.asyndgan.protocol.FoldMode;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A site under differential privacy as a process that is killed. In sync mode it answers one batch per step. */
@Tag("long")
@Timeout(900)
class PrivateSiteIT {

    private static final String EAST = "site-east";
    private static final long STEPS = 100;

    @Test
    void aKilledSiteReplaysItsStepsAndPaysForEachOnce(@TempDir Path root) {
        TinyRun run = TinyRun.of(
                        root,
                        "private",
                        FoldMode.SYNC,
                        STEPS,
                        Map.of("asyndgan.site.privacy-batch", "2", "asyndgan.site.privacy-epsilon", "8"))
                .with("segmentation.steps", 1);
        try (ManagedWorkers workers = run.workers(SharedStack.stack());
                WorkerMonitor monitor = new WorkerMonitor(workers, run.folder())) {
            workers.startAll();
            monitor.untilStep(3);
            workers.kill(EAST);
            workers.start(EAST);
            monitor.until("end", workers::isDone);

            assertThat(monitor.log(EAST)).containsPattern("replayed=[1-9]");
            try (JournalReader log = new JournalReader(workers.link(), run.settings())) {
                RunAudit audit = RunAudit.of(run.settings(), log);
                assertThat(audit.steps()).isEqualTo(STEPS);
                assertThat(audit.lost()).isZero();
                assertThat(audit.foldedTwice()).isZero();
            }
        }

        // The unused steps of the reserved block of 16 stay charged.
        Path ledger = run.runs().resolve("ledgers/east");
        LedgerState ledgerFile = LedgerState.read(ledger);
        long charged = ledgerFile.charges().stream()
                .mapToLong(LedgerState.Charge::steps)
                .sum();
        assertThat(charged - ledgerFile.unnamed()).isEqualTo(STEPS);
        assertThat(ledgerFile.unnamed()).isLessThanOrEqualTo(16);
        StringWriter out = new StringWriter();
        Asyndgan.commandLine().setOut(new PrintWriter(out, true)).execute("privacy", "ledger", ledger.toString());
        // Batches of 2 out of the 13 training images; the other 7 of the 20 are held out.
        assertThat(out.toString()).contains("by image").containsPattern("private +[\\d.]+ +0\\.1538 +" + charged);
    }
}
