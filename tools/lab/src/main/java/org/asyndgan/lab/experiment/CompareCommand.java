package org.asyndgan.lab.experiment;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongConsumer;
import org.asyndgan.cli.dataset.SyntheticFolder;
import org.asyndgan.cli.plan.LocalData;
import org.asyndgan.cli.plan.RunFolder;
import org.asyndgan.cli.progress.LogFile;
import org.asyndgan.cli.progress.Screen;
import org.asyndgan.cli.run.WorkerCommands;
import org.asyndgan.nn.backend.Engine;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.unet.TrainingSet;
import org.asyndgan.unet.UNetScore;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code asyndgan compare}: scores the alternatives to the data set of a finished local run. */
@Command(
        name = "compare",
        description = {
            "Trains further U-Nets for a finished run of train or demo, and compares them with the run's own.",
            "Finished U-Nets are kept in the run's folder."
        },
        footer = "  ./asyndgan compare --run demo --train-on real-all,own-sites,fedavg")
public final class CompareCommand implements Runnable {

    @Option(names = "--run", required = true, paramLabel = "NAME", description = "Name of the run.")
    private String name;

    @Option(names = "--runs", paramLabel = "DIR", description = "Folder that contains the runs (${DEFAULT-VALUE}).")
    private Path runs = Path.of("runs");

    @Option(
            names = "--train-on",
            paramLabel = "NAME",
            split = ",",
            description = "real-all, own-sites, fedavg or both-sites. Default: all.")
    private List<String> trainOn = List.of("all");

    @Option(
            names = "--seeds",
            paramLabel = "N",
            description = "U-Net seeds, over which the last table averages (${DEFAULT-VALUE}).")
    private int seeds = 1;

    @Override
    public void run() {
        LogFile.anywhere();
        Engine.useThreads(1);
        RunFolder folder = RunFolder.existing(runs, name);
        if (seeds < 1) {
            throw new IllegalArgumentException("--seeds " + seeds + " must be at least 1");
        }
        LocalData data = LocalData.of(folder);
        List<UNetScore> own = data.scoresIn(folder.stateOf(WorkerCommands.SEGMENTER));
        List<TrainingSet> choices = new ArrayList<>(TrainingSet.all(data.siteNames()));
        choices.remove(TrainingSet.ASYNDGAN);

        List<TrainingSet> sets = new ArrayList<>(TrainingSet.named(trainOn, choices));
        try (Screen screen = Screen.open()) {
            List<UNetScore> scores = new ArrayList<>(own);
            scores.addAll(scores(folder.run(), sets, folder, data, screen));
            ExperimentCommand.print(scores, screen);
            sets.add(TrainingSet.ASYNDGAN);
            for (int seed = 1; seed < seeds; seed++) {
                scores.addAll(
                        scores(folder.run().with("seed", folder.run().seed() + seed), sets, folder, data, screen));
            }
            screen.result(
                    GainTable.of(scores, data.siteNames()).markdown().lines().toList());
        }
    }

    private static List<UNetScore> scores(
            RunSettings run, List<TrainingSet> sets, RunFolder folder, LocalData data, Screen screen) {
        var comparison = data.baselines(run, folder.path().resolve("baselines"));
        SyntheticFolder synthetic = SyntheticFolder.of(folder.path());
        LongConsumer progress =
                step -> screen.progress("steps", step, run.segmentation().steps(), "");
        List<UNetScore> scores = new ArrayList<>();
        for (TrainingSet set : sets) {
            screen.stage("U-Net on " + set.name() + ", seed " + run.seed());
            scores.add(comparison.score(set, set.usesSynthetic() ? synthetic.samples() : List.of(), progress));
        }
        return scores;
    }
}
