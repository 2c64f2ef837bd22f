package org.asyndgan.lab.experiment;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.asyndgan.base.EvenlySpaced;
import org.asyndgan.base.LazyList;
import org.asyndgan.base.Progress;
import org.asyndgan.cli.plan.LocalData;
import org.asyndgan.cli.plan.RunFolder;
import org.asyndgan.cli.progress.LogFile;
import org.asyndgan.cli.progress.Screen;
import org.asyndgan.cli.report.ContactSheet;
import org.asyndgan.generator.algorithm.dataset.GeneratorFile;
import org.asyndgan.imaging.dataset.SiteFolder;
import org.asyndgan.imaging.dataset.Split;
import org.asyndgan.imaging.dataset.TrainingSample;
import org.asyndgan.lab.experiment.StageImages.Stage;
import org.asyndgan.nn.backend.Engine;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.SiteId;
import org.asyndgan.segmentation.evaluation.ResultFolder;
import org.asyndgan.segmentation.evaluation.TextTable;
import org.asyndgan.unet.SegmentationTraining;
import org.asyndgan.unet.TestSet;
import org.asyndgan.unet.TrainingSet;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code asyndgan stages}: finds the stage at which a run's images lose their value. */
@Command(
        name = "stages",
        description = {
            "Trains a U-Net on the images of each stage of a finished run, and scores it on real patients and on fresh images of that stage. A U-Net that is much better on the fresh images has found a shortcut.",
            "Writes a contact sheet for each stage into the run's folder."
        },
        footer = "  ./asyndgan stages --run demo --only DENOISERS,REFINER")
public final class StagesCommand implements Runnable {

    /** One in this many cases of a stage is held out. */
    private static final int CASES_PER_FRESH_CASE = 10;

    private static final int MAX_FRESH_IMAGES = 200;
    private static final int MAX_SCORED_CASES_PER_SITE = 80;
    private static final int SHEET_ROWS = 5;

    @Option(names = "--run", required = true, paramLabel = "NAME", description = "Name of the run.")
    private String name;

    @Option(names = "--runs", paramLabel = "DIR", description = "Folder that contains the runs (${DEFAULT-VALUE}).")
    private Path runs = Path.of("runs");

    @Option(
            names = "--only",
            paramLabel = "STAGE",
            split = ",",
            description = "${COMPLETION-CANDIDATES}. Default: all.")
    private List<Stage> stages = List.of(Stage.values());

    @Option(
            names = "--styles",
            paramLabel = "SITE",
            split = ",",
            description = "Generates only these sites' masks and styles.")
    private List<String> styles = List.of();

    @Option(
            names = "--generator-samples",
            paramLabel = "N",
            description = "Images that the generator makes for each stage. Default: as in the run.")
    private Integer samples;

    @Option(
            names = "--segmentation-steps",
            paramLabel = "N",
            split = ",",
            description = "Trains one U-Net for each of these lengths. Default: as in the run.")
    private List<Long> lengths = List.of();

    @Override
    public void run() {
        LogFile.anywhere();
        Engine.useThreads(1);
        RunFolder folder = RunFolder.existing(runs, name);
        RunSettings run = samples == null ? folder.run() : folder.run().with("generator.samples", samples);
        if (run.draftSteps() == 0) {
            throw new IllegalArgumentException("Run " + name + " has no draft, and so only one stage; use compare");
        }
        List<RunSettings> uNets = lengths.isEmpty()
                ? List.of(run)
                : lengths.stream()
                        .map(steps -> run.with("segmentation.steps", steps))
                        .toList();
        GeneratorFile generator = GeneratorFile.read(RunFolder.findResult(folder.path(), GeneratorFile.NAME));
        List<SiteId> sites = styles.isEmpty()
                ? generator.sites()
                : styles.stream().map(site -> generator.style(site).site()).toList();
        try (Screen screen = Screen.open()) {
            LocalData data = LocalData.of(folder);
            var images = new StageImages(folder, data, generator, run, sites);
            List<List<String>> rows = new ArrayList<>();
            for (Stage stage : stages) {
                screen.stage("Stage " + stage);
                List<List<TrainingSample>> cases = images.of(stage);
                List<TrainingSample> shown = EvenlySpaced.of(LazyList.concat(cases), MAX_FRESH_IMAGES);
                new ResultFolder(folder.path())
                        .write(
                                "stages/" + stage + ".png",
                                file -> ContactSheet.write(file, List.of(shown), SHEET_ROWS, run));
                for (RunSettings uNet : uNets) {
                    List<String> row = row(stage, uNet, cases, data);
                    screen.note(String.join(", ", row));
                    rows.add(row);
                }
            }
            List<String> header = List.of(
                    "stage", "steps", "Dice on test patients", "on training patients", "on fresh images, pooled");
            screen.result(new TextTable(header, rows).markdown().lines().toList());
        }
    }

    private static List<String> row(Stage stage, RunSettings run, List<List<TrainingSample>> cases, LocalData data) {
        List<List<TrainingSample>> training = new ArrayList<>();
        List<List<TrainingSample>> fresh = new ArrayList<>();
        for (int i = 0; i < cases.size(); i++) {
            (i % CASES_PER_FRESH_CASE == 0 ? fresh : training).add(cases.get(i));
        }
        try (var uNet = new SegmentationTraining(run, List.of())) {
            uNet.learnFrom(LazyList.concat(training));
            while (!uNet.isFinished()) {
                uNet.step();
                Progress.report("steps", uNet.steps(), run.segmentation().steps());
            }
            List<SiteFolder> trainingPatients = data.sites().stream()
                    .map(StagesCommand::testingOnTrainingCases)
                    .toList();
            return List.of(
                    stage.name(),
                    Long.toString(uNet.steps()),
                    TextTable.decimal(
                            uNet.score(
                                            TrainingSet.ASYNDGAN,
                                            new TestSet(run, data.folder().sites()))
                                    .dice(),
                            3),
                    TextTable.decimal(
                            uNet.score(TrainingSet.ASYNDGAN, new TestSet(run, trainingPatients))
                                    .dice(),
                            3),
                    TextTable.decimal(uNet.diceOf(EvenlySpaced.of(LazyList.concat(fresh), MAX_FRESH_IMAGES)), 3));
        }
    }

    /** A U-Net from generated images has not seen these either, and choosing by them leaves the test patients alone. */
    private static SiteFolder testingOnTrainingCases(SiteFolder site) {
        return site.withCases(EvenlySpaced.of(site.cases(Split.TRAIN), MAX_SCORED_CASES_PER_SITE).stream()
                .map(files -> files.with(Split.TEST))
                .toList());
    }
}
