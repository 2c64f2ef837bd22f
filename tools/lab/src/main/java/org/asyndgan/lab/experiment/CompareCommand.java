package org.asyndgan.lab.experiment;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongConsumer;
import org.asyndgan.base.LazyList;
import org.asyndgan.cli.plan.LocalData;
import org.asyndgan.cli.plan.RunFolder;
import org.asyndgan.cli.progress.LogFile;
import org.asyndgan.cli.progress.Screen;
import org.asyndgan.cli.report.SyntheticFolder;
import org.asyndgan.cli.run.WorkerCommands;
import org.asyndgan.generator.algorithm.dataset.DatasetPlan;
import org.asyndgan.generator.algorithm.dataset.GeneratorFile;
import org.asyndgan.generator.algorithm.dataset.SyntheticDataset;
import org.asyndgan.generator.algorithm.image.CaseRenderer;
import org.asyndgan.imaging.dataset.TrainingSample;
import org.asyndgan.nn.backend.Engine;
import org.asyndgan.nn.network.Network;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.segmentation.algorithm.SampleFile;
import org.asyndgan.segmentation.algorithm.TrainingSet;
import org.asyndgan.segmentation.algorithm.UNetScore;
import org.asyndgan.segmentation.evaluation.Comparison;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code asyndgan compare}: scores the alternatives to the data set of a finished local run. */
@Command(
        name = "compare",
        description = {
            "Trains further U-Nets for a finished run of train or demo, and compares them with the run's own.",
            "Finished U-Nets are kept in the run's folder."
        },
        footer = "  ./asyndgan compare --run demo --train-on real-all,real-sites,draft")
public final class CompareCommand implements Runnable {

    @Option(names = "--run", required = true, paramLabel = "NAME", description = "Name of the run.")
    private String name;

    @Option(names = "--runs", paramLabel = "DIR", description = "Folder that contains the runs (${DEFAULT-VALUE}).")
    private Path runs = Path.of("runs");

    @Option(
            names = "--train-on",
            paramLabel = "NAME",
            split = ",",
            description = "real-all, real-sites, fedavg, asyndgan+real-sites, or draft (no refiner). Default: all.")
    private List<String> trainOn = List.of("all");

    @Override
    public void run() {
        LogFile.anywhere();
        Engine.useThreads(1);
        RunFolder folder = RunFolder.existing(runs, name);
        RunSettings run = folder.run();
        List<UNetScore> scores = new ArrayList<>();
        scores.add(UNetScore.read(folder.stateOf(WorkerCommands.SEGMENTER).resolve("score.json")));
        LocalData data = LocalData.of(folder);
        List<TrainingSet> choices = new ArrayList<>(TrainingSet.all(data.siteNames()));
        choices.remove(TrainingSet.ASYNDGAN);
        if (!generator(folder).weights().draftTensors().isEmpty()) {
            choices.add(TrainingSet.DRAFT);
        }
        var comparison = Comparison.ofBaselines(
                run, data.folder(), data.summary(), folder.path().resolve("baselines"));
        try (Screen screen = Screen.open()) {
            LongConsumer progress =
                    step -> screen.progress("steps", step, run.segmentation().steps(), "");
            for (TrainingSet set : TrainingSet.named(trainOn, choices)) {
                screen.stage("U-Net on " + set.name());
                scores.add(comparison.cached(set, () -> switch (set.kind()) {
                    case REAL_ALL, OWN -> comparison.score(set, List.of(), progress);
                    case FEDAVG -> FederatedTraining.score(run, comparison, progress);
                    case DRAFT -> comparison.score(set, drafts(folder, data), progress);
                    case ASYNDGAN, BOTH ->
                        comparison.score(set, SyntheticFolder.of(folder.path()).samples(), progress);
                }));
            }
            ExperimentCommand.print(scores, screen);
        }
    }

    private static GeneratorFile generator(RunFolder folder) {
        return GeneratorFile.read(RunFolder.findResult(folder.path(), GeneratorFile.NAME));
    }

    /** Generates the data set again, from the same masks and noise, but with an untrained refiner, which adds nothing. */
    static List<TrainingSample> drafts(RunFolder folder, LocalData data) {
        GeneratorFile file = generator(folder);
        RunSettings run = file.run();

        List<DatasetPlan.Case> cases = data.datasetPlan(folder).cases();
        List<byte[]> samples = new ArrayList<>();
        try (CaseRenderer trained = CaseRenderer.open(run, file.schedule(), file.weights());
                Network untrained = run.generatorNetwork().open(0)) {
            var renderer = new CaseRenderer(run, untrained, trained.draft(), file.schedule());
            for (int number = 0; number < cases.size(); number++) {
                DatasetPlan.Case one = cases.get(number);
                renderer.render(
                        one.mask(),
                        file.style(one.style().slug()),
                        SyntheticDataset.noise(run, number),
                        sample -> samples.add(SampleFile.encode(sample)));
            }
        }
        return new LazyList<>(samples.size(), i -> SampleFile.decode(samples.get(i), run));
    }
}
