package org.asyndgan.lab.bench;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;
import java.util.zip.CRC32C;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.cli.run.WorkerCommands;
import org.asyndgan.generator.algorithm.RunAudit;
import org.asyndgan.kafka.Resources;
import org.asyndgan.kafka.TransportException;
import org.asyndgan.kafka.codec.Topic;
import org.asyndgan.kafka.codec.Topics;
import org.asyndgan.kafka.link.JournalReader;
import org.asyndgan.kafka.link.RunTail;
import org.asyndgan.kafka.log.LogReader;
import org.asyndgan.localstack.LocalStack;
import org.asyndgan.protocol.FoldRecord;
import org.asyndgan.protocol.SiteId;
import org.asyndgan.runs.plan.RunFolder;
import org.asyndgan.runtime.StopSignal;
import org.asyndgan.segmentation.algorithm.RoundResult;
import org.asyndgan.segmentation.worker.SegmentationTrainer;
import org.asyndgan.unet.ModelFiles;

/** One run during which workers are killed, followed by an audit and a replay of its journal. */
final class Trial {

    /** What each process of a site logs after its first step of the denoiser's training. */
    static final String TRAINING = " denoiserStep=";

    private static final Duration MAX_STALL = Duration.ofMinutes(5);
    private static final Pattern TRAINED = Pattern.compile(" Trained .*segmentationStep=(\\d+)");
    private static final Pattern REPLAYED = Pattern.compile("Started .*replayed=(\\d+)");

    private final LocalStack stack;
    private final TinyRun run;
    private final ManagedWorkers workers;
    private final StopSignal stop;
    private final MemoryGrowth memory = new MemoryGrowth();
    private final RunTail<FoldRecord> journal;
    private final LogReader offsets;
    private final List<TrialResult.Hit> hits = new ArrayList<>();
    private int missed;
    private boolean hasBegun;
    private long step;

    private Trial(LocalStack stack, TinyRun run, StopSignal stop, Resources resources) {
        this.stack = stack;
        this.run = run;
        this.stop = stop;
        this.workers = resources.add(run.workers(stack));
        this.journal = resources.add(new RunTail<>(
                workers.link(), workers.link().topics(run.settings()).journal()));
        this.offsets = resources.add(LogReader.scanning(workers.link().broker(), "trial"));
    }

    /** Runs a trial. Throws {@link CodedException} if a worker fails on its own, or the run stalls or is stopped. */
    static TrialResult run(LocalStack stack, TinyRun run, List<Kill> plan, StopSignal stop) throws IOException {
        try (Resources resources = new Resources()) {
            Trial trial = new Trial(stack, run, stop, resources);
            trial.workers.startAll();
            plan.forEach(trial::carryOut);
            trial.await(() -> false);
            return trial.result();
        }
    }

    private void carryOut(Kill kill) {
        long target = kill.at()
                + switch (kill.phase()) {
                    case DENOISER, MASKS, PUBLISHING -> progress(kill.phase());
                    case DRAFT, REFINER, UNET, ROUNDS -> 0;
                };
        await(() -> progress(kill.phase()) >= target || phase().compareTo(kill.phase()) > 0);
        if (!kill.delay().isZero()) {
            stop.await(kill.delay());
            read();
        }
        strike(kill);
    }

    /** The quantity that {@link Kill#at} refers to. */
    private long progress(Phase phase) {
        Topics topics = workers.link().topics(run.settings());
        return switch (phase) {
            case DENOISER ->
                logOf(TinyRun.LARGEST_SITE_ROLE)
                        .lines()
                        .filter(line -> line.contains(TRAINING))
                        .count();
            case MASKS -> end(topics.masks(new SiteId(TinyRun.LARGEST_SITE)));
            case DRAFT, REFINER -> step;
            case PUBLISHING -> end(topics.samples());
            case UNET -> unetStep();
            case ROUNDS -> end(topics.networks(new SiteId(TinyRun.LARGEST_SITE)));
        };
    }

    /** Like the workers, waits for a broker that is slow to answer, as after its restart. */
    private long end(Topic<?> topic) {
        long start = System.nanoTime();
        while (true) {
            try {
                return offsets.end(topic);
            } catch (TransportException e) {
                if (!e.isRetriable() || stop.isRequested() || System.nanoTime() - start > MAX_STALL.toNanos()) {
                    throw e;
                }
            }
        }
    }

