package org.asyndgan.lab.bench;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;
import java.util.zip.CRC32C;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.cli.run.LocalReplay;
import org.asyndgan.cli.run.ManagedWorkers;
import org.asyndgan.generator.algorithm.RunAudit;
import org.asyndgan.kafka.link.JournalReader;
import org.asyndgan.kafka.link.RunTail;
import org.asyndgan.localstack.LocalStack;
import org.asyndgan.protocol.EventData.Drafted;
import org.asyndgan.protocol.EventData.Stepped;
import org.asyndgan.protocol.EventData.Trained;
import org.asyndgan.protocol.RunEvent;
import org.asyndgan.runtime.StopSignal;

/** One run during which workers are killed, followed by an audit and a replay of its journal. */
final class Trial {

    /** What each process of a site logs after its first step of the denoiser's training. */
    static final String TRAINING = " denoiserStep=";

    private static final Duration MAX_STALL = Duration.ofMinutes(5);
    private static final Pattern REPLAYED = Pattern.compile("Started .*replayed=(\\d+)");

    private final LocalStack stack;
    private final TinyRun run;
    private final ManagedWorkers workers;
    private final StopSignal stop;
    private final MemoryGrowth memory = new MemoryGrowth();
    private final Map<String, Integer> kills = new TreeMap<>();
    private int missed;

    /** The current step, counted as in {@link Kill#step}. */
    private long step;

    private Trial(LocalStack stack, TinyRun run, ManagedWorkers workers, StopSignal stop) {
        this.stack = stack;
        this.run = run;
        this.workers = workers;
        this.stop = stop;
    }

    /** Runs a trial. Throws {@link CodedException} if a worker fails on its own, or the run stalls or is stopped. */
    static TrialResult run(LocalStack stack, TinyRun run, List<Kill> plan, StopSignal stop) throws IOException {
        try (ManagedWorkers workers = run.workers(stack);
                RunTail<RunEvent> events = workers.events()) {
            Trial trial = new Trial(stack, run, workers, stop);
            workers.startAll();
            for (Kill kill : plan) {
                trial.await(() -> trial.isDue(kill), events);
                stop.await(kill.delay());
                trial.strike(kill);
            }
            trial.await(() -> false, events);
            return trial.result();
        }
    }

    private boolean isDue(Kill kill) {
        if (kill.step() == Kill.DENOISER && step == 0) {
            return logOf(kill.victim()).contains(TRAINING);
        }
        return step >= kill.step();
    }

    private String logOf(String role) {
        try {
            return Files.readString(run.folder().log(role));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Waits until the condition holds or all workers have finished. */
    private void await(BooleanSupplier condition, RunTail<RunEvent> events) {
        long lastEvent = System.nanoTime();
        while (!condition.getAsBoolean() && !workers.isDone()) {
            for (RunEvent event : events.poll()) {
                lastEvent = System.nanoTime();
                if (event.data() instanceof Drafted || event.data() instanceof Stepped) {
                    step = Math.max(step, event.step());
                } else if (event.data() instanceof Trained trained) {
                    step = run.settings().steps() + trained.step();
                }
            }
            // The buffer of draft answers grows by design.
            if (step > run.settings().draftSteps() && step < run.settings().steps()) {
                workers.roles().forEach(role -> memory.sample(role, workers.pid(role)));
            }
            workers.requireHealthy();
            if (stop.isRequested()) {
                throw new CodedException(ErrorCode.SOAK_STOPPED, "The soak test was stopped before it finished.");
            }
            if (System.nanoTime() - lastEvent > MAX_STALL.toNanos()) {
                throw new CodedException(
                        ErrorCode.SOAK_STALLED,
                        "The run has been stalled at step " + step + " for " + MAX_STALL.toMinutes()
                                + " minutes. Read the logs in " + run.folder().path() + ".");
            }
        }
    }

    private void strike(Kill kill) {
        String victim = kill.victim();
        if (victim.equals(Kill.BROKER)) {
            stack.broker().stop();
            stack.broker().start();
        } else if (!workers.isAlive(victim)) {
            missed++;
            return;
        } else if (kill.isGraceful()) {
            workers.stop(victim);
            workers.start(victim);
        } else {
            workers.kill(victim);
            workers.start(victim);
        }
        kills.merge(kill.kind(), 1, Integer::sum);
    }

    private TrialResult result() throws IOException {
        LongSummaryStatistics replays = new LongSummaryStatistics();
        for (String role : workers.roles()) {
            REPLAYED.matcher(logOf(role))
                    .results()
                    .skip(1)
                    .forEach(start -> replays.accept(Long.parseLong(start.group(1))));
        }
        try (JournalReader log = new JournalReader(workers.link(), run.settings())) {
            return new TrialResult(
                    kills,
                    missed,
                    replays.getCount(),
                    replays.getSum(),
                    RunAudit.of(run.settings(), log),
                    new LocalReplay(run.folder()).isEqual(stack),
                    networkChecksum(),
                    memory.leaks());
        }
    }

    /** Returns the CRC-32C of the U-Net's file, excluding the header because it contains the run name. */
    private long networkChecksum() throws IOException {
        Path network = run.folder().stateOf(ManagedWorkers.SEGMENTER).resolve("network.safetensors");
        ByteBuffer file = ByteBuffer.wrap(Files.readAllBytes(network)).order(ByteOrder.LITTLE_ENDIAN);
        CRC32C crc = new CRC32C();
        crc.update(file.position(Long.BYTES + Math.toIntExact(file.getLong(0))));
        return crc.getValue();
    }
}
