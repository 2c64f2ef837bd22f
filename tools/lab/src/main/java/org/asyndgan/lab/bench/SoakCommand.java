package org.asyndgan.lab.bench;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import org.asyndgan.cli.plan.RunFolder;
import org.asyndgan.cli.progress.LogFile;
import org.asyndgan.localstack.LocalStack;
import org.asyndgan.protocol.FoldMode;
import org.asyndgan.runtime.StopSignal;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code asyndgan soak}: checks the guarantees of docs/reliability.md with real processes. */
@Command(
        name = "soak",
        description = {
            "Runs small training jobs through a real broker. Kills and restarts workers (SIGKILL, one in six SIGTERM)"
                    + " and restarts the broker at random moments.",
            "Exit code 0 means that no gradient was lost or applied twice, each run replays bit for bit, and the sync"
                    + " run ends with the same weights as an uninterrupted run."
        },
        footer = "  ./asyndgan soak --kills 10 --seed 7")
public final class SoakCommand implements Callable<Integer> {

    @Spec
    private CommandSpec command;

    @Option(
            names = "--kills",
            paramLabel = "N",
            description = "Total number of kills across all modes (${DEFAULT-VALUE}).")
    private int kills = 60;

    @Option(
            names = "--steps-per-kill",
            paramLabel = "N",
            description = "Mean steps between kills (${DEFAULT-VALUE}). Use several thousand to detect memory leaks.")
    private long stepsPerKill = 10;

    @Option(names = "--seed", paramLabel = "N", description = "Seed for runs and kill schedule (${DEFAULT-VALUE}).")
    private long seed = 1;

    @Option(names = "--mode", paramLabel = "MODE", split = ",", description = "Mode: sync or async. Default: both.")
    private List<FoldMode> modes = List.of(FoldMode.SYNC, FoldMode.ASYNC);

    @Option(names = "--runs", paramLabel = "DIR", description = "Parent of the output folder (${DEFAULT-VALUE}).")
    private Path runs = Path.of("runs");

    @Override
    public Integer call() throws IOException {
        if (kills < Kill.MIN_COUNT * modes.size() || stepsPerKill < 1) {
            throw new ParameterException(
                    command.commandLine(),
                    "A soak test needs at least " + Kill.MIN_COUNT + " kills per mode and 1 step per kill.");
        }
        LogFile.anywhere();
        Path folder = runs.toAbsolutePath().resolve(RunFolder.freeName(runs, "soak-" + seed));
        long start = System.nanoTime();
        boolean held = true;
        try (StopSignal stop = StopSignal.ofThisProcess();
                LocalStack stack = LocalStack.open(folder.resolve("stack"))) {
            SplittableRandom random = new SplittableRandom(seed);
            int count = kills / modes.size();
            long steps = count * stepsPerKill + Kill.QUIET_STEPS;
            for (FoldMode mode : modes) {
                TinyRun run = TinyRun.of(folder, mode.name().toLowerCase(Locale.ROOT), mode, steps, Map.of())
                        .with("seed", seed);
                held &= holds(stack, run, Kill.sample(random, count, steps), stop);
            }
        }
        double minutes = (System.nanoTime() - start) / 6e10;
        System.out.printf(
                Locale.ROOT,
                "Soak of %.1f minutes, seed %d: %s%n",
                minutes,
                seed,
                held ? "all guarantees held." : "BROKEN.");
        return held ? 0 : 1;
    }

    private static boolean holds(LocalStack stack, TinyRun run, List<Kill> plan, StopSignal stop) throws IOException {
        TrialResult attacked = Trial.run(stack, run, plan, stop);
        System.out.println(run.settings().name() + ": " + attacked);
        if (run.settings().mode() == FoldMode.ASYNC) {
            return attacked.hasPassed();
        }
        TrialResult quiet = Trial.run(stack, run.with("name", "undisturbed"), List.of(), stop);
        boolean isEqual = quiet.hashes().equals(attacked.hashes());
        System.out.println("undisturbed: " + quiet);
        System.out.println("sync against undisturbed: hashes " + (isEqual ? "equal" : "NOT EQUAL"));
        return attacked.hasPassed() && quiet.hasPassed() && isEqual;
    }
}
