package org.asyndgan.runs.dataset;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.asyndgan.runs.dataset.TestSamples.ORIGIN;
import static org.asyndgan.runs.dataset.TestSamples.PICTURES;
import static org.asyndgan.runs.dataset.TestSamples.VOLUMES;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.format.Json;
import org.asyndgan.imaging.layout.DatasetJson;
import org.asyndgan.imaging.mask.MaskComparison;
import org.asyndgan.imaging.scan.Modality;
import org.asyndgan.imaging.volume.Plane;
import org.asyndgan.imaging.volume.Slices;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.SampleOrigin;
import org.asyndgan.protocol.SiteScore;
import org.asyndgan.protocol.SiteShare;
import org.asyndgan.protocol.Withdrawal;
import org.asyndgan.runs.report.Reports;
import org.asyndgan.segmentation.algorithm.DatasetValidation;
import org.asyndgan.segmentation.algorithm.SampleFile;
import org.asyndgan.unet.TrainingSet;
import org.asyndgan.unet.TrainingSet.Kind;
import org.asyndgan.unet.UNetScore;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

class SyntheticFolderTest {

    @TempDir
    private Path root;

    @Test
    void isAValidNnUNetDataSet() throws IOException {
        SyntheticFolder folder = written(PICTURES, 12);

        List<String> cases = NnUNetIntegrity.verify(folder.path());

        assertThat(cases).hasSize(12).startsWith("synthetic_00001", "synthetic_00002");
        // -1, 0 and 1 in 8 bits: 0, 127.5 rounded up, 255.
        assertThat(pixels(folder, "imagesTr/synthetic_00001_0000.png")).startsWith(0, 128, 255, 255, 255, 255);
        assertThat(pixels(folder, "labelsTr/synthetic_00001.png")).startsWith(0, 1, 2, 2, 2, 2);
    }

    @Test
    void holdsColourImagesAsOneFileOfThreeChannels() throws IOException {
        SyntheticFolder folder = written(PICTURES.with("image.channels", Modality.RGB), 2);

        NnUNetIntegrity.verify(folder.path());

        assertThat(folder.path().resolve("dataset.json"))
                .content()
                .containsSubsequence(
                        "\"R\"", "\"G\"", "\"B\"", "\"background\" : 0", "\"label 2\" : 1", "\"label 4\" : 2");
        assertThat(pixels(folder, "imagesTr/synthetic_00001_0000.png"))
                .as("one pixel after the other")
                .startsWith(0, 255, 255, 128, 255, 255);
    }

    @Test
    void namesClassesAndStatesTheirOriginalValues() throws IOException {
        SyntheticFolder folder = written(PICTURES.with("image.classNames", List.of("air", "core", "4")), 1);

        assertThat(DatasetJson.in(folder.path()).classes()).isEqualTo(Map.of("background", 0, "core", 1, "label 4", 2));
        assertThat(card(folder)).contains("| 1 | 2 | core |", "| 2 | 4 | label 4 |", "at most 8 pixels per side");
    }

    @Test
    void theCardGivesEachSitesSharesWithoutItsName() throws IOException {
        assertThat(card(written(PICTURES, 1)).replaceAll(" +", " "))
                .contains("| 3 | 50.0 % | 25.0 % | 25.0 % | 50.0 % |");
    }

    @Test
    void scalesPicturesToTheRealOnesWithOneFilePerChannel() throws IOException {
        SyntheticFolder folder =
                written(PICTURES.with(Map.of("image.sourceSize", 32, "image.channels", List.of("DAPI", "GFP"))), 1);

        // As in Pillow's cubic enlargement of a white image that begins with 0 and 128.
        assertThat(pixels(folder, "imagesTr/synthetic_00001_0000.png"))
                .hasSize(32 * 32)
                .startsWith(0, 0, 0, 12, 51);
        assertThat(pixels(folder, "imagesTr/synthetic_00001_0001.png")).containsOnly(255);
        int[] labels = pixels(folder, "labelsTr/synthetic_00001.png");
        assertThat(labels).startsWith(0, 0, 0, 0, 1, 1, 1, 1, 2);
        // Class 1 has the weight 0.625 * 0.625 there, and class 2 the rest.
        assertThat(labels[3 * 32 + 7])
                .as("the corner of class 1 is rounded off")
                .isEqualTo(2);
    }

