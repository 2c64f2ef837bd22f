package org.asyndgan.lab.experiment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongConsumer;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.asyndgan.base.LazyList;
import org.asyndgan.cli.run.InProcessRun;
import org.asyndgan.discriminator.algorithm.LocalSite;
import org.asyndgan.generator.algorithm.folding.CentralGenerator;
import org.asyndgan.generator.algorithm.folding.GeneratorObserver;
import org.asyndgan.imaging.image.TrainingSample;
import org.asyndgan.imaging.inspect.DatasetSummary;
import org.asyndgan.imaging.layout.DatasetFolder;
import org.asyndgan.imaging.layout.SiteFolder;
import org.asyndgan.imaging.prepared.Preparation;
import org.asyndgan.imaging.prepared.SiteDataset;
import org.asyndgan.nn.backend.Engine;
import org.asyndgan.protocol.FoldRecord;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.SiteId;
import org.asyndgan.protocol.SiteReport;
import org.asyndgan.segmentation.evaluation.Comparison;
import org.asyndgan.segmentation.evaluation.ExperimentSettings;
import org.asyndgan.segmentation.evaluation.ResultFolder;
import org.asyndgan.unet.SegmentationData;
import org.asyndgan.unet.TrainingSet;
import org.asyndgan.unet.TrainingSet.Kind;
import org.asyndgan.unet.UNetScore;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("long")
class ComparisonTest {

    @TempDir
    private Path folder;

    private RunSettings run = RunSettings.fromJson("""
            {"mode": "SYNC", "steps": 2, "image": {"size": 16},
             "generator": {"kind": "DIRECT", "width": 4, "blocks": 1, "dropout": 0.5},
             "discriminator": {"width": 4, "augmented": true},
             "segmentation": {"steps": 2, "batchSize": 2, "width": 4, "depth": 1}}
            """);

    @BeforeEach
    void writeImages() {
        Engine.useThreads(1);
        TestSites.write(folder.resolve("data"), "east", 5);
        TestSites.write(folder.resolve("data"), "west", 5);
    }

    @Test
    void trainsOnEverySet() throws IOException {
        List<UNetScore> scores = run("a");

        // 4 of each site's 5 cases train.
        assertThat(scores)
                .extracting(UNetScore::name, UNetScore::samples)
                .containsExactly(
                        tuple("real-all", 8),
                        tuple("own-east", 4),
                        tuple("own-west", 4),
                        tuple("fedavg", 8),
                        tuple("synthetic", 32),
                        tuple("both-east", 36),
                        tuple("both-west", 36));
        assertThat(scores).allSatisfy(score -> assertThat(score.dice()).isBetween(0.0, 1.0));
    }

    @Test
    void anAsyncRunLosesNoBatch() {
        run = run.with(Map.of("mode", "ASYNC", "steps", 40, "generator.realMasks", true));
        SiteDataset east = Preparation.of(data().sites().get(0), run.classTable(), run.dataset())
                .onHeap();

        List<FoldRecord> journal = new ArrayList<>();
        GeneratorObserver recorder = new GeneratorObserver() {
            @Override
            public void recorded(FoldRecord record, Map<SiteId, SiteReport> reports, CentralGenerator state) {
                journal.add(record);
            }
        };
        try (var network = CentralGenerator.network(run);
                var generator = CentralGenerator.of(run, network);
                var site = LocalSite.of(run, east)) {
            new InProcessRun(generator, List.of(site), recorder).runTo(40);
        }

        assertThat(journal)
                .flatMap(FoldRecord::folds)
                .extracting(fold -> fold.batch().sequence())
                .containsExactlyElementsOf(LongStream.range(0, 40).boxed().toList());
    }

    @Test
    void skipsFinishedUNets() throws IOException {
        run("a", "fedavg", "synthetic");
        Path score = folder.resolve("a/unets/fedavg-seed1.json");
        var scoredAt = Files.getLastModifiedTime(score);

        run("a", "fedavg", "both-west");

        assertThat(Files.getLastModifiedTime(score)).isEqualTo(scoredAt);
    }

    @Test
    void givesTheSameResultWhateverElseIsTrained() {
        List<UNetScore> alone = run("a", "synthetic");

        assertThat(run("b", "real-all", "synthetic")).containsAll(alone);
    }

    @Test
    void fineTunesTheSameUNetWhetherItsPretrainingIsReusedOrRepeated() {
        // After two steps, different weights still predict the same masks.
        run = run.with(Map.of("segmentation.steps", 30, "segmentation.learningRate", 0.02));
        List<UNetScore> scores = run("a", "own-east", "synthetic", "both-east");

        UNetScore both = scores.get(2);
        assertThat(run("b", "both-east")).containsExactly(both);
        // Both see the same batches, so only their initial weights can explain the difference.
        assertThat(both.score()).isNotEqualTo(scores.get(0).score());
    }

