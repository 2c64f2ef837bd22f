package org.asyndgan.cli.hospital;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.base.format.Json;
import org.asyndgan.cli.TinyTraining;
import org.asyndgan.discriminator.worker.SitePurge;
import org.asyndgan.imaging.access.Listing;
import org.asyndgan.imaging.layout.SiteFolder;
import org.asyndgan.imaging.patients.Split;
import org.asyndgan.imaging.prepared.Preparation;
import org.asyndgan.imaging.prepared.SiteDataset;
import org.asyndgan.imaging.scan.Modality;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.runs.dataset.SyntheticFolder;
import org.asyndgan.runs.dataset.TestSamples;
import org.asyndgan.runtime.checkpoint.NetworkFile;
import org.asyndgan.unet.SegmentationTraining;
import org.asyndgan.unet.TrainingSet;
import org.asyndgan.unet.UNetScore;
import org.asyndgan.unet.dice.ConfusionMatrix;
import org.asyndgan.unet.dice.PatientScore;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

class EvaluateCommandTest {

    private static final RunSettings RUN = RunSettings.DEFAULT.with(Map.of(
            "image.size",
            16,
            "image.labels",
            List.of(0, 2, 255),
            "segmentation.steps",
            1,
            "segmentation.batchSize",
            2,
            "segmentation.width",
            4));

    @TempDir
    private Path root;

    @ParameterizedTest
    @CsvSource({"keep, 1, 16", "resize, 0, 32"})
    void asksForTheScaleOfLargerPicturesAndStoresItInTheModel(String scale, double spacing, int sourceSize)
            throws IOException {
        TinyTraining.in(root);
        String[] command = evaluate(TestSamples.export(root, RUN.with("image.sourceSize", 16), 3));
        assertThat(TinyTraining.refused(command)).contains("32 x 32", "--scale " + scale);

        TinyTraining.succeed(
                Stream.concat(Stream.of(command), Stream.of("--scale=" + scale)).toArray(String[]::new));

        TinyTraining.succeed(
                "segment",
                "--predict=" + root.resolve("data/mercy/images"),
                "--weights=" + root.resolve("out"),
                "--out=" + root.resolve("masks"));
        assertThat(NetworkFile.read(root.resolve("out/results/network.safetensors"))
                        .run()
                        .orElseThrow()
                        .image())
                .extracting("spacing", "sourceSize")
                .containsExactly(spacing, sourceSize);
    }

    @Test
    void refusesMissingCasesAndAnImageAmongTheLabelsButNotTheFilesOfWindows() throws IOException {
        TinyTraining.in(root);
        SyntheticFolder dataset = TestSamples.export(root, RUN, 3);
        Path label = dataset.path().resolve("labelsTr/synthetic_00001.png");
        Files.writeString(Path.of(label + ":Zone.Identifier"), "[ZoneTransfer]");
        dataset.requireIntactCases();

        Files.copy(root.resolve("data/mercy/images/0.png"), label, StandardCopyOption.REPLACE_EXISTING);
        assertThat(TinyTraining.refused(evaluate(dataset))).contains("other values than the classes");

        Files.delete(label);
        Files.delete(dataset.imageFiles().get(0));
        assertThat(TinyTraining.refused(evaluate(dataset))).contains("2 cases", "states 3");
    }

    @ParameterizedTest
    @CsvSource({"9, 70, OWN", "9, 79, BOTH", "9, 80, BOTH", "2, 70, OWN", "2, 79, BOTH", "2, 90, BOTH"})
    void recommendsTheOwnUNetOnlyIfBothLosesWhatMattersAgainstItsDiceOf80(
            int patients, int percent, TrainingSet.Kind expected) {
        List<UNetScore> scores =
                List.of(score(TrainingSet.Kind.OWN, patients, 80), score(TrainingSet.Kind.BOTH, patients, percent));

        assertThat(EvaluateCommand.recommended(scores, TrainingSet.Kind.BOTH)).isEqualTo(expected);
    }

    private static UNetScore score(TrainingSet.Kind kind, int patients, int percent) {
        var pixels = new ConfusionMatrix(percent, 100 - percent, 100 - percent, 100 - percent);
        var patient = new PatientScore(Map.of("liver", new PatientScore.Result(pixels)), 1);
        return UNetScore.of(
                new TrainingSet(kind, List.of("mercy")), 1, Map.of("mercy", Collections.nCopies(patients, patient)));
    }

