package org.asyndgan.lab.experiment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import java.awt.image.BufferedImage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongConsumer;
import java.util.stream.IntStream;
import javax.imageio.ImageIO;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.imaging.dataset.DatasetFolder;
import org.asyndgan.imaging.dataset.SiteDataset;
import org.asyndgan.imaging.dataset.TrainingSample;
import org.asyndgan.imaging.image.Dihedral;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.imaging.inspect.DatasetSummary;
import org.asyndgan.lab.experiment.SyntheticSources.GanResult;
import org.asyndgan.nn.backend.Engine;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.segmentation.algorithm.SegmentationData;
import org.asyndgan.segmentation.algorithm.TrainingSet;
import org.asyndgan.segmentation.algorithm.UNetScore;
import org.asyndgan.segmentation.evaluation.Comparison;
import org.asyndgan.segmentation.evaluation.ExperimentSettings;
import org.asyndgan.segmentation.evaluation.ResultFolder;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("long")
class ExperimentTest {

    @TempDir
    private Path folder;

    private final RecordingObserver observer = new RecordingObserver();
    private RunSettings run = RunSettings.fromJson(
            """
            {"mode": "SYNC", "steps": 2, "image": {"size": 16}, "draft": {"width": 4},
             "generator": {"width": 4, "blocks": 1, "dropout": 0.5},
             "discriminator": {"width": 4, "augmented": true},
             "segmentation": {"steps": 2, "batchSize": 2, "width": 4, "depth": 1}}
            """);
    private List<String> sites = List.of();
    private List<Integer> target = List.of(255);
    private Optional<Double> epsilon = Optional.empty();

    @BeforeEach
    void writeImages() {
        Engine.useThreads(1);
        TestSites.write(folder.resolve("data"), "east", 5);
        TestSites.write(folder.resolve("data"), "west", 5);
    }

    @Test
    void trainsOnEverySetOnceAndShowsThemAll() throws IOException {
        List<UNetScore> scores = run("a", 1, "all");

        // 4 of each site's 5 cases train.
        assertThat(scores)
                .extracting(UNetScore::name, UNetScore::samples)
                .containsExactly(
                        tuple("real-all", 8),
                        tuple("real-east", 4),
                        tuple("real-west", 4),
                        tuple("fedavg", 8),
                        tuple("draft", 32),
                        tuple("with-real-masks", 32),
                        tuple("syn-all", 32),
                        tuple("asyndgan", 32),
                        tuple("asyndgan+real-east", 36),
                        tuple("asyndgan+real-west", 36),
                        tuple("real-all+real-east", 12),
                        tuple("real-all+real-west", 12));
        assertThat(scores).allSatisfy(score -> assertThat(score.dice()).isBetween(0.0, 1.0));
        assertThat(observer.stages()).hasSize(12 + 2).doesNotHaveDuplicates();
        assertThat(folder.resolve("a/report.html"))
                .content()
                .contains(
                        "site west, both",
                        "examples: pooled generator",
                        "alt=\"real and synthetic images\"",
                        "</html>");
        assertThat(Files.readAllLines(folder.resolve("a/table.csv"))).hasSize(13);
        assertThat(folder.resolve("a/sheets/asyndgan-seed1.png")).isNotEmptyFile();
        // A mask or image has 256 bytes, and a gradient 8 more: 4 masks and 2 gradients, 2 images, 32 samples.
        assertThat(folder.resolve("a/traffic.csv"))
                .content()
                .contains("east,asyndgan,2,1552,512,16384\n", "east,fedavg,1,");
    }

    @Test
    void anAsyncRunLosesNoBatch() {
        run = run.with(Map.of("mode", "ASYNC", "steps", 40, "generator.realMasks", true));
        SiteDataset east = SiteDataset.load(data().sites().get(0), run.classTable(), run.dataset());

        try (var training = new InProcessTraining(run, List.of(east))) {
            training.runTo(40);

            // An image has 256 bytes, and up to three batches are open at the end.
            assertThat(training.exchanged().get("east").received()).isBetween(40 * 256L, 43 * 256L);
        }
    }

    @Test
    void givesTheSameGeneratorThePatientsOwnMasks() {
        SyntheticSources sources = sources(TrainingSet.REAL_MASKS, TrainingSet.ASYNDGAN);
        List<LabelMap> real =
                SegmentationData.load(run, data().sites(), List.of("east", "north", "west")).training().stream()
                        .map(TrainingSample::labels)
                        .flatMap(mask -> IntStream.range(0, 8).mapToObj(turn -> new Dihedral(turn).of(mask)))
                        .toList();

        assertThat(sources.synthetic(TrainingSet.REAL_MASKS, "", observer))
                .hasSize(25)
                .allMatch(sample -> real.contains(sample.labels()));
        assertThat(sources.synthetic(TrainingSet.ASYNDGAN, "", observer))
                .anyMatch(sample -> !real.contains(sample.labels()));
        assertThat(observer.stages()).containsExactly(": GAN asyndgan");
    }

