package org.asyndgan.lab.experiment;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.apache.commons.math3.stat.StatUtils;
import org.asyndgan.base.LockFile;
import org.asyndgan.cli.Asyndgan;
import org.asyndgan.cli.plan.LocalData;
import org.asyndgan.cli.plan.RunFolder;
import org.asyndgan.cli.progress.LogFile;
import org.asyndgan.cli.progress.Screen;
import org.asyndgan.cli.run.LocalRun;
import org.asyndgan.cli.run.WorkerCommands;
import org.asyndgan.nn.backend.Engine;
import org.asyndgan.segmentation.evaluation.Comparison;
import org.asyndgan.segmentation.evaluation.TextTable;
import org.asyndgan.unet.ModelFiles;
import org.asyndgan.unet.TrainingSet;
import org.asyndgan.unet.TrainingSet.Kind;
import org.asyndgan.unet.UNetScore;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code asyndgan results}: prints the README's table, and fails if the quality has fallen. */
@Command(
        name = "results",
        description = {
            "Trains on each data set of the README's table, and prints that table. This takes many hours, and resumes when it is repeated.",
            "The exit code is 1 if a run fails, or if the Dice of its synthetic images or of its final model is more than 0.03 below the recorded one."
        },
        footer = "  ./asyndgan results --data DATA --runs runs/release")
public final class ResultsCommand implements Callable<Integer> {

    private static final List<String> HEADER =
            List.of("data", "median site", "best site", "synthetic images", "final model", "FedAvg", "all real images");

    @Option(
            names = "--data",
            paramLabel = "DIR",
            description =
                    "Folder with the data sets that docs/experiments.md lists (${DEFAULT-VALUE}). The demo needs none.")
    private Path data = Path.of("DATA");

    @Option(
            names = "--runs",
            required = true,
            paramLabel = "DIR",
            description = "Folder for the runs. Each build needs its own.")
    private Path runs;

    @Option(names = "--only", paramLabel = "RUN", split = ",", description = "Only these rows, such as demo,glioma.")
    private List<String> names =
            RecordedResult.ALL.stream().map(RecordedResult::run).toList();

    @Override
    public Integer call() {
        List<List<String>> rows = new ArrayList<>();
        List<String> failures = new ArrayList<>();
        List<RecordedResult> chosen = names.stream().map(this::find).toList();
        BuildStamp.ofClassPath().claim(runs);
        for (RecordedResult recorded : chosen) {
            int status = train(recorded);
            if (status == LocalRun.STOPPED) {
                return status;
            }
            if (status != 0) {
                failures.add("Run " + recorded.run() + " has FAILED; its error is printed above.");
            }
            // A run with a copy alarm fails, but has finished.
            if (Files.exists(folderOf(recorded).report())) {
                List<UNetScore> scores = scores(recorded);
                rows.add(row(recorded.run(), scores));
                failures.addAll(recorded.losses(median(scores, Kind.ASYNDGAN), median(scores, Kind.FINAL)));
            }
            // The next row may take hours.
            try (Screen screen = Screen.open()) {
                screen.result(new TextTable(HEADER, rows).markdown().lines().toList());
                screen.result(failures);
            }
        }
        return failures.isEmpty() ? 0 : 1;
    }

    private RecordedResult find(String name) {
        RecordedResult recorded = RecordedResult.ALL.stream()
                .filter(one -> one.run().equals(name))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("--only " + name + " is unknown; choose from "
                        + RecordedResult.ALL.stream().map(RecordedResult::run).toList()));
        if (!recorded.isDemo() && !Files.isDirectory(data.resolve(recorded.folder()))) {
            throw new IllegalArgumentException("There is no folder " + data.resolve(recorded.folder())
                    + "; add that data set, or leave its row out with --only");
        }
        return recorded;
    }

    private RunFolder folderOf(RecordedResult recorded) {
        return new RunFolder(runs.resolve(recorded.run()));
    }

    private int train(RecordedResult recorded) {
        List<String> line = new ArrayList<>(
                recorded.isDemo() ? List.of("demo") : List.of("train", "--data=" + data.resolve(recorded.folder())));
        line.addAll(List.of("--run=" + recorded.run(), "--runs=" + runs, "--no-live"));
        line.addAll(recorded.flags());
        if (Files.exists(folderOf(recorded).settings())) {
            line.add("--resume");
        }
        return Asyndgan.commandLine().execute(line.toArray(String[]::new));
    }

    private List<UNetScore> scores(RecordedResult recorded) {
        RunFolder folder = folderOf(recorded);
        LogFile.anywhere();
        Engine.useThreads(folder.threads().orElse(1));
        LockFile lock = RunFolder.lock(runs, recorded.run());
        try (lock;
                Screen screen = Screen.open()) {
            LocalData data = LocalData.of(folder);
            List<UNetScore> scores =
                    RoundsCommand.withAlternatives(folder.stateOf(WorkerCommands.SEGMENTER), folder, data, screen);
            Comparison comparison = data.baselines(folder.run(), folder.path().resolve("baselines"));
            for (TrainingSet own : TrainingSet.of(Kind.OWN, data.siteNames())) {
                screen.stage("U-Net on " + own.name());
                Path file = ModelFiles.ofSite(folder.state(), recorded.run(), own.owner())
                        .resolve(ModelFiles.OWN);
                scores.add(
                        comparison.scoreOwn(own, file).orElseGet(() -> comparison.score(own, List.of(), step -> {})));
            }
            return scores;
        }
    }

    private static List<String> row(String name, List<UNetScore> scores) {
        Stream<Double> dice = Stream.of(
                median(scores, Kind.OWN),
                StatUtils.max(dice(scores, Kind.OWN)),
                median(scores, Kind.ASYNDGAN),
                median(scores, Kind.FINAL),
                median(scores, Kind.FEDAVG),
                median(scores, Kind.REAL_ALL));
        return Stream.concat(Stream.of(name), dice.map(value -> TextTable.decimal(value, 3)))
                .toList();
    }

    /** NaN if there is no such U-Net. */
    private static double median(List<UNetScore> scores, Kind kind) {
        return StatUtils.percentile(dice(scores, kind), 50);
    }

    private static double[] dice(List<UNetScore> scores, Kind kind) {
        return scores.stream()
                .filter(score -> score.trainedOn().kind() == kind)
                .mapToDouble(UNetScore::dice)
                .toArray();
    }
}
