package org.asyndgan.lab.experiment;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.apache.commons.math3.stat.StatUtils;
import org.asyndgan.base.LockFile;
import org.asyndgan.cli.Asyndgan;
import org.asyndgan.cli.progress.LogFile;
import org.asyndgan.cli.progress.Screen;
import org.asyndgan.cli.run.LocalRun;
import org.asyndgan.cli.run.WorkerCommands;
import org.asyndgan.lab.experiment.StageImages.Stage;
import org.asyndgan.nn.backend.Engine;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.runs.plan.LocalData;
import org.asyndgan.runs.plan.RunFolder;
import org.asyndgan.runs.plan.Scoring;
import org.asyndgan.segmentation.evaluation.Comparison;
import org.asyndgan.segmentation.evaluation.TextTable;
import org.asyndgan.segmentation.evaluation.Utility;
import org.asyndgan.unet.ModelFiles;
import org.asyndgan.unet.RoundSchedule;
import org.asyndgan.unet.TrainingSet;
import org.asyndgan.unet.TrainingSet.Kind;
import org.asyndgan.unet.UNetScore;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code asyndgan quality}: scores local runs against their alternatives, or stage by stage. */
@Command(
        name = "quality",
        description = {
            "Prints the README's table for finished runs: their synthetic images and final model beside single sites, FedAvg and all real images. If Python has MONAI, its U-Nets score the exported files too. All results are kept in each run's folder.",
            "With --data, it first trains or resumes the README's runs, which takes many hours. The exit code is then 1 if a run fails, or if the Dice of its synthetic images or of its final model is more than 0.03 below the README's, or if our ratio of synthetic to real Dice is more than 0.03 above MONAI's."
        },
        footer = {
            "  ./asyndgan quality --run demo",
            "  ./asyndgan quality --run demo --stages NEW_MASKS,REFINER --seeds 2",
            "  ./asyndgan quality --data DATA --runs runs/release"
        })
public final class QualityCommand implements Callable<Integer> {

    private static final List<String> HEADER =
            List.of("data", "median site", "best site", "synthetic images", "final model", "FedAvg", "all real images");

    @Option(
            names = "--run",
            paramLabel = "NAME",
            split = ",",
            description = "Names of the runs. Default: the README's.")
    private List<String> names =
            RecordedResult.ALL.stream().map(RecordedResult::run).toList();

    @Option(
            names = "--runs",
            paramLabel = "DIR",
            description = "Folder that contains the runs (${DEFAULT-VALUE}). With --data, each build needs its own.")
    private Path runs = Path.of("runs");

    @Option(
            names = "--data",
            paramLabel = "DIR",
            description = "Folder with the data sets that docs/experiments.md lists. The demo reads nothing from it.")
    private Path data;

    @Option(
            names = "--stages",
            paramLabel = "STAGE",
            split = ",",
            description =
                    "Instead scores the images of these stages, and writes their contact sheets: ${COMPLETION-CANDIDATES}.")
    private List<Stage> stages = List.of();

    @Option(
            names = "--seeds",
            paramLabel = "N",
            description =
                    "U-Nets per stage, and MONAI's per training set; 0 trains none of those. Default: 3 with --data, else 1.")
    private Integer givenSeeds;

    @Option(
            names = "--generator-samples",
            paramLabel = "N",
            description = "Images that the generator makes for each stage. Default: as in the run.")
    private Integer samples;

    @Option(
            names = "--segmentation-steps",
            paramLabel = "N",
            description = "Training steps of each stage's U-Nets. Default: as in the run.")
    private Long steps;

    @Option(
            names = "--steer",
            paramLabel = "NAME=VALUE",
            split = ",",
            description = "Changes the stage STEERED. Default: " + SteeringSettings.DEFAULTS + ".")
    private Map<String, Double> steering = new HashMap<>();

    private final List<List<String>> rows = new ArrayList<>();
    private final List<List<String>> ratioRows = new ArrayList<>();

    @Override
    public Integer call() {
        if (seeds() < 0) {
            throw new IllegalArgumentException("--seeds " + seeds() + " must be 0 or more");
        }
        if (stages.isEmpty() && (samples != null || steps != null)) {
            throw new IllegalArgumentException("--generator-samples and --segmentation-steps need --stages");
        }
        if (!steering.isEmpty() && !stages.contains(Stage.STEERED)) {
            throw new IllegalArgumentException("--steer changes only the stage STEERED; add --stages STEERED");
        }
        if (!stages.isEmpty() && data != null) {
            throw new IllegalArgumentException("--stages scores finished runs; leave out --data");
        }
        if (data != null) {
            return trainAndCompare();
        }
        if (stages.isEmpty()) {
            Optional<Monai> monai = findMonai();
            names.forEach(name -> compare(name, monai));
            if (seeds() > 0 && monai.isEmpty()) {
                System.out.println("\n" + Monai.HOW_TO_INSTALL);
            }
        } else {
            names.forEach(this::scoreStages);
        }
        return 0;
    }

    /** One seed's ratio varies by about as much as the tolerance of --data. */
    private int seeds() {
        return givenSeeds != null ? givenSeeds : data != null ? 3 : 1;
    }

    private Optional<Monai> findMonai() {
        return seeds() == 0 ? Optional.empty() : Monai.find();
    }