    /** The phase that the run is in, by its topics. */
    private Phase phase() {
        if (!hasBegun) {
            return progress(Phase.MASKS) == 0 ? Phase.DENOISER : Phase.MASKS;
        }
        if (step < run.settings().steps()) {
            return step < run.settings().draftSteps() ? Phase.DRAFT : Phase.REFINER;
        }
        if (progress(Phase.ROUNDS) > 0) {
            return Phase.ROUNDS;
        }
        return unetStep() == 0 && workers.isAlive(WorkerCommands.GENERATOR) ? Phase.PUBLISHING : Phase.UNET;
    }

    /** The latest step that the trainer's current process has logged: its first, and then every hundredth. */
    private long unetStep() {
        return TRAINED.matcher(String.join("\n", workers.lines(WorkerCommands.SEGMENTER)))
                .results()
                .mapToLong(line -> Long.parseLong(line.group(1)))
                .max()
                .orElse(0);
    }

    /** Reads the new journal records, and returns whether there were any. */
    private boolean read() {
        List<FoldRecord> records = journal.poll();
        if (!records.isEmpty()) {
            hasBegun = true;
            step = records.getLast().made().step();
        }
        return !records.isEmpty();
    }

    private String logOf(String role) {
        try {
            return Files.readString(run.folder().log(role));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Waits until the condition holds or all workers have finished. */
    private void await(BooleanSupplier condition) {
        long lastRecord = System.nanoTime();
        while (!condition.getAsBoolean() && !workers.isDone()) {
            if (read()) {
                lastRecord = System.nanoTime();
            }
            // The buffer of draft answers grows by design.
            if (step > run.settings().draftSteps() && step < run.settings().steps()) {
                workers.roles().forEach(role -> memory.sample(role, workers.pid(role)));
            }
            workers.requireHealthy();
            if (stop.isRequested()) {
                throw new CodedException(ErrorCode.SOAK_STOPPED, "The soak test was stopped before it finished.");
            }
            if (System.nanoTime() - lastRecord > MAX_STALL.toNanos()) {
                throw new CodedException(
                        ErrorCode.SOAK_STALLED,
                        "The run has been stalled at step " + step + " for " + MAX_STALL.toMinutes()
                                + " minutes. Read the logs in " + run.folder().path() + ".");
            }
        }
    }

    private void strike(Kill kill) {
        String victim = kill.victim();
        Phase phase = phase();
        long progress = progress(phase);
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
        hits.add(new TrialResult.Hit(phase, kill.kind(), kill.signal()));
        System.out.println(run.settings().name() + ", kill " + hits.size() + ": " + kill.signal() + " of " + victim
                + " in phase " + phase + " at " + progress);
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
                    hits,
                    missed,
                    replays.getCount(),
                    replays.getSum(),
                    RunAudit.of(run.settings(), log),
                    workers.isReplayEqual(stop),
                    networkChecksum(finalModel()),
                    areRoundsComplete(),
                    memory.leaks());
        }
    }

    private Path finalModel() {
        return RunFolder.findModel(run.folder().stateOf(WorkerCommands.SEGMENTER));
    }

    private boolean areRoundsComplete() throws IOException {
        Path trainer = run.folder().stateOf(WorkerCommands.SEGMENTER);
        int updates = RoundResult.read(trainer.resolve(SegmentationTrainer.ROUNDS_FILE))
                .averagedUpdates();
        Set<Long> checksums = new HashSet<>(Set.of(networkChecksum(finalModel())));
        for (String site : TinyRun.SITES) {
            checksums.add(networkChecksum(
                    ModelFiles.ofSite(run.folder().state(), run.settings().name(), site)
                            .resolve(ModelFiles.FINAL)));
        }
        return checksums.size() == 1
                && updates
                        == TinyRun.SITES.size() * run.settings().segmentation().rounds();
    }

    /** Returns the CRC-32C of the U-Net's file, excluding the header because it contains the run name. */
    private static long networkChecksum(Path network) throws IOException {
        ByteBuffer file = ByteBuffer.wrap(Files.readAllBytes(network)).order(ByteOrder.LITTLE_ENDIAN);
        CRC32C crc = new CRC32C();
        crc.update(file.position(Long.BYTES + Math.toIntExact(file.getLong(0))));
        return crc.getValue();
    }
}
