package org.asyndgan.lab.experiment;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.TreeMap;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.commons.math3.util.MathArrays;
import org.asyndgan.base.EvenlySpaced;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.base.FolderTree;
import org.asyndgan.base.LazyList;
import org.asyndgan.base.OnExit;
import org.asyndgan.base.Progress;
import org.asyndgan.cli.progress.Screen;
import org.asyndgan.generator.algorithm.dataset.GeneratorFile;
import org.asyndgan.imaging.image.Resize;
import org.asyndgan.imaging.image.TrainingSample;
import org.asyndgan.imaging.layout.SiteFolder;
import org.asyndgan.imaging.patients.Split;
import org.asyndgan.lab.experiment.StageImages.Stage;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.runs.plan.LocalData;
import org.asyndgan.runs.plan.RunFolder;
import org.asyndgan.runs.report.ContactSheet;
import org.asyndgan.runs.report.Sections;
import org.asyndgan.segmentation.evaluation.ResultFolder;
import org.asyndgan.segmentation.evaluation.TextTable;
import org.asyndgan.unet.SegmentationTraining;
import org.asyndgan.unet.TestSet;
import org.asyndgan.unet.TrainingSet;

/**
 * Finds the stage at which a run's images lose their value, by training U-Nets on the images of each.
 *
 * @param run the run's settings, of which the size of the data set may be changed
 * @param seeds the number of U-Nets per stage, which share its images. The first has the run's seed
 */
record StageScores(RunFolder folder, LocalData data, RunSettings run, int seeds, SteeringSettings steering) {

    private static final List<String> HEADER =
            List.of("stage", "seed", "Dice on test patients", "on training patients");
    private static final List<String> INDEPENDENT_HEADER =
            List.of("stage", "network", "Dice on test patients", "ratio to real cases");

    private static final int MAX_SCORED_CASES_PER_SITE = 80;
    private static final int SHEET_ROWS = 3;
    private static final int SHEET_CASES = 9;

    /** Scores these stages, and writes a contact sheet of each into the run's folder. */
    List<TextTable> tables(List<Stage> stages, Screen screen) {
        GeneratorFile generator = GeneratorFile.read(RunFolder.findResult(folder.path(), GeneratorFile.NAME));
        var images = new StageImages(folder, data, generator, run, generator.sites(), steering);
        List<List<String>> rows = new ArrayList<>();
        var intensities = new StageIntensities(data, run);
        Optional<Monai> monai = seeds == 0 ? Optional.empty() : Monai.find();
        if (seeds > 0 && monai.isEmpty()) {
            screen.note(Monai.HOW_TO_INSTALL);
        }
        List<List<String>> independent = new ArrayList<>();
        OptionalDouble realDifference = OptionalDouble.empty();
        for (Stage stage : stages) {
            screen.stage("Stage " + stage);
            StageCases generated = images.of(stage);
            intensities.add(stage, generated);
            List<List<TrainingSample>> cases = generated.volumes();

            new ResultFolder(folder.path())
                    .write(
                            "stages/" + stage + ".png",
                            file -> ContactSheet.write(file, planes(cases), SHEET_ROWS, run));
            if (cases.stream().anyMatch(slices -> slices.size() > 1)) {
                if (realDifference.isEmpty()) {
                    realDifference = OptionalDouble.of(
                            sliceDifference(images.of(Stage.REAL).volumes()));
                }
                double ratio = sliceDifference(cases) / realDifference.getAsDouble();
                screen.note(
                        "Neighbouring slices differ " + TextTable.decimal(ratio, 2) + " times as much as real ones.");
            }
            rows.addAll(rows(stage, cases, screen));
            monai.ifPresent(judge -> independent.addAll(independentRows(judge, stage, generated, generator, screen)));
        }
        return Stream.of(
                        intensities.table(),
                        new TextTable(HEADER, rows),
                        new TextTable(INDEPENDENT_HEADER, independent))
                .filter(table -> !table.rows().isEmpty())
                .toList();
    }

