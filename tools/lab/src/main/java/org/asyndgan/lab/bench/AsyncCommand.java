package org.asyndgan.lab.bench;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import org.asyndgan.cli.option.RunFlags;
import org.asyndgan.cli.plan.Preset;
import org.asyndgan.cli.plan.RunFolder;
import org.asyndgan.cli.progress.LogFile;
import org.asyndgan.localstack.LocalStack;
import org.asyndgan.protocol.FoldMode;
import org.asyndgan.runtime.StopSignal;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code asyndgan bench async}: compares the {@linkplain Scenario scenarios} on the demo's data. */
@Command(
        name = "async",
        description = "Trains the demo in sync mode, in async mode, with a slow site and with a site that leaves."
                + " Run flags override the settings of every scenario.",
        footer = "  ./asyndgan bench async --seeds 1 sync slow")
final class AsyncCommand implements Callable<Integer> {

    private static final int SITES = 4;
    private static final String HEADER =
            "| run | Dice | Dice, tissue | seconds | gradients per second | weight of tissue | dropped |\n"
                    + "| --- ".repeat(7) + "|";

    @Option(names = "--seeds", paramLabel = "N", description = "Number of seeds, from --seed on (${DEFAULT-VALUE}).")
    private int seeds = 3;

    @Parameters(paramLabel = "SCENARIO", description = "${COMPLETION-CANDIDATES} (all).")
    private List<Scenario> scenarios = List.of(Scenario.values());

    @Option(names = "--steps", paramLabel = "N", description = "Sync steps; async takes N per site (${DEFAULT-VALUE}).")
    private long steps = 400;

    @Option(names = "--runs", paramLabel = "DIR", description = "Parent of the output folder (${DEFAULT-VALUE}).")
    private Path runs = Path.of("runs");

    @Mixin
    private final RunFlags flags = new RunFlags(Preset.QUICK.settings(), "name", "steps");

    @Override
    public Integer call() throws IOException {
        if (seeds < 1 || steps < 2) {
            throw new IllegalArgumentException("--seeds must be at least 1, and --steps at least 2");
        }
        long firstSeed = flags.settings().seed();
        LogFile.anywhere();
        Path folder = runs.toAbsolutePath().resolve(RunFolder.freeName(runs, "async"));
        Map<Scenario, List<double[]>> results = new EnumMap<>(Scenario.class);
        try (StopSignal stop = StopSignal.ofThisProcess();
                LocalStack stack = LocalStack.open(folder.resolve("stack"))) {
            System.out.println(HEADER);
            for (long seed = firstSeed; seed < firstSeed + seeds; seed++) {
                for (Scenario scenario : scenarios) {
                    String name = scenario + "-" + seed;
                    Map<String, Object> given = new HashMap<>(scenario.settings());
                    given.putAll(flags.given());
                    boolean isSync = Preset.QUICK.settings().with(given).mode() == FoldMode.SYNC;
                    given.putAll(Map.of("name", name, "seed", seed, "steps", isSync ? steps : SITES * steps));
                    double[] result = scenario.measure(stack, RunFolder.create(folder, name), given, stop);
                    results.computeIfAbsent(scenario, first -> new ArrayList<>())
                            .add(result);
                    printMean(name, List.of(result));
                }
            }
        }
        System.out.println("\nMeans over the seeds:\n\n" + HEADER);
        results.forEach(AsyncCommand::printMean);
        return 0;
    }

    private static void printMean(Object name, List<double[]> results) {
        Object[] cells = new Object[1 + results.get(0).length];
        Arrays.setAll(
                cells,
                i -> i == 0
                        ? name
                        : results.stream().mapToDouble(row -> row[i - 1]).sum() / results.size());
        System.out.printf(Locale.ROOT, "| %s | %.3f | %.3f | %.0f | %.1f | %.1f %% | %.1f |%n", cells);
    }
}