    @Test
    void adaptsAFinalModelWhateverItsFileIsCalledAndSegmentsWithIt() throws IOException {
        TinyTraining.in(root);
        SyntheticFolder dataset = TestSamples.export(root, RUN, 3);
        FloatTensor weights = saveModel(TrainingSet.Kind.FINAL, "network.safetensors", dataset);

        String printed = String.join(" ", TinyTraining.printedBy(evaluateModel(dataset)));

        NetworkFile adapted = NetworkFile.read(root.resolve("out/results/unets/adapted-mercy-seed1.safetensors"));
        assertThat(SegmentationTraining.weightsIn(adapted, RUN)
                        .plus(-1, weights)
                        .norm())
                .isStrictlyBetween(0.0, weights.norm() / 10);
        assertThat(root.resolve("out/utility.csv")).content().contains("final - own", "adapted - own");
        assertThat(printed)
                .contains("is from run " + RUN.name() + ", and holds the final model")
                .doesNotContain("“Both”", "“both”", "fedavg", "pre-training", "another run");
        assertThat(segment("out/results/unets/adapted-mercy-seed1.safetensors"))
                .contains("is from run " + RUN.name() + ", and holds the adapted final model");
    }

    @Test
    void doesNotScoreItsRecommendedUNetOnThePatientsWhoTrainedIt() throws IOException {
        TinyTraining.in(root);
        TinyTraining.printedBy(evaluate(TestSamples.export(root, RUN, 3)));

        List<String> printed = TinyTraining.printedBy(
                "evaluate",
                "--label-map=2=unlabelled",
                "--weights=" + root.resolve("out"),
                "--data=" + root.resolve("data/mercy"),
                "--out=" + root.resolve("again"));

        assertThat(String.join(" ", printed)).contains("have the split that is stored in " + root.resolve("out"));
    }

    @Test
    void warnsIfTheModelAndTheDataSetAreFromDifferentRuns() throws IOException {
        TinyTraining.in(root);
        SyntheticFolder dataset = TestSamples.export(root, RUN.with("name", "second"), 3);
        saveModel(TrainingSet.Kind.FINAL, "final.safetensors", dataset);

        assertThat(String.join(" ", TinyTraining.printedBy(evaluateModel(dataset))))
                .contains("The data set is from run second", "Warning: the data set is from another run");
    }

    @Test
    void aUNetFromSyntheticImagesIsNeverCalledFedAvg() throws IOException {
        TinyTraining.in(root);
        SyntheticFolder dataset = TestSamples.export(root, RUN, 3);
        saveModel(TrainingSet.Kind.ASYNDGAN, "final.safetensors", dataset);

        String printed = String.join(" ", TinyTraining.printedBy(evaluateModel(dataset)));

        assertThat(printed)
                .contains("from synthetic images only", "not a fine-tuned final model")
                .doesNotContain("FedAvg");
        assertThat(root.resolve("out/results/unets/final-seed1.safetensors")).doesNotExist();
        assertThat(segment("model")).contains("from synthetic images only", "not a fine-tuned final model");
    }

    @Test
    void refusesAnotherKindOfUNetAndADamagedOne() throws IOException {
        TinyTraining.in(root);
        SyntheticFolder dataset = TestSamples.export(root, RUN, 3);
        saveModel(TrainingSet.Kind.OWN, "final.safetensors", dataset);
        assertThat(TinyTraining.refused(evaluateModel(dataset))).contains("own images only", "ADG-626");

        saveModel(TrainingSet.Kind.FINAL, "final.safetensors", dataset);
        byte[] bytes = Files.readAllBytes(root.resolve("model/final.safetensors"));
        bytes[bytes.length - 4] ^= 1;
        Files.write(root.resolve("model/final.safetensors"), bytes);

        assertThat(TinyTraining.refused(evaluateModel(dataset))).contains("damaged", "ADG-626");
        assertThat(TinyTraining.refused(predict("model"))).contains("damaged", "ADG-626");
    }

    private FloatTensor saveModel(TrainingSet.Kind kind, String name, SyntheticFolder dataset) throws IOException {
        FloatTensor weights = SegmentationTraining.initialWeights(RUN.with("seed", 9));
        try (var model = SegmentationTraining.finished(RUN, weights, dataset.samples())) {
            model.file(kind, Map.of()).writeTo(root.resolve("model").resolve(name));
        }
        return weights;
    }

    private String[] evaluateModel(SyntheticFolder dataset) {
        return Stream.concat(Stream.of(evaluate(dataset)), Stream.of("--weights=" + root.resolve("model")))
                .toArray(String[]::new);
    }