    @ParameterizedTest
    @CsvSource({"1, 1, 1", "49, 1, 49", "97, 2, 49", "145, 3, 49"})
    void stacksSamplesIntoBalancedVolumesInHounsfieldUnits(int samples, int cases, int lastSlices) throws IOException {
        SyntheticFolder folder = written(VOLUMES.with(Map.of("image.body", true, "image.symmetry", "NONE")), samples);

        String name = "synthetic_0000" + cases;
        Slices last = Slices.read(
                List.of(
                        folder.path().resolve("imagesTr/" + name + "_0000.nii.gz"),
                        folder.path().resolve("imagesTr/" + name + "_0001.nii.gz")),
                Optional.empty());
        assertThat(last.count()).isEqualTo(lastSlices);
        assertThat(last.plane()).isEqualTo(Plane.CORONAL);
        assertThat(List.of(last.rowSpacing(), last.columnSpacing(), last.sliceSpacing()))
                .containsExactly(2.5, 2.5, 10.0);
        // Level 128 is 0.39 above the window's centre of 40 HU, and the curve rises by that much up to 368 HU.
        assertThat(last.channels().get(0)[0]).startsWith(-1000, 368, 3000);
        assertThat(last.channels().get(1)[0]).containsOnly(1000);
        assertThat(last.labels(folder.path().resolve("labelsTr/" + name + ".nii.gz"), Map.of())
                        .at(1))
                .isEqualTo(1);
        assertThat(folder.path().resolve("dataset.json")).content().contains("\"CT\"", "\"numTraining\" : " + cases);
        assertThat(card(folder)).contains("coronal", "2.5 mm", "only 2d", "body outlines", "-160 to 240 HU");
        assertThat(folder.nnUNet(folder.run())).endsWith("-tr nnUNetTrainerNoMirroring");
    }

    @Test
    void itsCommandCopiesEachDataSetIntoAFolderOfItsOwn(@TempDir Path home) throws IOException, InterruptedException {
        Path raw = Files.createDirectory(home.resolve("nnU-Net raw"));
        List<Integer> exitCodes = new ArrayList<>();
        // The paths differ by 1 in their hash codes, so their numbers differ wherever the test runs.
        for (String name : List.of("Ada's 1", "Ada's 2", "Ada's 2")) {
            Files.writeString(Files.createDirectories(home.resolve(name)).resolve("dataset.json"), name);
            String command = new SyntheticFolder(home.resolve(name)).nnUNet(RunSettings.DEFAULT);
            var shell = new ProcessBuilder("sh", "-c", command.substring(0, command.indexOf("&& nnUNetv2")));
            shell.environment().put("nnUNet_raw", raw.toString());
            exitCodes.add(shell.start().waitFor());
        }

        assertThat(exitCodes).containsExactly(0, 0, 1);
        assertThat(raw.toFile().listFiles())
                .hasSize(2)
                .allSatisfy(copy -> assertThat(copy.list()).containsExactly("dataset.json"));
    }

    @Test
    void ordersNestedRegionsSoThatNnUNetRecoversEveryClass() throws IOException {
        RunSettings brats = PICTURES.with(Map.of(
                "image.labels", List.of(0, 1, 2, 4),
                "image.classNames", List.of("background", "1", "2", "enhancing"),
                "image.regions", List.of("core=1+4", "whole=1+2+4")));

        JsonNode json = Json.MAPPER.readTree(
                written(brats, 1).path().resolve("dataset.json").toFile());

        assertThat(json.get("labels").toString())
                .isEqualTo("{\"background\":0,\"whole\":[1,2,3],\"core\":[1,3],\"enhancing\":3}");
        assertThat(json.get("regions_class_order").toString()).isEqualTo("[2,1,3]");
        NnUNetLabels cyclic = NnUNetLabels.of(brats.with("image.regions", List.of("a=1+2", "b=2+4", "c=1+4")));
        assertThat(cyclic.regionOrder()).isEmpty();
        assertThat(cyclic.labels()).containsOnlyKeys("background", "label 1", "label 2", "enhancing");
    }