    @Test
    void scoresOnSitesThatDoNotTrain() throws IOException {
        Files.writeString(
                folder.resolve("data/manifest.csv"),
                "file,site,split\n00.png,east,train\n01.png,east,test\n02.png,west,test\n");

        UNetScore score = run("a", "real-all").get(0);

        assertThat(score.samples()).isEqualTo(1);
        assertThat(score.sites()).containsOnlyKeys("east", "west");
    }

    @Test
    void baselinesTrainedAtOnceAfterAnInterruptionAreThoseTrainedInTurn() {
        Comparison comparison = comparison("b");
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

        assertThat(scores).isEqualTo(run("a", "real-all", "own-east", "own-west"));
        assertThat(comparison.score(baselines.get(0), List.of(), stop)).isEqualTo(scores.get(0));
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
        Path file = results("a").writeText("unets/synthetic-seed1.json", "[{");

        assertThatThrownBy(() -> run("a", "synthetic"))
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

        assertThatThrownBy(() -> data().sites().forEach(Comparison::requireDisjointPatients))
                .hasMessageContainingAll("site east, 1 patient", "ADG-620");
    }

    @Test
    void aSiteSelectsItsWeightsWithoutTheValidationImagesOfOthers() throws IOException {
        String manifest = "file,site,split\n00.png,east,train\n01.png,east,test\n02.png,west,train\n";
        Files.writeString(folder.resolve("data/manifest.csv"), manifest + "03.png,west,validation\n");
        Comparison comparison = comparison("a");

        assertThat(allSets())
                .filteredOn(set -> comparison.validation(set).isEmpty())
                .extracting(TrainingSet::name)
                .containsExactly("own-east", "both-east");
    }

    @Test
    void refusesAUNetThatIsTooLarge() {
        // The lowest level has convolutions of 9 · 4096² weights, 0.6 GB each, and the heap holds five of each.
        run = run.with(Map.of("segmentation.width", 256, "segmentation.depth", 4, "image.size", 32));

        assertThatThrownBy(() -> run("a", "synthetic"))
                .hasMessageStartingWith("Networks and images need ")
                .hasMessageEndingWith("(ADG-610)");
    }

    @Test
    void refusesResultsOfOtherFilesOrAnEarlierMethod() throws IOException {
        Map<String, String> earlier = described();
        earlier.remove("u-net-method");
        results("a").requireSettings(earlier);
        Path labels = folder.resolve("data/west/labels");
        Path swapped = Files.move(labels.resolve("00.png"), folder.resolve("swapped.png"));
        Files.move(labels.resolve("01.png"), labels.resolve("00.png"));
        Files.move(swapped, labels.resolve("01.png"));

        assertThatThrownBy(() -> results("a").requireSettings(described()))
                .hasMessageContainingAll("site west was", "u-net-method was not set", "ADG-623")
                .hasMessageNotContaining("site east was");
    }

    @Test
    void keepsASiteNamedAllApartFromAllSites() throws IOException {
        Files.move(folder.resolve("data/west"), folder.resolve("data/all"));

        run("a", "own-all", "real-all");

        assertThat(folder.resolve("a/unets/own-all-seed1.json")).isNotEmptyFile();
        assertThat(folder.resolve("a/unets/real-all-seed1.json")).isNotEmptyFile();
    }

    /** Scores the sets with these names, or else all. */
    private List<UNetScore> run(String out, String... sets) {
        Comparison comparison = comparison(out);
        // Real images stand in for a generator's.
        SiteDataset last = Preparation.of(data().trainingSites().getLast(), run.classTable(), run.dataset())
                .onHeap();
        List<TrainingSample> synthetic = LazyList.concat(Collections.nCopies(8, SegmentationData.windows(run, last)));
        return allSets().stream()
                .filter(set -> sets.length == 0 || List.of(sets).contains(set.name()))
                .map(set -> comparison.score(set, set.usesSynthetic() ? synthetic : List.of(), step -> {}))
                .toList();
    }

    private List<TrainingSet> allSets() {
        List<String> sites = data().sites().stream().map(SiteFolder::name).toList();
        return Stream.of(Kind.REAL_ALL, Kind.OWN, Kind.FEDAVG, Kind.ASYNDGAN, Kind.BOTH)
                .flatMap(kind -> TrainingSet.of(kind, sites).stream())
                .toList();
    }

    private Comparison comparison(String out) {
        return Comparison.ofBaselines(
                run,
                data(),
                DatasetSummary.of(data()),
                site -> Preparation.of(site, run.classTable(), run.dataset()).onHeap(),
                folder.resolve(out));
    }

    private Map<String, String> described() {
        return new ExperimentSettings(run, data(), DatasetSummary.of(data())).describe();
    }

    private DatasetFolder data() {
        return DatasetFolder.open(folder.resolve("data"));
    }

    private ResultFolder results(String out) {
        return new ResultFolder(folder.resolve(out));
    }
}