    private String segment(String weights) {
        return String.join(" ", TinyTraining.printedBy(predict(weights)));
    }

    private String[] predict(String weights) {
        return new String[] {
            "segment",
            "--predict=" + root.resolve("data/mercy/images"),
            "--weights=" + root.resolve(weights),
            "--out=" + root.resolve("masks")
        };
    }

    @Test
    void givesThreeRowsAndDoesNotReuseThemForAnotherDataSet() throws IOException {
        TinyTraining.in(root);

        TinyTraining.succeed(evaluate(TestSamples.export(root, RUN, 3)));

        assertThat(Json.MAPPER
                        .readTree(root.resolve("out/report.json").toFile())
                        .get("scores"))
                .extracting(uNet -> uNet.get("name").asString() + " " + uNet.get("samples"))
                .containsExactly("synthetic 3", "own-mercy 5", "both-mercy 8");
        // containsSubsequence takes seconds on a text of this length.
        assertThat(Files.readString(root.resolve("out/report.html")).replaceAll("base64,[^\"]*", ""))
                .containsPattern("(?s)"
                        + String.join(
                                ".*?",
                                "class=\"alarm\">The U-Nets took only 1 ",
                                "too few test patients",
                                "alt=\"real\"",
                                "alt=\"synthetic\"",
                                "no copy was found",
                                "No split of these cases is stored",
                                "Dice on own patients"))
                .doesNotContain("Dice on other sites", "helps");
        assertThat(root.resolve("out/results/image-cache")).doesNotExist();
        assertThat(root.resolve("out/results/" + SitePurge.MARKER)).exists();
        assertThat(Files.getPosixFilePermissions(root.resolve("out/report.html")))
                .isEqualTo(PosixFilePermissions.fromString("rw-------"));
        assertThat(TinyTraining.refused(evaluate(TestSamples.export(root.resolve("other"), RUN, 4))))
                .contains("ADG-623", "synthetic was");
    }

    @Test
    void namesThePatientsOnlyInTheReportsPageAndAmongTheResults() throws IOException {
        TinyTraining.in(root);
        Files.writeString(
                root.resolve("data/mercy/manifest.csv"),
                "file,patient,split\n0,Jane Doe,test\n1,,train\n2,,train\n3,,train\n4,,train\n5,,train\n");

        String printed = String.join("\n", TinyTraining.printedBy(evaluate(TestSamples.export(root, RUN, 3))));

        assertThat(printed).contains("HD95 in pixels", "without a spacing").doesNotContain("Jane");
        assertThat(root.resolve("out/results/patients.csv")).content().contains("mercy,Jane Doe,both-mercy,255,");
        assertThat(root.resolve("out/report.html")).content().contains(">Jane Doe</td>");
        assertThat(root.resolve("out/report.json")).content().contains("hd95").doesNotContain("Jane");
        assertThat(root.resolve("out/utility.csv")).content().doesNotContain("Jane");
    }

    @Test
    void addsTheDistancesToScoresThatWereStoredWithoutThem() throws IOException {
        TinyTraining.in(root);
        String[] command = evaluate(TestSamples.export(root, RUN, 3));
        TinyTraining.succeed(command);
        Path table = root.resolve("out/results/patients.csv");
        String expected = Files.readString(table);
        Path stored = root.resolve("out/results/unets/synthetic-seed1.json");
        JsonNode score = Json.MAPPER.readTree(stored.toFile());
        while (score.findParent("surface") instanceof ObjectNode parent) {
            parent.remove("surface");
        }
        Files.writeString(stored, score.toString());
        Files.delete(table);

        TinyTraining.succeed(command);

        assertThat(table).content().isEqualTo(expected).containsPattern("synthetic,255,.*,pixels,2,");
        assertThat(stored).content().isEqualTo(score.toString());
    }