    @Test
    void withholdsScoresOfFewerThanFivePatients() {
        var patients = Map.of(
                "a", Reports.patients(0.123, 0.123, 0.123, 0.123), "b", Reports.patients(0.9, 0.9, 0.9, 0.9, 0.9));
        var first = TestSamples.sample(PICTURES, 0, 1, ORIGIN);
        var twoSites = List.of(
                UNetScore.of(TrainingSet.ASYNDGAN, 1, patients),
                UNetScore.of(new TrainingSet(Kind.OWN, List.of("b")), 1, patients));
        var fourPatients = List.of(UNetScore.of(TrainingSet.ASYNDGAN, 1, Map.of("a", patients.get("a"))));

        assertThat(new DataCard(PICTURES, first, 1, List.of(), twoSites, DatasetValidation.NONE, Optional.empty(), "")
                        .text())
                .contains("0.555", "withheld")
                .doesNotContain("0.12", "0.90");
        assertThat(new DataCard(
                                PICTURES,
                                first,
                                1,
                                List.of(),
                                fourPatients,
                                DatasetValidation.NONE,
                                Optional.empty(),
                                "")
                        .text())
                .contains("withheld")
                .doesNotContain("0.12");
    }

    @Test
    void readsEachSampleFromDiskWhenItIsNeeded() throws IOException {
        SyntheticFolder folder = written(PICTURES, 2);
        var samples = folder.samples();
        Files.delete(folder.path().resolve("samples.bin"));

        assertThatThrownBy(() -> samples.get(1)).hasMessageContainingAll("samples.bin", "ADG-460");
    }

    @Test
    void readsBackTheSamplesAsGeneratedAlthoughItsPicturesAreScaled() {
        RunSettings run = PICTURES.with(Map.of("image.size", 16, "image.sourceSize", 40));
        var sample = TestSamples.sample(run, 0, 2, ORIGIN).toTrainingSample().inEightBits();

        assertThat(TestSamples.export(root, run, 2).samples()).containsExactly(sample, sample);
    }

    @Test
    void reportsUtilityWithoutSiteNames() throws IOException {
        String card = card(ORIGIN, Reports.OURS, Reports.POOLED, Reports.MERCY);

        assertThat(card)
                .contains(
                        "1 synthetic images with their masks.",
                        "| samples | Dice |",
                        "for 400 steps",
                        "discriminators of 3 sites",
                        "The generator made the images",
                        "| this data set | 96 | 0.842 |",
                        "| all sites' real images | 96 | 0.880 |",
                        "| one site's real images | 96 | 0.811 |",
                        "rank 1 (5)",
                        "Compared with a site’s own images",
                        "Masks: they are new",
                        "no formal guarantee",
                        "run nuclei, seed 7")
                .doesNotContain("mercy", "null", "Not evaluated");
    }

    @ParameterizedTest
    @CsvSource({
        "3, 0, ran at 3 of 3 sites and raised no alarm, was off",
        "2, 0, At 1 it was off, ADG-450",
        "2, 1, ALARM (ADG-450) at 1 of 3 sites, no alarm",
        "2, 1, resumed it still supplies masks and style, no masks or style of these sites",
        "0, 0, No site compared, no alarm"
    })
    void reportsTheCopyCheckAndThatItDidNotSeeTheDataSet(int clear, int alarmed, String reported, String notTold)
            throws IOException {
        var origin = new SampleOrigin(
                7,
                Collections.nCopies(3, new SiteShare(0.5, 0.25, 0.25, 0.5)),
                clear,
                alarmed,
                List.of(),
                0,
                MaskComparison.NONE,
                /* denoisers= */ 0,
                List.of());

        assertThat(card(origin))
                .contains(reported, "No site has checked the images")
                .doesNotContain(notTold);
    }