    private SyntheticSources sources(TrainingSet... sets) {
        TestSites.write(folder.resolve("data"), "north", 8);
        run = run.with("generator.samples", 25);
        var settings =
                new ExperimentSettings(run, data(), DatasetSummary.of(data()), List.of(), List.of(), Optional.empty());
        return new SyntheticSources(
                settings, results("a"), SegmentationData.load(run, data().sites(), settings.sites()), List.of(sets));
    }

    @Test
    void draftsTheMasksOfTheGansDataSet() {
        SyntheticSources sources = sources(TrainingSet.DRAFT, TrainingSet.ASYNDGAN);

        List<TrainingSample> drafts = sources.synthetic(TrainingSet.DRAFT, "", observer);

        assertThat(drafts)
                .extracting(TrainingSample::labels)
                .hasSize(25)
                .isEqualTo(sources.synthetic(TrainingSet.ASYNDGAN, "", observer).stream()
                        .map(TrainingSample::labels)
                        .toList());
        for (TrainingSample sample : drafts) {
            FloatTensor means = sample.classMeans();
            assertThat(LabelMap.generate(16, 16, 2, p -> means.at(p) > 0 ? 1 : 0))
                    .isEqualTo(sample.labels());
        }
    }

    @Test
    void skipsFinishedGansAndUNets() {
        run("a", 1, "real-east", "asyndgan");
        observer.stages().clear();

        run("a", 1, "real-east", "asyndgan", "asyndgan+real-west");

        assertThat(observer.stages()).containsExactly("seed 1: U-Net on asyndgan+real-west");
    }

    @Test
    void givesTheSameResultWhateverElseIsTrained() {
        List<UNetScore> alone = run("a", 2, "asyndgan");

        assertThat(run("b", 2, "real-all", "draft", "with-real-masks", "syn-all", "asyndgan"))
                .containsAll(alone);
        assertThat(alone).hasSize(2).doesNotHaveDuplicates();
    }

    @Test
    void fineTunesTheSameUNetWhetherItsPretrainingIsReusedOrRepeated() {
        run("a", 1, "real-east", "asyndgan", "asyndgan+real-east");
        run("b", 1, "asyndgan+real-east");

        List<Double> both = losses("a", "asyndgan+real-east");
        assertThat(both).isEqualTo(losses("b", "asyndgan+real-east")).hasSize(2);
        // Both see the same first batch, so only their initial weights can explain the difference.
        assertThat(both.get(0)).isNotEqualTo(losses("a", "real-east").get(0));
    }

    private List<Double> losses(String out, String set) {
        return results(out)
                .find("unets/" + set + "-seed1.json", Comparison.UNetResult.class)
                .orElseThrow()
                .losses()
                .y();
    }

    @Test
    void scoresOnSitesThatDoNotTrain() {
        sites = List.of("east");

        UNetScore score = run("a", 1, "real-all").get(0);

        assertThat(score.samples()).isEqualTo(4);
        assertThat(score.sites()).containsOnlyKeys("east", "west");
    }

    @Test
    void baselinesTrainedAtOnceAfterAnInterruptionAreThoseOfAnExperiment() {
        Comparison comparison = Comparison.ofBaselines(run, data(), DatasetSummary.of(data()), folder.resolve("b"));
        List<TrainingSet> baselines = TrainingSet.baselines(List.of("east", "west"));
        LongConsumer stop = step -> {
            throw new CancellationException();
        };
        assertThatThrownBy(() -> comparison.score(baselines.get(0), List.of(), stop))
                .isInstanceOf(CancellationException.class);

        var running = baselines.stream()
                .map(set -> CompletableFuture.supplyAsync(() -> comparison.score(set, List.of(), step -> {})))
                .toList();
        List<UNetScore> scores = running.stream().map(CompletableFuture::join).toList();

        assertThat(scores).isEqualTo(run("a", 1, "real-all", "real-sites"));
        assertThat(comparison.score(baselines.get(0), List.of(), stop)).isEqualTo(scores.get(0));
    }

    @Test
    void sitesTrainPrivatelyRepeatably() {
        GanResult open = gan("open");

        epsilon = Optional.of(4.0);
        GanResult noisy = gan("noisy");

        assertThat(noisy.losses().get(0)).isNotEqualTo(open.losses().get(0));
        assertThat(gan("again")).isEqualTo(noisy);
        // Differential privacy does not cover the discriminators' losses.
        assertThat(open.losses().get(1).y()).hasSize(2);
        assertThat(noisy.losses().get(1).y()).isEmpty();
    }