    @Test
    void findsACopyOfATrainingImageAndShowsIt() throws IOException {
        RunSettings run =
                RUN.with(Map.of("image.size", 32, "image.labels", List.of(0, 255), "image.channels", Modality.RGB));
        Path site = Path.of("../samples/nuclei/fluorescence-b");
        SiteDataset real = Preparation.of(SiteFolder.open(site), run.classTable(), run.dataset())
                .onHeap();
        SiteDataset stranger = Preparation.of(
                        SiteFolder.open(site.resolveSibling("fluorescence-a")), run.classTable(), run.dataset())
                .onHeap();
        Path dataset = Files.createDirectory(root.resolve("synthetic"));
        new SyntheticFolder(dataset)
                .writeSamples(
                        List.of(
                                stranger.sample(0, 0),
                                real.sample(3, 0),
                                real.testSamples().get(0)),
                        run);

        String error = TinyTraining.refused(
                "evaluate", "--synthetic=" + dataset, "--data=" + site, "--out=" + root.resolve("out"));

        assertThat(error).contains("2 of them are near copies");
        assertThat(root.resolve("out/report.html")).exists();
        assertThat(root.resolve("out/results/network.safetensors")).doesNotExist();
        assertThat(root.resolve("out/results/copies").toFile().list())
                .containsOnly("image-1.png", "image-2.png", "real-images.json");
        assertThat(root.resolve("out/results/copies/real-images.json"))
                .content()
                .contains(real.names().get(3));
    }

    @Test
    void aHospitalWithOneLabelledCaseEndsWithAMask() throws IOException {
        TinyTraining.in(root);
        for (String kind : List.of("images", "labels")) {
            for (Path file : Listing.all(root.resolve("data/mercy/" + kind)).stream()
                    .sorted()
                    .skip(1)
                    .toList()) {
                Files.delete(file);
            }
        }
        Files.deleteIfExists(root.resolve("data/manifest.csv"));

        assertThat(String.join(" ", TinyTraining.printedBy(evaluate(TestSamples.export(root, RUN, 3)))))
                .contains("not been scored", "segment --predict DIR --weights");
        TinyTraining.succeed(
                "segment",
                "--predict=" + root.resolve("data/mercy/images"),
                "--weights=" + root.resolve("out"),
                "--out=" + root.resolve("masks"));

        assertThat(root.resolve("masks").toFile().list()).containsOnly("0.png", "legend.json");
    }

    @Test
    void findsARealPictureThatReplacesAnImageFile() throws IOException {
        RunSettings run =
                RUN.with(Map.of("image.size", 32, "image.labels", List.of(0, 2, 255), "image.channels", Modality.RGB));
        Path site = Path.of("../samples/nuclei/fluorescence-b");
        SyntheticFolder dataset = TestSamples.export(root, run, 3);
        Path real = SiteFolder.open(site).cases(Split.TRAIN).get(3).image();
        Files.copy(real, dataset.imageFiles().get(0), StandardCopyOption.REPLACE_EXISTING);

        assertThat(TinyTraining.refused(
                        "evaluate",
                        "--label-map=2=unlabelled",
                        "--synthetic=" + dataset.path(),
                        "--data=" + site,
                        "--out=" + root.resolve("out")))
                .contains("near copy");
    }

    @Test
    void refusesAFileThatTheCopyCheckWouldNotCover() throws IOException {
        TinyTraining.in(root);
        SyntheticFolder dataset = TestSamples.export(root, RUN, 3);
        Files.writeString(dataset.path().resolve("scan.dcm"), "a real scan");

        assertThat(TinyTraining.refused(evaluate(dataset))).contains("scan.dcm");
    }

    @Test
    void refusesAChannelThatTheCopyCheckWouldNotCover() throws IOException {
        TinyTraining.in(root);
        SyntheticFolder dataset = TestSamples.export(root, RUN, 3);
        Path image = dataset.imageFiles().get(0);
        Files.copy(image, image.resolveSibling(Listing.name(image).replace("_0000.", "_0001.")));

        assertThat(TinyTraining.refused(evaluate(dataset))).contains("more channels", "ADG-460");
    }

    @Test
    void warnsOfUndertrainingOnlyBelowTheDefaultSteps() {
        assertThat(EvaluateCommand.alarms(200))
                .singleElement()
                .asString()
                .contains("only 200", "--segmentation-steps 1000");
        assertThat(EvaluateCommand.alarms(1000)).isEmpty();
    }

    @Test
    void refusesATruncatedDataSet() throws IOException {
        TinyTraining.in(root);
        SyntheticFolder dataset = TestSamples.export(root, RUN, 3);
        Path file = dataset.path().resolve("samples.bin");
        Files.write(
                file, Arrays.copyOf(Files.readAllBytes(file), 2 * RUN.geometry().bytesPerSample()));

        assertThat(TinyTraining.refused(evaluate(dataset))).contains("ADG-460", "checksum");
    }

    private String[] evaluate(SyntheticFolder dataset) {
        return new String[] {
            "evaluate",
            "--label-map=2=unlabelled",
            "--synthetic=" + dataset.path(),
            "--data=" + root.resolve("data/mercy"),
            "--out=" + root.resolve("out")
        };
    }
}