    @Test
    void statesUntilWhichStepAWithdrawnSiteWasTrainedWith() throws IOException {
        var withdrawals = List.of(new Withdrawal(400, false), new Withdrawal(900, true));
        var origin = new SampleOrigin(
                7,
                TestSamples.ORIGIN.shares(),
                2,
                1,
                withdrawals,
                0,
                MaskComparison.NONE,
                /* denoisers= */ 0,
                List.of());

        assertThat(card(origin))
                .containsPattern("withdrew.*until step 400")
                .containsPattern("copy alarm.*until step 900");
    }

    @Test
    void theUsersNamesStayTextEverywhereInTheCard() {
        String name = "<b>a|b</b> *c*";
        RunSettings run = PICTURES.with(Map.of(
                "image.classNames", List.of("background", name, "core"),
                "image.regions", List.of("[x](y)=2+4"),
                "image.channels", List.of("T2*w*")));
        var summary = new MaskComparison.Summary(1, 1, 10, 2);
        var masks = new MaskComparison(List.of(new MaskComparison.Row(1, summary, summary, false, 1)), false);
        var origin = new SampleOrigin(7, ORIGIN.shares(), 0, 0, List.of(), 0, masks, /* denoisers= */ 1, List.of(1));
        var score = new SiteScore(0.8, 0.8, false, List.of(name));
        var validation = new DatasetValidation(Map.of("a", score, "b", score), Map.of(), 2);

        String card = new DataCard(
                        run,
                        TestSamples.sample(run, 0, 1, origin),
                        1,
                        List.of(1),
                        List.of(),
                        validation,
                        Optional.empty(),
                        "")
                .text();

        String text = "&lt;b&gt;a\\|b&lt;/b&gt; \\*c\\*";
        assertThat(card)
                .doesNotContain("<b>", "a|b")
                .contains(
                        "UNVALIDATED for " + text,
                        "taught class " + text,
                        "| 1 | 2 | " + text + " |",
                        "no mask has the class " + text,
                        "| " + text + " | real |",
                        "\\[x\\](y)=2+4",
                        "| 0 | T2\\*w\\* |");
    }

    @Test
    void asksForNoWindowOnColourPictures() throws IOException {
        RunSettings colours = PICTURES.with("image.channels", List.of("R", "G", "B"));

        assertThat(card(written(colours, 1)))
                .contains("| 0 | R | none for 8 bits")
                .doesNotContain("percentiles");
    }

    @Test
    void namesAClassThatNoMaskHas() throws IOException {
        RunSettings run = PICTURES.with(Map.of(
                "image.labels", List.of(0, 2, 4, 6), "image.classNames", List.of("background", "a", "b", "cyst")));

        assertThat(written(run, 1).path().resolve("README.md")).content().contains("no mask has the class cyst.");
    }

    @Test
    void reportsThatThereIsNoPrivacyBound() throws IOException {
        String card = card(new SampleOrigin(
                7,
                Collections.nCopies(3, new SiteShare(0.5, 0.25, 0.25, 0.5)),
                0,
                0,
                List.of(),
                0,
                MaskComparison.NONE,
                /* denoisers= */ 0,
                List.of()));

        assertThat(card).contains("may still tell that it was used", "no bound", "Not evaluated");
    }

    @Test
    void isNotConfusedWithAnotherRunOfTheSameName() {
        SyntheticFolder folder = written(PICTURES, 2);

        RunSettings second = PICTURES.with("name", "second");
        try (SampleFile same = TestSamples.file(root, PICTURES, 2, ORIGIN);
                SampleFile other = TestSamples.file(root, PICTURES, 3, ORIGIN)) {
            folder.requireWrittenFrom(same, PICTURES);
            assertThatThrownBy(() -> folder.requireWrittenFrom(same, second)).hasMessageContaining("ADG-460");
            assertThatThrownBy(() -> folder.requireWrittenFrom(other, PICTURES)).hasMessageContaining("ADG-460");
        }
    }

