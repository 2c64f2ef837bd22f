package org.asyndgan.lab.bench;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.asyndgan.cli.progress.LogFile;
import org.asyndgan.cli.run.WorkerCommands;
import org.asyndgan.localstack.LocalStack;
import org.asyndgan.protocol.FoldMode;
import org.asyndgan.runs.plan.RunFolder;
import org.asyndgan.runtime.StopSignal;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code asyndgan soak}: checks the guarantees of docs/architecture.md with real processes. */
@Command(
        name = "soak",
        description = {
            "Runs small training jobs through a real broker. Kills and restarts workers (SIGKILL, one in six SIGTERM)"
                    + " and restarts the broker at random moments in every phase of a run.",
            "Exit code 0 means that every phase had a kill, no gradient or update of the U-Net was lost or applied twice, each run replays bit for bit, and the sync"
                    + " run ends with the same weights as an uninterrupted run."
        },
        footer = "  ./asyndgan soak 14 --seed 7")
public final class SoakCommand implements Callable<Integer> {

    private static final String ROW = "%-12s%8s%12s%8s%12s%8s%n";

    private final List<TrialResult.Hit> hits = new ArrayList<>();

    @Spec
    private CommandSpec command;

    @Parameters(
            arity = "0..1",
            paramLabel = "KILLS",
            description = "Total number of kills across all modes (${DEFAULT-VALUE}).")
    private int kills = 60;

    @Option(
            names = "--steps",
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
        if (kills < Phase.values().length * modes.size() || stepsPerKill < 1) {
            throw new ParameterException(
                    command.commandLine(),
                    "A soak test needs at least " + Phase.values().length + " kills per mode and 1 step per kill.");
        }
        LogFile.anywhere();
        Path folder = runs.toAbsolutePath().resolve(RunFolder.freeName(runs, "soak-" + seed));
        long start = System.nanoTime();
        boolean held = true;
        try (StopSignal stop = StopSignal.ofThisProcess();
                LocalStack stack = LocalStack.open(folder.resolve("stack"))) {
            SplittableRandom random = new SplittableRandom(seed);
            for (int i = 0; i < modes.size(); i++) {
                int count = (kills + i) / modes.size();
                FoldMode mode = modes.get(i);
                TinyRun shortest = TinyRun.of(folder, mode.name().toLowerCase(Locale.ROOT), mode, 2, Map.of());
                TinyRun run = Kill.withRoomFor(shortest.with("seed", seed), count, stepsPerKill);
                held &= holds(stack, run, Kill.sample(random, count, run), stop);
            }
        }
        held &= coversEveryPhase(hits);
        double minutes = (System.nanoTime() - start) / 6e10;
        System.out.printf(
                Locale.ROOT,
                "Soak of %.1f minutes, seed %d: %s%n",
                minutes,
                seed,
                held ? "all guarantees held." : "BROKEN.");
        return held ? 0 : 1;
    }

    /** Prints the kills by phase and by kind of victim, and returns whether every phase has had one. */
    private static boolean coversEveryPhase(List<TrialResult.Hit> hits) {
        List<String> kinds = List.of(WorkerCommands.GENERATOR, "site", WorkerCommands.SEGMENTER, Kill.BROKER);
        System.out.printf(
                ROW,
                Stream.concat(Stream.of("kills in", "total"), kinds.stream()).toArray());
        List<Phase> spared = new ArrayList<>();
        for (Phase phase : Phase.values()) {
            List<TrialResult.Hit> own =
                    hits.stream().filter(hit -> hit.phase() == phase).toList();
            printRow(phase.toString(), own, kinds);
            if (own.isEmpty()) {
                spared.add(phase);
            }
        }
        printRow("all phases", hits, kinds);
        System.out.println("By signal: "
                + hits.stream()
                        .collect(Collectors.groupingBy(TrialResult.Hit::signal, TreeMap::new, Collectors.counting())));
        if (!spared.isEmpty()) {
            System.out.println("NO KILL fell in " + spared + ".");
        }
        return spared.isEmpty();
    }

    private static void printRow(String name, List<TrialResult.Hit> hits, List<String> kinds) {
        Stream<Long> byKind = kinds.stream()
                .map(kind ->
                        hits.stream().filter(hit -> hit.kind().equals(kind)).count());
        System.out.printf(
                ROW,
                Stream.concat(Stream.of(name, Integer.toString(hits.size())), byKind)
                        .toArray());
    }

    private boolean holds(LocalStack stack, TinyRun run, List<Kill> plan, StopSignal stop) throws IOException {
        TrialResult attacked = Trial.run(stack, run, plan, stop);
        hits.addAll(attacked.kills());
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
