package org.asyndgan.lab.experiment;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.base.LazyList;
import org.asyndgan.base.Seed;
import org.asyndgan.cli.dataset.SyntheticFolder;
import org.asyndgan.cli.plan.LocalData;
import org.asyndgan.cli.plan.RunFolder;
import org.asyndgan.cli.progress.LogFile;
import org.asyndgan.cli.progress.Screen;
import org.asyndgan.cli.run.WorkerCommands;
import org.asyndgan.imaging.dataset.TrainingSample;
import org.asyndgan.imaging.image.PackedLabels;
import org.asyndgan.nn.backend.Engine;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.runtime.checkpoint.NetworkFile;
import org.asyndgan.segmentation.algorithm.RoundResult;
import org.asyndgan.segmentation.algorithm.SyntheticReference;
import org.asyndgan.segmentation.evaluation.TextTable;
import org.asyndgan.segmentation.evaluation.Utility;
import org.asyndgan.segmentation.worker.SegmentationTrainer;
import org.asyndgan.unet.ModelFiles;
import org.asyndgan.unet.RoundSchedule;
import org.asyndgan.unet.SegmentationTraining;
import org.asyndgan.unet.TrainingSet;
import org.asyndgan.unet.UNetScore;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code asyndgan rounds}: compares the final model with its alternatives, for equal numbers of steps. */
@Command(
        name = "rounds",
        description = {
            "Compares the final model of a finished run with FedAvg from random weights, and with a U-Net on all real images. Both take as many steps as the trainer and all sites together.",
            "If the run has had no rounds, they are run now, through Kafka. Finished U-Nets are kept in the run's folder."
        },
        footer = "  ./asyndgan rounds --run demo --noise")
public final class RoundsCommand implements Runnable {

    @Spec
    private CommandSpec spec;

    @Option(names = "--run", required = true, paramLabel = "NAME", description = "Name of the run.")
    private String name;

    @Option(names = "--runs", paramLabel = "DIR", description = "Folder that contains the runs (${DEFAULT-VALUE}).")
    private Path runs = Path.of("runs");

    @Option(names = "--noise", description = "Repeats the rounds with noise in place of the synthetic images.")
    private boolean isNoise;

    @Option(
            names = "--relabel",
            description = "Also trains a U-Net on the synthetic images with the final model's labels.")
    private boolean relabels;

    @Option(
            names = "--hostile",
            paramLabel = "SITE",
            description = "Instead repeats the rounds in this process, with this site hostile beside the next two.")
    private Optional<String> hostile = Optional.empty();

    @Override
    public void run() {
        LogFile.anywhere();
        Engine.useThreads(1);
        RunFolder folder = RunFolder.existing(runs, name);
        RunSettings run = folder.run();
        List<TrainingSample> generated = SyntheticFolder.of(folder.path()).samples();
        List<TrainingSample> samples = isNoise ? noise(generated) : generated;
        try (Screen screen = Screen.open()) {
            screen.stage("The rounds at the sites");
            Path trainer = (isNoise ? RepeatedRounds.run(folder, "rounds-noise", samples) : withRounds(folder))
                    .stateOf(WorkerCommands.SEGMENTER);
            RoundResult result = RoundResult.read(trainer.resolve(SegmentationTrainer.ROUNDS_FILE));
            result.warnings().forEach(screen::note);
            result.results().forEach(screen::note);

            LocalData data = LocalData.of(folder);
            if (hostile.isPresent()) {
                FloatTensor synthetic = weightsIn(trainer.resolve(ModelFiles.NETWORK), run);
                RunSettings withRounds = RepeatedRounds.withRounds(run);
                var reference = new SyntheticReference(withRounds, samples);
                var trial = new HostileTrial(withRounds, data, synthetic, reference, result);
                screen.result(trial.table(indexOf(hostile.get(), data), screen)
                        .markdown()
                        .lines()
                        .toList());
                return;
            }
            List<UNetScore> scores = withAlternatives(trainer, folder, data, screen);
            screen.result(Utility.of(scores).tables().get(0).markdown().lines().toList());
            screen.result(
                    GainTable.of(scores, data.siteNames()).markdown().lines().toList());
            if (relabels) {
                UNetScore fresh = score(
                        TrainingSet.ASYNDGAN,
                        relabelled(run, samples, trainer),
                        run,
                        data,
                        trainer.resolve("relabelled"),
                        screen);
                screen.result(List.of("With the final model's labels, the synthetic images give Dice "
                        + TextTable.decimal(fresh.dice(), 3) + "."));
            }
        }
    }

    private int indexOf(String site, LocalData data) {
        if (!data.siteNames().contains(site)) {
            throw new ParameterException(
                    spec.commandLine(),
                    "--hostile " + site + " is not in the run. Choose from " + String.join(", ", data.siteNames())
                            + ".");
        }
        return data.siteNames().indexOf(site);
    }

    /** Returns the run if it has a final model, and otherwise one that repeats its rounds. */
    private static RunFolder withRounds(RunFolder folder) {
        return Files.exists(folder.path().resolve(ModelFiles.FINAL))
                ? folder
                : RepeatedRounds.run(
                        folder, "rounds", SyntheticFolder.of(folder.path()).samples());
    }

    /** The scores in a trainer's state folder, and those of FedAvg and of all real images with as many steps as its final model. */
    static List<UNetScore> withAlternatives(Path trainer, RunFolder folder, LocalData data, Screen screen) {
        RunSettings run = folder.run();
        RunSettings longer = run.with(
                "segmentation.steps", RoundSchedule.totalSteps(run, data.sites().size()));
        List<UNetScore> scores = new ArrayList<>(data.scoresIn(trainer));
        scores.add(score(TrainingSet.FEDAVG, List.of(), run, data, folder.path().resolve("baselines"), screen));
        scores.add(score(
                TrainingSet.REAL_ALL, List.of(), longer, data, folder.path().resolve("baselines-long"), screen));
        return scores;
    }

    private static UNetScore score(
            TrainingSet set,
            List<TrainingSample> synthetic,
            RunSettings run,
            LocalData data,
            Path cache,
            Screen screen) {
        screen.stage("U-Net on " + set.name());
        return data.baselines(run, cache)
                .score(
                        set,
                        synthetic,
                        step -> screen.progress(
                                "steps", step, run.segmentation().steps(), ""));
    }

    private static List<TrainingSample> noise(List<TrainingSample> samples) {
        return new LazyList<>(samples.size(), i -> {
            SplittableRandom random = new Seed(i).at("noise").random();
            TrainingSample sample = samples.get(i);
            return sample.withImage(FloatTensor.generate(
                            p -> random.nextDouble(-1, 1), sample.image().shape()))
                    .inEightBits();
        });
    }

    private static List<TrainingSample> relabelled(RunSettings run, List<TrainingSample> samples, Path trainer) {
        try (var model = SegmentationTraining.finished(run, weightsIn(RunFolder.findModel(trainer), run), samples)) {
            List<PackedLabels> labels = samples.stream()
                    .map(sample -> PackedLabels.of(
                            model.predict(List.of(sample.image())).get(0)))
                    .toList();
            return new LazyList<>(
                    samples.size(),
                    i -> new TrainingSample(
                            samples.get(i).image(), labels.get(i).unpack()));
        }
    }

    private static FloatTensor weightsIn(Path file, RunSettings run) {
        try {
            return SegmentationTraining.weightsIn(NetworkFile.read(file), run);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