    @Test
    void resumesAnInterruptedExportOfTheSameSamplesOnly() throws IOException {
        Path partial = Files.move(written(PICTURES, 3).path(), root.resolve("synthetic.part"));
        Files.delete(partial.resolve("labelsTr/synthetic_00003.png"));
        Files.writeString(partial.resolve("imagesTr/synthetic_00003_0000.png"), "truncated");
        Path finished = Path.of("imagesTr/synthetic_00001_0000.png");
        Files.setLastModifiedTime(partial.resolve(finished), FileTime.fromMillis(0));

        Path resumed = written(PICTURES, 3).path();

        assertThat(NnUNetIntegrity.verify(resumed)).hasSize(3);
        assertThat(Files.getLastModifiedTime(resumed.resolve(finished)).toMillis())
                .isZero();
        Files.move(resumed, partial);
        assertThat(NnUNetIntegrity.verify(written(PICTURES, 2).path())).hasSize(2);
    }

    /** Even at one byte per element, the samples take 90 MiB. */
    @Test
    @Tag("long")
    void exportsMoreSamplesThanFitTheHeap() throws Exception {
        Process export = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Xmx48m",
                        "-cp",
                        System.getProperty("java.class.path"),
                        LargeExport.class.getName(),
                        root.toString())
                .redirectErrorStream(true)
                .start();
        String output = new String(export.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

        assertThat(export.waitFor()).as(output).isZero();
        assertThat(root.resolve("synthetic/labelsTr/synthetic_00010.nii.gz")).exists();
    }

    static final class LargeExport {
        private LargeExport() {}

        public static void main(String[] arguments) {
            TestSamples.export(Path.of(arguments[0]), VOLUMES.with("image.size", 256), 480);
        }
    }

    @Test
    void refusesToWriteWhereAnotherDataSetHasAppeared() throws IOException {
        SyntheticFolder folder = written(PICTURES, 2);
        Files.delete(folder.path().resolve("README.md"));

        assertThatThrownBy(() -> written(PICTURES, 3)).hasMessageContainingAll("not empty", "ADG-712");

        assertThat(NnUNetIntegrity.verify(folder.path())).hasSize(2);
        assertThat(folder.path().resolve("README.md")).doesNotExist();
    }

    @Test
    void keepsNoFilesOfAKilledExport() throws IOException {
        Path left = root.resolve("synthetic.part/imagesTr/synthetic_99999_0000.png");
        Files.createDirectories(left.getParent());
        Files.write(left, new byte[9]);

        assertThat(NnUNetIntegrity.verify(written(PICTURES, 2).path())).hasSize(2);
        assertThat(root.resolve("synthetic.part")).doesNotExist();
    }

    @Test
    void refusesAFolderWithOtherContent() throws IOException {
        Path mine = Files.createDirectories(root.resolve("synthetic/mine"));

        assertThatThrownBy(() -> written(PICTURES, 2))
                .isInstanceOf(CodedException.class)
                .hasMessageContainingAll(root.resolve("synthetic").toString(), "not empty", "ADG-712");
        assertThat(mine).isDirectory();
        assertThat(root.resolve("synthetic.part")).doesNotExist();
    }

    private SyntheticFolder written(RunSettings run, int count) {
        return TestSamples.export(root, run, count);
    }

    private static String card(SampleOrigin origin, UNetScore... scores) {
        return new DataCard(
                        PICTURES,
                        TestSamples.sample(PICTURES, 0, 1, origin),
                        1,
                        List.of(),
                        List.of(scores),
                        DatasetValidation.NONE,
                        Optional.empty(),
                        "")
                .text();
    }

    private static String card(SyntheticFolder folder) throws IOException {
        return Files.readString(folder.path().resolve("README.md"));
    }

    private static int[] pixels(SyntheticFolder folder, String file) throws IOException {
        return NnUNetIntegrity.samples(NnUNetIntegrity.read(folder.path().resolve(file)));
    }
}
