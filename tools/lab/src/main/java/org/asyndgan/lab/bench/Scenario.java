package org.asyndgan.lab.bench;

import static org.asyndgan.cli.run.WorkerCommands.SEGMENTER;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.BooleanSupplier;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.cli.local.DemoCommand;
import org.asyndgan.cli.plan.RunFolder;
import org.asyndgan.kafka.link.RunTail;
import org.asyndgan.localstack.LocalStack;
import org.asyndgan.protocol.FoldMode;
import org.asyndgan.protocol.FoldRecord;
import org.asyndgan.protocol.FoldRecord.Fold;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.runtime.StopSignal;
import org.asyndgan.unet.UNetScore;

/** A run of the demo, without baselines, and what happens to its tissue site. */
enum Scenario {
    SYNC,
    ASYNC,
    /** From the first step on, the site's process runs for a tenth of every second. */
    SLOW,
    /** The site's process is stopped after half of the steps. */
    LEAVE;

    private static final String SITE = "tissue";
    private static final String ROLE = "site-" + SITE;

    /** Suspends process $0 for 0.9 s of every second, and resumes it however the script ends. */
    private static final String THROTTLE = "trap 'kill -CONT $0' EXIT; trap exit HUP INT TERM;"
            + " while kill -STOP $0; do sleep 0.9; kill -CONT $0; sleep 0.1; done";

    /** Returns the run settings of this scenario, by path. */
    Map<String, Object> settings() {
        FoldMode mode = this == SYNC ? FoldMode.SYNC : FoldMode.ASYNC;
        return this == LEAVE
                ? Map.of("mode", mode, "deadline", 5.0, "segmentation.rounds", 0)
                : Map.of("mode", mode, "segmentation.rounds", 0);
    }

    /** Trains with the given overrides of the demo's settings, and returns the columns of {@link AsyncCommand}. */
    double[] measure(LocalStack stack, RunFolder folder, Map<String, Object> given, StopSignal stop)
            throws IOException {
        RunSettings run = DemoCommand.settings(given, folder);
        try (ManagedWorkers workers = new ManagedWorkers(stack, run, DemoCommand.data(), folder, Map.of(), List.of());
                RunTail<Object> tail = RunTail.all(workers.link(), run, List.of())) {
            Progress progress = new Progress(workers, tail, stop);
            workers.roles().stream().filter(role -> !role.equals(SEGMENTER)).forEach(workers::start);
            progress.await(() -> progress.step >= 1);
            String script = this == SLOW ? THROTTLE : "";
            Process throttle = new ProcessBuilder("/bin/sh", "-c", script, Long.toString(workers.pid(ROLE))).start();
            try {
                progress.await(() -> progress.step >= run.steps() / 2);
                if (this == LEAVE) {
                    workers.stop(ROLE);
                }
                progress.await(() -> progress.step >= run.steps());
            } finally {
                throttle.toHandle().destroy();
            }
            workers.start(SEGMENTER); // not earlier, so that it does not slow the timed steps
            progress.await(() -> !workers.isAlive(SEGMENTER));
            return progress.columns(UNetScore.read(folder.stateOf(SEGMENTER).resolve("score.json")));
        }
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Follows the journal of a run. */
    private static final class Progress {
        private final ManagedWorkers workers;
        private final RunTail<Object> tail;
        private final StopSignal stop;
        private final List<Fold> folds = new ArrayList<>();
        private long step;
        private long firstMillis;
        private long lastMillis;
        private int foldsOfFirstStep;
        private int dropped;

        Progress(ManagedWorkers workers, RunTail<Object> tail, StopSignal stop) {
            this.workers = workers;
            this.tail = tail;
            this.stop = stop;
        }

        void await(BooleanSupplier condition) {
            while (!condition.getAsBoolean()) {
                if (stop.isRequested()) {
                    throw new CodedException(ErrorCode.SOAK_STOPPED, "The benchmark was stopped before it finished.");
                }
                workers.requireHealthy();
                List<RunTail.Entry<Object>> entries = tail.pollEntries();
                entries.forEach(this::add);
                stop.await(Duration.ofMillis(entries.isEmpty() ? 200 : 0));
            }
            workers.requireHealthy();
        }

        private void add(RunTail.Entry<Object> entry) {
            if (entry.value() instanceof FoldRecord record) {
                dropped += record.drops().size();
                folds.addAll(record.folds());
                if (!record.folds().isEmpty()) {
                    step = record.made().step();
                    lastMillis = entry.at().toEpochMilli();
                    firstMillis = step == 1 ? lastMillis : firstMillis;
                    foldsOfFirstStep = step == 1 ? folds.size() : foldsOfFirstStep;
                }
            }
        }

        double[] columns(UNetScore score) {
            double seconds = (lastMillis - firstMillis) / 1000.0;
            double rate = (folds.size() - foldsOfFirstStep) / seconds;
            double weight = folds.stream()
                    .filter(fold -> fold.batch().site().slug().equals(SITE))
                    .mapToDouble(Fold::weight)
                    .sum();
            double percent =
                    100 * weight / folds.stream().mapToDouble(Fold::weight).sum();
            return new double[] {score.dice(), score.sites().get(SITE).dice(), seconds, rate, percent, dropped};
        }
    }
}