    /** The files are deleted again, because those of the first stages are real images that look like a data set. */
    private List<List<String>> independentRows(
            Monai monai, Stage stage, StageCases cases, GeneratorFile generator, Screen screen) {
        Path export = folder.path().resolve("stages").resolve(stage.name());
        FolderTree.discard(export);
        try (var _ = new OnExit(() -> FolderTree.discard(export))) {
            cases.export(export, run, generator);
            return monai.score(folder, export, seeds, screen::note).stream()
                    .map(score -> row(stage, score.name(), new double[] {score.syntheticDice(), score.ratio()}))
                    .toList();
        }
    }

    /** Cuts evenly spaced cases in each of their planes. The side views are stretched to squares. */
    private List<List<TrainingSample>> planes(List<List<TrainingSample>> cases) {
        var square = new Resize(run.image().size(), run.image().size());
        Map<Integer, List<TrainingSample>> planes = new TreeMap<>();
        for (List<TrainingSample> slices : EvenlySpaced.of(cases, SHEET_CASES)) {
            List<TrainingSample> cuts = Sections.of(
                    slices, slices.stream().map(TrainingSample::labels).toList(), 1);
            for (int plane = 0; plane < cuts.size(); plane++) {
                planes.computeIfAbsent(plane, first -> new ArrayList<>())
                        .add(cuts.get(plane).transformed(square::of, square::of));
            }
        }
        return List.copyOf(planes.values());
    }

    /** The mean absolute difference between the neighbouring slices of volumes. */
    static double sliceDifference(List<List<TrainingSample>> volumes) {
        var differences = new DoubleSummaryStatistics();
        for (List<TrainingSample> volume : volumes) {
            for (int z = 1; z < volume.size(); z++) {
                FloatTensor change =
                        volume.get(z).image().plus(-1, volume.get(z - 1).image());
                IntStream.range(0, change.size()).forEach(i -> differences.accept(Math.abs(change.at(i))));
            }
        }
        return differences.getAverage();
    }

    private List<List<String>> rows(Stage stage, List<List<TrainingSample>> cases, Screen screen) {
        List<List<String>> rows = new ArrayList<>();
        List<double[]> scores = new ArrayList<>();
        for (int i = 0; i < seeds; i++) {
            long seed = run.seed() + i;
            scores.add(dice(LazyList.concat(cases), seed));
            rows.add(row(stage, Long.toString(seed), scores.get(i)));
            screen.note(String.join(", ", rows.get(i)));
        }
        if (seeds > 1) {
            double[] sums = scores.stream().reduce(MathArrays::ebeAdd).orElseThrow();
            rows.add(row(stage, "mean", MathArrays.scale(1.0 / seeds, sums)));
        }
        return rows;
    }

    private static List<String> row(Stage stage, String name, double[] dice) {
        return Stream.concat(
                        Stream.of(stage.name(), name),
                        DoubleStream.of(dice).mapToObj(value -> TextTable.decimal(value, 3)))
                .toList();
    }

    /** Trains one U-Net, and returns its scores in the order of the header. */
    private double[] dice(List<TrainingSample> samples, long seed) {
        try (var uNet = new SegmentationTraining(run.with("seed", seed), List.of())) {
            uNet.learnFrom(samples);
            uNet.finish(
                    steps -> Progress.report("steps", steps, run.segmentation().steps()));
            List<SiteFolder> trainingPatients = data.sites().stream()
                    .map(StageScores::testingOnTrainingCases)
                    .toList();
            return new double[] {
                uNet.score(TrainingSet.ASYNDGAN, new TestSet(run, data.folder().sites()))
                        .dice(),
                uNet.score(TrainingSet.ASYNDGAN, new TestSet(run, trainingPatients))
                        .dice()
            };
        }
    }

    /** A U-Net from generated images has not seen these either, and choosing by them leaves the test patients alone. */
    private static SiteFolder testingOnTrainingCases(SiteFolder site) {
        return site.withCases(EvenlySpaced.of(site.cases(Split.TRAIN), MAX_SCORED_CASES_PER_SITE).stream()
                .map(files -> files.with(Split.TEST))
                .toList());
    }
}