    @Test
    void refusesAFolderOfOtherSettings() {
        results("a").requireSettings(Map.of("steps", "3", "target", "1", "engine", "nd4j"));

        assertThatThrownBy(() -> results("a").requireSettings(Map.of("steps", "4", "loss", "2", "engine", "nd4j")))
                .hasMessageContainingAll(
                        "loss was not set and is now 2, steps was 3 and is now 4, target was 1 and is now not set",
                        "ADG-623");
    }

    @Test
    void saysWhatCannotBeReadOrWritten() {
        Path file = results("a").writeText("pairs/asyndgan-seed1.json", "[{");

        assertThatThrownBy(() -> run("a", 1, "asyndgan"))
                .hasMessageStartingWith("File " + file + " cannot be read: ")
                .hasMessageContainingAll("Delete", "ADG-624");
        assertThatThrownBy(() -> new ResultFolder(file).writeText("table.csv", ""))
                .hasMessageContaining("table.csv cannot be written: ")
                .hasMessageEndingWith("(ADG-624)");
    }

    @Test
    void refusesAPatientOnBothSides() throws IOException {
        Files.writeString(
                folder.resolve("data/manifest.csv"),
                "file,site,patient,split\n00.png,east,p1,train\n01.png,east,p1,test\n00.png,west,p2,train\n");

        assertThatThrownBy(() -> run("a", 1, "all")).hasMessageContainingAll("site east, 1 patient", "ADG-620");
    }

    @Test
    void aSiteSelectsItsWeightsWithoutTheValidationImagesOfOthers() throws IOException {
        String manifest = "file,site,split\n00.png,east,train\n01.png,east,test\n02.png,west,train\n";
        Files.writeString(folder.resolve("data/manifest.csv"), manifest + "03.png,west,validation\n");
        Comparison comparison = Comparison.ofBaselines(run, data(), DatasetSummary.of(data()), folder.resolve("a"));

        assertThat(TrainingSet.all(List.of("east", "west")))
                .filteredOn(set -> comparison.validation(set).isEmpty())
                .extracting(TrainingSet::name)
                .containsExactly("real-east", "asyndgan+real-east", "real-all+real-east");
    }

    @Test
    void refusesALaterFoldWithoutForegroundBeforeTraining() throws IOException {
        var background = new BufferedImage(TestSites.SIDE, TestSites.SIDE, BufferedImage.TYPE_BYTE_GRAY);
        ImageIO.write(
                background, "png", folder.resolve("data/west/labels/00.png").toFile());
        List<ExperimentSettings> folds = CrossValidation.folds(data(), 10).stream()
                .map(fold -> new ExperimentSettings(run, fold, DatasetSummary.of(fold), sites, target, epsilon))
                .toList();
        Experiment experiment = new Experiment(folds, List.of(1L), results("a"), results("a"));

        assertThatThrownBy(() -> experiment.run(TrainingSet.baselines(List.of("east")), observer))
                .hasMessageContainingAll("west", "ADG-214");
        assertThat(observer.stages()).isEmpty();
    }

    @Test
    void refusesAnUnknownSite() {
        sites = List.of("east", "north");

        assertThatThrownBy(() -> run("a", 1, "all")).hasMessageContainingAll("east,north", "east, west", "ADG-622");
    }

    @Test
    void refusesATargetThatIsNotALabel() {
        target = List.of(128);

        assertThatThrownBy(() -> run("a", 1, "all"))
                .hasMessage("--target [128] is not among the data's foreground labels. Choose from [255]. (ADG-625)");
    }

    @Test
    void refusesAUNetThatIsTooLargeBeforeItsGanIsTrained() {
        // The lowest level has convolutions of 9 · 4096² weights, 0.6 GB each, and the heap holds five of each.
        run = run.with(Map.of("segmentation.width", 256, "segmentation.depth", 4, "image.size", 32));

        assertThatThrownBy(() -> run("a", 1, "asyndgan"))
                .hasMessageStartingWith("Networks and images need ")
                .hasMessageEndingWith("(ADG-610)");
        assertThat(observer.stages()).isEmpty();
    }

    private GanResult gan(String out) {
        run(out, 1, "asyndgan");
        return results(out)
                .find(GanResult.file(TrainingSet.ASYNDGAN, 1), GanResult.class)
                .orElseThrow();
    }

    private List<UNetScore> run(String out, int seeds, String... sets) {
        var settings = new ExperimentSettings(run, data(), DatasetSummary.of(data()), sites, target, epsilon);
        return new Experiment(List.of(settings), Experiment.seeds(run, seeds), results(out), results(out))
                .run(TrainingSet.named(List.of(sets), settings.sites()), observer)
                .scores();
    }

    private DatasetFolder data() {
        return DatasetFolder.open(folder.resolve("data"));
    }

    private ResultFolder results(String out) {
        return new ResultFolder(folder.resolve(out));
    }
}