    private int trainAndCompare() {
        List<String> failures = new ArrayList<>();
        List<RecordedResult> chosen = names.stream().map(this::find).toList();
        BuildStamp.ofClassPath().claim(runs);
        Optional<Monai> monai = findMonai();
        if (seeds() > 0 && monai.isEmpty()) {
            throw new IllegalStateException(Monai.HOW_TO_INSTALL + " To leave out their check, add --seeds 0.");
        }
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
                Compared compared = compare(recorded.run(), monai);
                List<UNetScore> scores = compared.scores();
                failures.addAll(recorded.losses(median(scores, Kind.ASYNDGAN), median(scores, Kind.FINAL)));
                failures.addAll(compared.overstatements());
            }
            failures.forEach(System.out::println);
        }
        return failures.isEmpty() ? 0 : 1;
    }

    private RecordedResult find(String name) {
        RecordedResult recorded = RecordedResult.ALL.stream()
                .filter(one -> one.run().equals(name))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("--run " + name + " is unknown; choose from "
                        + RecordedResult.ALL.stream().map(RecordedResult::run).toList()));
        if (!recorded.isDemo() && !Files.isDirectory(data.resolve(recorded.folder()))) {
            throw new IllegalArgumentException("There is no folder " + data.resolve(recorded.folder())
                    + "; add that data set, or leave its row out with --run");
        }
        return recorded;
    }

    private RunFolder folderOf(RecordedResult recorded) {
        return new RunFolder(runs.resolve(recorded.run()));
    }

    private int train(RecordedResult recorded) {
        List<String> line = new ArrayList<>(
                recorded.isDemo() ? List.of("demo") : List.of("train", "--data=" + data.resolve(recorded.folder())));
        line.addAll(List.of("--run=" + recorded.run(), "--runs=" + runs));
        line.addAll(recorded.flags());
        if (Files.exists(folderOf(recorded).settings())) {
            line.add("--resume");
        }
        return Asyndgan.commandLine().execute(line.toArray(String[]::new));
    }

    private void scoreStages(String name) {
        RunFolder folder = RunFolder.existing(runs, name);
        RunSettings run = samples == null ? folder.run() : folder.run().with("generator.samples", samples);
        run = steps == null ? run : run.with("segmentation.steps", steps);
        if (run.draftSteps() == 0) {
            throw new IllegalArgumentException(
                    "Run " + name + " has no draft, and so only one stage; leave out --stages");
        }
        LogFile.anywhere();
        Engine.useThreads(1);
        try (Screen screen = Screen.open()) {
            screen.stage("Run " + name);
            new StageScores(folder, LocalData.of(folder), run, seeds(), SteeringSettings.of(steering))
                    .tables(stages, screen)
                    .forEach(table -> print(table, screen));
        }
    }

    /** Prints a run's details and all rows so far, because the next row may take hours. */
    private Compared compare(String name, Optional<Monai> monai) {
        RunFolder folder = RunFolder.existing(runs, name);
        LogFile.anywhere();
        Engine.useThreads(folder.threads().orElse(1));
        LockFile lock = RunFolder.lock(runs, name);
        try (lock;
                Screen screen = Screen.open()) {
            screen.stage("Run " + name);
            LocalData local = LocalData.of(folder);
            List<UNetScore> scores = withAlternatives(folder, local, screen);
            rows.add(row(name, scores));
            print(Utility.of(scores).tables().get(0), screen);
            print(GainTable.of(scores, local.siteNames()), screen);
            print(new TextTable(HEADER, rows), screen);
            if (monai.isEmpty()) {
                return new Compared(scores, List.of());
            }
            double real = realDice(folder, local, screen);
            screen.stage("MONAI's U-Nets");
            var ratios = new Ratios(
                    name, median(scores, Kind.ASYNDGAN), real, monai.get().score(folder, seeds(), screen::note));
            ratioRows.addAll(ratios.rows());
            print(new TextTable(Ratios.HEADER, ratioRows), screen);
            return new Compared(scores, ratios.overstatements());
        }
    }

    /** The Dice that {@code train} divides by: that of all real images with as many steps as the synthetic ones. */
    private static double realDice(RunFolder folder, LocalData data, Screen screen) {
        RunSettings run = folder.run();
        TrainingSet all = Scoring.ALL_REAL.baselines(data.siteNames()).getFirst();
        return score(all, data.baselines(run, folder.path().resolve("baselines")), run, screen)
                .dice();
    }

    /** The run's own scores, those of its single sites, and those of FedAvg and all real images with as many steps as its final model. */
    private static List<UNetScore> withAlternatives(RunFolder folder, LocalData data, Screen screen) {
        RunSettings run = folder.run();
        RunSettings longer = run.with(
                "segmentation.steps", RoundSchedule.totalSteps(run, data.sites().size()));
        List<UNetScore> scores = new ArrayList<>(data.scoresIn(folder.stateOf(WorkerCommands.SEGMENTER)));
        scores.add(score(
                TrainingSet.REAL_ALL, data.baselines(longer, folder.path().resolve("baselines-long")), longer, screen));
        Comparison usual = data.baselines(run, folder.path().resolve("baselines"));
        scores.add(score(TrainingSet.FEDAVG, usual, run, screen));
        for (TrainingSet own : TrainingSet.of(Kind.OWN, data.siteNames())) {
            Path file =
                    ModelFiles.ofSite(folder.state(), run.name(), own.owner()).resolve(ModelFiles.OWN);
            scores.add(usual.scoreOwn(own, file).orElseGet(() -> score(own, usual, run, screen)));
        }
        return scores;
    }

    private static UNetScore score(TrainingSet set, Comparison comparison, RunSettings run, Screen screen) {
        screen.stage("U-Net on " + set.name());
        return comparison.score(
                set,
                List.of(),
                step -> screen.progress("steps", step, run.segmentation().steps(), ""));
    }

    private static void print(TextTable table, Screen screen) {
        screen.result(table.markdown().lines().toList());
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

    private record Compared(List<UNetScore> scores, List<String> overstatements) {}
}
