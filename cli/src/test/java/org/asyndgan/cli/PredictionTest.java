package org.asyndgan.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.awt.image.BufferedImage;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.Semaphore;
import java.util.stream.IntStream;
import javax.imageio.ImageIO;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.base.FolderTree;
import org.asyndgan.imaging.annotation.DrawnScan;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.imaging.image.RawImage;
import org.asyndgan.imaging.image.TrainingSample;
import org.asyndgan.imaging.layout.DatasetFolder;
import org.asyndgan.imaging.layout.DatasetJson;
import org.asyndgan.imaging.layout.SiteFolder;
import org.asyndgan.imaging.output.PngFile;
import org.asyndgan.imaging.patients.HeldOut;
import org.asyndgan.imaging.scan.Fit;
import org.asyndgan.imaging.scan.Modality;
import org.asyndgan.imaging.volume.Slices;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.segmentation.prediction.PictureScale;
import org.asyndgan.segmentation.prediction.Prediction;
import org.asyndgan.unet.SegmentationTraining;
import org.asyndgan.unet.TestSet;
import org.asyndgan.unet.TrainingSet;
import org.asyndgan.unet.dice.SegmentationScore;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** {@code asyndgan segment --predict} end to end, with a network trained to find squares. */
class PredictionTest {

    private static final int SIDE = 16;
    private static final int DARK = 40;
    private static final int BRIGHT = 210;
    private static final int TINGE = 10;

    /** {@link #DARK} and {@link #BRIGHT} in the default CT window. */
    private static final int DARK_HU = -143;

    private static final int BRIGHT_HU = 213;
    private static final int MARGIN = 3;
    private static final List<Integer> MM = List.of(1, 1, 3);

    /** The offset and size in pixels of the square in every input image. */
    private static final int FROM = 9;

    private static final int LENGTH = 14;

    /** Keeps each trained network for later tests with the same settings. */
    @TempDir
    private static Path networks;

    @TempDir
    private Path folder;

    private Path images;
    private Path out;
    private Path weights;

    @BeforeEach
    void setUp() throws IOException {
        images = Files.createDirectories(folder.resolve("images"));
        out = folder.resolve("masks");
        weights = folder.resolve("network.safetensors");
    }

    @Test
    void writesAMaskWithEachImagesNameAndSizeEvenForLargeImages() throws IOException {
        learn(1, Fit.CROP, 0, 0, 77);
        save(square(SIDE * 3 - 5, SIDE * 2 + 3, false), "wide.png");
        save(square(SIDE * 2, SIDE * 4, false), "tall.TIF");

        Outcome result = predict();

        assertThat(result.exitCode()).as(result.error()).isZero();
        assertThat(result.error()).isEmpty();
        assertFindsTheSquare("wide.png", SIDE * 3 - 5, SIDE * 2 + 3, 77);
        assertFindsTheSquare("tall.png", SIDE * 2, SIDE * 4, 77);
    }

    @Test
    void scalesImagesAsInTrainingAndScalesMasksBack() throws IOException {
        learn(1, Fit.CROP, SIDE, 0, 1);
        save(square(SIDE * 3, SIDE * 2, false), "one.jpg");

        assertThat(predict().exitCode()).isZero();

        // A pixel of the mask is two of the image's, so its border may be off by that much.
        assertFindsTheSquare("one.png", SIDE * 3, SIDE * 2, 1);
    }

    @Test
    void aSeriesGetsItsMaskAsADicomObjectAndOtherImagesAreNamed() throws IOException {
        learn(ofVolumes("CT"), 0);
        Path series = DrawnScan.of(1, 4 * SIDE, 3 * SIDE, 2)
                .write(images.resolve("p"), (x, y) -> isInside(x / 2, y * 3 / 4) ? BRIGHT_HU : DARK_HU);
        assertThat(predict().exitCode()).isZero();
        Slices scan = Slices.read(List.of(series), Optional.empty());
        RawImage expected = scan.labels(out.resolve("p.nii.gz"), Map.of());
        assertThat(expected.histogram()[1]).isPositive();
        scan(2).write(images.resolve("q.nii"));

        for (String kind : List.of("rtstruct", "seg")) {
            assertThat(predict("--dicom", kind).error()).contains("q.nii is not a DICOM volume", "1 of 2 images");

            RawImage found = scan.labels(out.resolve("p." + kind + ".dcm"), Map.of("label 1", 1));
            assertThat(IntStream.range(0, found.size())).allMatch(p -> found.at(p) == expected.at(p));
            assertThat(predict("--dicom", kind).error()).contains("already exist");
        }
        Files.delete(images.resolve("q.nii"));
        assertThat(predict("--dicom", "seg", "--skip-existing").exitCode()).isZero();
        FolderTree.remove(series);
        DrawnScan.of(2, 4 * SIDE, 3 * SIDE, 2).write(series);
        assertThat(predict("--dicom", "seg", "--skip-existing").error()).contains("from another scan");
    }

    @Test
    void aColourNetworkAcceptsGreyImages() throws IOException {
        learn(3, Fit.CROP, 0, 0, 300);
        save(square(SIDE * 2, SIDE * 2, true), "colour.png");
        save(square(SIDE * 2, SIDE * 2, false), "grey.png");

        assertThat(predict().exitCode()).isZero();

        // 300 needs 16 bits.
        assertFindsTheSquare("colour.png", SIDE * 2, SIDE * 2, 300);
        assertFindsTheSquare("grey.png", SIDE * 2, SIDE * 2, 300);
    }

    @Test
    void eachRadiographGetsAPictureAsItsMaskEvenBesideADamagedOneOrAScan() throws IOException {
        learn(settings(Modality.GREY, 0, 3).with("image.fit", Fit.CROP), 0);
        scan(1).writeDicom(images, "1", "DX");
        scan(1).writeDicom(images, "2", "CR");
        Files.move(images.resolve("20.dcm"), images.resolve("IM2"));
        Files.write(images.resolve("cut.dcm"), Arrays.copyOf(Files.readAllBytes(images.resolve("IM2")), 400));
        scan(1).writeDicom(images.resolve("study"), "3", "DX");
        scan(2).writeDicom(images.resolve("study"), "4", "CT");

        assertThat(predict().error()).contains("cut.dcm", "truncated", "1 of 5 images");

        for (String mask : List.of("10.png", "IM2.png", "study/30.png")) {
            assertFindsTheSquare(mask, SIDE * 2, SIDE * 2, 3);
        }
        assertThat(out.resolve("study-40.nii.gz")).exists();
    }

    @Test
    void aNetworkOfPicturesWritesAVolumeOfMasksForAVolumeAndWarns() throws IOException {
        learn(settings(Modality.GREY, 0, 3).with("image.fit", Fit.CROP), 0);
        scan(2).write(images.resolve("p1.nii"));
        Files.writeString(images.resolve("notes.txt"), "of no kind that is read");

        assertThat(warnings()).anyMatch(warning -> warning.contains("trained on pictures"));

        TestVolume mask = TestVolume.readLabels(out.resolve("p1.nii.gz"));
        assertThat(Set.copyOf(mask.voxels())).containsExactlyInAnyOrder(0, 3);
        assertThat(mask.dice(truth(2, 0))).isGreaterThan(0.9);
    }

    @Test
    void refusesSeveralChannelFilesForANetworkOfOneChannelButNotANumberedSeries() throws IOException {
        learn(1, Fit.CROP, 0, 0, 1);
        for (String name : List.of("one_0000.png", "two_0000.png", "two_0001.png")) {
            save(square(SIDE, SIDE, false), name);
        }
        assertThat(predict().error()).contains("two_0001.png", "two-0001", "ADG-210");

        Files.move(images.resolve("two_0001.png"), images.resolve("two-0001.png"));
        for (int i = 0; i < 10; i++) {
            save(square(SIDE, SIDE, false), "frame_000" + i + ".png");
        }
        assertThat(predict().exitCode()).isZero();
        assertThat(out.toFile().list()).hasSize(14).contains("one.png", "two.png", "two-0001.png", "frame_0000.png");
    }

    @Test
    void namesTheChannelsThatItGuessesOrSkips() throws IOException {
        learn(ofVolumes("T1"), 0);
        scan(2).write(images.resolve("p_0000.nii"));
        scan(2).write(images.resolve("p_0001.nii"));
        new DatasetJson(Map.of(0, "ADC", 1, "T1w"), Map.of()).writeTo(folder, 1, ".nii", List.of());

        assertThat(String.join(" ", warnings())).contains("T1w is read as T1", "[ADC] are not used");
    }

    @Test
    void doesNotOverwriteMasksByDefault() throws IOException {
        learn(1, Fit.CROP, 0, 0, 255);
        save(square(SIDE * 2, SIDE * 2, false), "one.png");
        Files.createDirectories(out);
        Files.writeString(out.resolve("one.png"), "a mask drawn by hand");

        assertThat(predict().error()).contains("1 of the masks", out.toString(), "--overwrite", "ADG-627");
        assertThat(out.resolve("one.png")).hasContent("a mask drawn by hand");

        assertThat(predict("--overwrite").exitCode()).isZero();
        assertFindsTheSquare("one.png", SIDE * 2, SIDE * 2, 255);
    }

    @Test
    void skipsTheMasksOfTheSameNetworkAndCorrectedOnes() throws IOException {
        learn(1, Fit.CROP, 0, 0, 255);
        save(square(SIDE * 2, SIDE * 2, false), "old.png");
        predict();
        Files.setLastModifiedTime(out.resolve("old.png"), FileTime.fromMillis(0));
        save(square(SIDE * 2, SIDE * 2, false), "new.png");

        assertThat(predict().error()).contains("--skip-existing");
        assertThat(predict("--skip-existing").exitCode()).isZero();

        assertFindsTheSquare("new.png", SIDE * 2, SIDE * 2, 255);
        assertThat(Files.getLastModifiedTime(out.resolve("old.png")).toMillis()).isZero();

        // An editor saves the mask without its watermark.
        ImageIO.write(
                square(SIDE * 2, SIDE * 2, false), "png", out.resolve("old.png").toFile());
        byte[] corrected = Files.readAllBytes(out.resolve("old.png"));
        assertThat(predict("--skip-existing", "--overwrite").exitCode()).isZero();
        assertThat(out.resolve("old.png")).hasBinaryContent(corrected);

        learn(1, Fit.CROP, SIDE, 0, 255);
        assertThat(predict("--skip-existing").error()).contains("1 of the masks", "from another network", "ADG-627");
    }

    @Test
    void segmentsTheOtherImagesAndNamesEachThatItCannotRead() throws IOException {
        learn(1, Fit.CROP, 0, 0, 255);
        save(square(SIDE * 2, SIDE * 2, false), "a.png");
        save(square(SIDE * 2, SIDE * 2, false), "z.png");
        byte[] whole = Files.readAllBytes(images.resolve("a.png"));
        Files.write(images.resolve("truncated.png"), Arrays.copyOf(whole, whole.length / 2));
        Files.createFile(images.resolve("empty.nii.gz"));
        Files.createFile(Files.createDirectory(images.resolve("series")).resolve("1.dcm"));
        Files.createSymbolicLink(images.resolve("link.png"), Path.of("gone"));
        save(square(SIDE, SIDE, true), "colour.png");

        Outcome result = predict();

        assertThat(result.exitCode()).isEqualTo(1);
        assertThat(result.error())
                .contains("truncated.png", "empty.nii.gz", "series", "link.png", "colour.png", "5 of 7");
        assertThat(out.toFile().list()).containsExactlyInAnyOrder("legend.json", "a.png", "z.png");
        assertFindsTheSquare("z.png", SIDE * 2, SIDE * 2, 255);
    }

    @Test
    void findsTheWeightsInARunFolderAndRefusesAVolumeInMicrometres() throws IOException {
        RunSettings run = ofVolumes("CT");
        Path runFolder = Files.createDirectory(folder.resolve("run"));
        Files.writeString(runFolder.resolve("run.json"), run.toJson());
        weights = Files.createDirectories(runFolder.resolve("state/" + run.name() + "/segmenter"))
                .resolve("network.safetensors");
        learn(run, 0);
        scan(2).write(images.resolve("p.nii"));
        TestVolume.of(List.of(SIDE, SIDE, 2), List.of(1000, 1000, 3000), (x, y, z) -> -x * y)
                .write(images.resolve("q.nii"));

        for (Path given : List.of(runFolder, weights.getParent())) {
            weights = given;
            assertThat(predict("--overwrite").error()).contains("q.nii", "1000.0 mm", "1 of 2");
            assertThat(out.toFile().list()).containsOnly("legend.json", "p.nii.gz");
        }
    }

    @Test
    void leavesNoHiddenFolderAfterASignalAndRemovesThatOfAKilledCommand() throws Exception {
        learn(1, Fit.CROP, 0, 0, 255);
        save(square(SIDE * 2, SIDE * 2, false), "one.png");
        save(square(SIDE * 2, SIDE * 2, false), "two.png");
        Files.createDirectories(out.resolve(".new123"));
        Process command = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        System.getProperty("java.class.path"),
                        PausedPrediction.class.getName(),
                        images.toString(),
                        weights.toString(),
                        out.toString())
                .redirectErrorStream(true)
                .start();

        assertThat(command.inputReader().lines().anyMatch("paused"::equals)).isTrue();
        command.toHandle().destroy();
        command.waitFor();

        assertThat(out.toFile().list()).containsExactlyInAnyOrder("one.png", "legend.json");
    }

    /** Waits for a signal after the first mask. */
    static final class PausedPrediction {

        private PausedPrediction() {}

        public static void main(String[] paths) {
            Path out = Path.of(paths[2]);
            new Prediction(
                            Path.of(paths[0]),
                            Path.of(paths[1]),
                            out,
                            false,
                            false,
                            PictureScale.UNKNOWN,
                            Optional.empty())
                    .run(_ -> {}, (_, _) -> {
                        if (Files.exists(out.resolve("one.png"))) {
                            System.out.println("paused");
                            new Semaphore(0).acquireUninterruptibly();
                        }
                    });
        }
    }

    @Test
    void explainsWhyMasksCannotBeWritten() throws IOException {
        learn(1, Fit.CROP, 0, 0, 255);
        save(square(SIDE * 2, SIDE * 2, false), "one.png");
        Files.writeString(out, "a file where the folder should be");

        assertThat(predict().error()).contains("The masks cannot be written: ").contains("(ADG-628)");
    }

    @Test
    void refusesAColourImageForANetworkOfGreyOnes() throws IOException {
        learn(1, Fit.CROP, 0, 0, 255);
        save(square(SIDE, SIDE, true), "colour.png");

        assertThat(predict().error())
                .contains(images.resolve("colour.png").toString(), "[R, G, B]", "[grey]", "ADG-210");
    }

    @Test
    void padsAnImageSmallerThanTheNetworksWindow() throws IOException {
        learn(1, Fit.CROP, 0, 0, 255);
        save(square(SIDE - 1, SIDE, false), "small.png");

        assertThat(predict().exitCode()).isZero();

        assertFindsTheSquare("small.png", SIDE - 1, SIDE, 255);
    }

    @Test
    void refusesAPictureOfAnotherSizeBeforeAnyWorkUnlessItsScaleIsGiven() throws IOException {
        learn(
                settings(List.of("grey:none"), 0, 1)
                        .with(Map.of("image.sourceSize", 2 * SIDE, "image.symmetry", "NONE")),
                MARGIN);
        int side = 8 * SIDE;
        List<Integer> size = List.of(side, side, 1);
        TestVolume field =
                TestVolume.of(size, MM, (x, y, z) -> isInside(x % (2 * SIDE), y % (2 * SIDE)) ? BRIGHT : DARK);
        TestVolume truth = TestVolume.of(size, MM, (x, y, z) -> label(x % (2 * SIDE), y % (2 * SIDE), 2 * MARGIN));
        PngFile.write(
                images.resolve("field.png"),
                field.voxels().stream().mapToInt(v -> v).toArray(),
                1,
                side,
                side);

        save(square(2 * SIDE, 2 * SIDE, false), "a.png");

        assertThat(predict().error()).contains("field.png", "32 pixels", "--scale keep", "--scale resize", "ADG-627");
        assertThat(out).doesNotExist();

        assertThat(predict("--scale=resize").exitCode()).isZero();
        assertThat(picture("field.png").dice(truth)).isLessThan(0.5);

        assertThat(predict("--scale=keep", "--overwrite").exitCode()).isZero();
        assertThat(picture("field.png").dice(truth)).isGreaterThan(0.75);
        List<Double> progress = new ArrayList<>();
        new Prediction(images, weights, out, true, false, PictureScale.KEEP, Optional.empty())
                .run(file -> {}, (done, all) -> progress.add(done));
        // The second picture has 7 x 7 windows.
        assertThat(progress).isSorted().contains(1 + 1 / 49.0).endsWith(2.0);

        Files.delete(images.resolve("field.png"));
        save(square(2 * SIDE, 2 * SIDE, false), "usual.png");
        assertThat(warnings()).isEmpty();
    }

    @Test
    void aPictureOfNoiseGetsAnEmptyMask() throws IOException {
        learn(settings(Modality.GREY, 0, 1).with("image.fit", Fit.CROP), 0);
        PngFile.write(
                images.resolve("blank.png"),
                new SplittableRandom(0).ints(32 * 32, 200, 220).toArray(),
                1,
                32,
                32);

        List<String> warnings = warnings();

        assertThat(picture("blank.png").voxels()).containsOnly(0);
        assertThat(warnings)
                .anyMatch(warning -> warning.contains("blank.png") && warning.contains("nothing but noise"));
    }

    /** The network leaves out a square's first rows. They are superior in a sagittal slice, but not in an axial one. */
    @Test
    void cutsThickSagittalSlicesAsAcquiredAndKeepsTheirGrid() throws IOException {
        learn(ofVolumes("CT").with("image.symmetry", "NONE"), MARGIN);
        List<Integer> size = List.of(3, 2 * SIDE, 2 * SIDE);
        List<Integer> spacing = List.of(4, 1, 1);
        TestVolume.of(size, spacing, (x, y, z) -> isInside(y, 2 * SIDE - 1 - z) ? BRIGHT_HU : DARK_HU)
                .write(images.resolve("p.nii"));

        assertThat(warnings()).anyMatch(warning -> warning.contains("axial"));

        TestVolume mask = TestVolume.readLabels(out.resolve("p.nii.gz"));
        assertThat(mask.size()).isEqualTo(size);
        assertThat(mask.spacing()).isEqualTo(spacing);
        // With the first rows, the Dice score would be 0.88 at most.
        assertThat(mask.dice(TestVolume.of(size, spacing, (x, y, z) -> label(y, 2 * SIDE - 1 - z, MARGIN))))
                .isGreaterThan(0.92);
    }

    @Test
    void takesOneFileAFolderOfNrrdFilesAndADicomSeries() throws IOException {
        learn(ofVolumes("CT"), 0);
        Path file = scan(3).write(folder.resolve("single/a.nii"));
        scan(3).write(folder.resolve("single/ignored.nii"));
        scan(3).write(folder.resolve("nrrd/b.nrrd"));
        scan(3).write(folder.resolve("nrrd/c.nhdr"));
        Path series = scan(3).write(folder.resolve("dicom/d"));

        for (Path input : List.of(file, folder.resolve("nrrd"), series)) {
            images = input;
            assertThat(predict()).as(input.toString()).isEqualTo(new Outcome(0, ""));
        }

        assertThat(out.toFile().list())
                .containsExactlyInAnyOrder("legend.json", "a.nii.gz", "b.nii.gz", "c.nii.gz", "d.nii.gz");
        TestVolume mask = TestVolume.readLabels(out.resolve("a.nii.gz"));
        assertThat(mask.dice(truth(3, 0))).isGreaterThan(0.9);
        for (String name : List.of("a.nii.gz", "b.nii.gz", "c.nii.gz", "d.nii.gz")) {
            assertThat(TestVolume.readLabels(out.resolve(name))).as(name).isEqualTo(mask);
        }
    }

    @Test
    void mirrorsTheFoldersOfAnArchive() throws IOException {
        learn(ofVolumes("CT"), 0);
        scan(2).write(images.resolve("anna/study/series"));
        scan(3).write(images.resolve("ben/study/series"));
        scan(4).write(images.resolve("ben/later.nii"));

        assertThat(predict()).isEqualTo(new Outcome(0, ""));

        for (var mask : Map.of("anna/study/series", 2, "ben/study/series", 3, "ben/later", 4)
                .entrySet()) {
            assertThat(TestVolume.readLabels(out.resolve(mask.getKey() + ".nii.gz"))
                            .dice(truth(mask.getValue(), 0)))
                    .isGreaterThan(0.9);
        }
    }

    @Test
    void warnsOnlyOfScansThatAreUnlikeTheTrainingData() throws IOException {
        learn(ofVolumes("CT"), 0);
        List<Integer> size = List.of(SIDE, SIDE, 2);
        TestVolume.of(size, MM, (x, y, z) -> isInside(x, y) ? BRIGHT_HU : DARK_HU)
                .write(images.resolve("usual.nii"));
        assertThat(warnings()).isEmpty();

        TestVolume.of(size, List.of(3, 3, 9), (x, y, z) -> x == 0 ? DARK_HU : 3000)
                .write(images.resolve("odd.nii"));

        assertThat(String.join(" ", warnings()))
                .contains("odd", "coarser", "field of view", "brighter")
                .doesNotContain("usual");
    }

    @Test
    void warnsOfAScanWithoutOrientationAndOfAnEmptyOne() throws IOException {
        learn(ofVolumes("CT"), 0);
        Path file = scan(2).write(images.resolve("unplaced.nii"));
        byte[] bytes = Files.readAllBytes(file);
        int sformCode = 254;
        bytes[sformCode] = 0;
        Files.write(file, bytes);
        TestVolume.of(List.of(SIDE, SIDE, 2), MM, (x, y, z) -> -1000).write(images.resolve("air.nii"));

        assertThat(String.join(" ", warnings())).contains("no orientation", "middle slice is empty");
    }

    @Test
    void skipsADoseReportButNotASeriesOfEmptyFiles() throws IOException {
        learn(ofVolumes("CT"), 0);
        scan(2).write(images.resolve("study/series"));
        String modalityOfAReport = "\b\0`\0\2\0\0\0SR";
        String implicitSyntax = "\2\0\20\0UI\22\0" + "1.2.840.10008.1.2\0";
        Files.writeString(
                Files.createDirectory(images.resolve("study/dose")).resolve("1.dcm"),
                "\0".repeat(128) + "DICM" + implicitSyntax + modalityOfAReport);
        Files.createFile(Files.createDirectory(images.resolve("study/lost")).resolve("1.IMA"));

        assertThat(predict().error()).contains("lost", "damaged", "1 of 2 images");
        assertThat(out.resolve("study/series.nii.gz")).exists();
    }

    @Test
    void refusesASeriesWhoseLastSliceIsDamaged() throws IOException {
        learn(ofVolumes("CT"), 0);
        Path series = scan(4).write(images.resolve("series"));
        Files.write(series.resolve("3.dcm"), new byte[0]);

        assertThat(predict().error()).contains("3.dcm", "damaged");
        assertThat(out.resolve("series.nii.gz")).doesNotExist();
    }

    @Test
    void writesOneMaskForAllChannelsOfACaseAndRefusesACaseThatLacksOne() throws IOException {
        learn(ofVolumes("native:-160..240", "contrast:-160..240"), 0);
        scan(2).write(images.resolve("case_7_0000.nii"));
        assertThat(predict().error()).contains("case_7_0000.nii", "contrast", "ADG-210");

        scan(2).write(images.resolve("case_7_0001.nii"));
        scan(2).write(images.resolve("case_8_0001.nii"));
        assertThat(predict().error()).contains("case_8_0001.nii", "native", "ADG-210");
        assertThat(out.toFile().list()).containsOnly("legend.json", "case_7.nii.gz");

        Files.delete(images.resolve("case_8_0001.nii"));
        assertThat(warnings()).anyMatch(warning -> warning.contains("in the order [native, contrast]"));
        assertThat(out.toFile().list()).containsOnly("legend.json", "case_7.nii.gz");
        assertThat(TestVolume.readLabels(out.resolve("case_7.nii.gz")).dice(truth(2, 0)))
                .isGreaterThan(0.9);
    }

    @Test
    void theReportedDiceIsTheMeanOverPatientsOfTheWrittenMasks() throws IOException {
        // The spacing differs from the files', and the patients differ in size and in their agreement with the network.
        RunSettings run = ofVolumes("CT").with("image.spacing", 1.5);
        Map<String, TestVolume> labels = Map.of("a", truth(2, 0), "b", truth(5, 8));
        for (var patient : labels.entrySet()) {
            scan(patient.getValue().size().get(2)).write(folder.resolve("mercy/images/" + patient.getKey() + ".nii"));
            patient.getValue().write(folder.resolve("mercy/labels/" + patient.getKey() + ".nii"));
        }
        images = folder.resolve("mercy/images");
        SegmentationScore reported;
        try (var training = new SegmentationTraining(run, List.of())) {
            learn(training, run, 0);
            List<SiteFolder> sites =
                    DatasetFolder.open(folder.resolve("mercy"), HeldOut.ALL).sites();
            reported = training.score(TrainingSet.ASYNDGAN, new TestSet(run, sites))
                    .score();
        }

        assertThat(predict().exitCode()).isZero();

        double first = TestVolume.readLabels(out.resolve("a.nii.gz")).dice(labels.get("a"));
        double second = TestVolume.readLabels(out.resolve("b.nii.gz")).dice(labels.get("b"));
        assertThat(second).isBetween(0.3, first - 0.1);
        assertThat(reported.patients()).isEqualTo(2);
        assertThat(reported.dice()).isCloseTo((first + second) / 2, within(1e-9));
    }

    @Test
    void refusesAFolderThatIsMissingOrHoldsNoImage() throws IOException {
        learn(1, Fit.CROP, 0, 0, 255);

        assertThat(predict().error()).contains(images.toString(), "PNG", "NIfTI", "DICOM", "ADG-627");

        Files.delete(images);
        assertThat(predict().error()).contains(images + " does not exist", "--predict", "ADG-627");
    }

    @Test
    void refusesTwoImagesWhoseMasksWouldHaveOneNameButSegmentsOtherFolders() throws IOException {
        learn(1, Fit.CROP, 0, 0, 255);
        save(square(SIDE, SIDE, false), "one.png");
        save(square(SIDE, SIDE, false), "one.tif");
        Files.createDirectory(images.resolve("other"));
        save(square(SIDE, SIDE, false), "other/one.png");

        assertThat(predict().error()).contains(images.resolve("one.png").toString(), "one.tif", "ADG-213", "2 of 3");
    }

    @Test
    void refusesToWriteOverTheImagesByAnotherName() throws IOException {
        learn(1, Fit.CROP, 0, 0, 255);
        save(square(SIDE, SIDE, false), "one.png");
        byte[] before = Files.readAllBytes(images.resolve("one.png"));
        out = Files.createSymbolicLink(folder.resolve("link"), images);

        assertThat(predict("--overwrite").error()).contains("overwrite the images in " + images, "ADG-627");
        assertThat(images.resolve("one.png")).hasBinaryContent(before);
    }

    @Test
    void refusesToWriteOverTheImagesOfASkippedFolder() throws IOException {
        learn(1, Fit.CROP, 0, 0, 255);
        Files.createDirectory(images.resolve("images"));
        for (String name : List.of("one.png", "one.tif", "images/one.png")) {
            save(square(SIDE, SIDE, false), name);
        }
        byte[] before = Files.readAllBytes(images.resolve("one.png"));
        out = folder;

        assertThat(predict("--overwrite").error()).contains("overwrite the images in " + images);
        assertThat(images.resolve("one.png")).hasBinaryContent(before);
    }

    @Test
    void refusesToWriteOverTheImages() throws IOException {
        learn(1, Fit.CROP, 0, 0, 255);
        save(square(SIDE, SIDE, false), "one.png");
        out = folder.resolve("masks/../images");

        assertThat(predict().error()).contains("overwrite the images in " + images, "ADG-627");
    }

    @Test
    void refusesAFileThatHoldsNoNetworkOfThisKind() throws IOException {
        Files.writeString(weights, "not a network");
        save(square(SIDE, SIDE, false), "one.png");

        Outcome result = predict();

        assertThat(result.exitCode()).isEqualTo(1);
        assertThat(result.error())
                .startsWith("The weights " + weights + " cannot be used (")
                .contains("network.safetensors", "ADG-626")
                .hasLineCount(1);
    }

    @Test
    void refusesWeightsThatAreMissing() throws IOException {
        save(square(SIDE, SIDE, false), "one.png");

        assertThat(predict().error()).contains(weights.toString(), "No such file", "ADG-626");
    }

    /** Trains a network on squares until it finds them, and writes it as a trainer would. */
    private void learn(int channels, Fit fit, int loadSize, int background, int value) throws IOException {
        List<String> names = channels == 1 ? List.of("grey:none") : List.of("R:none", "G:none", "B:none");
        learn(settings(names, background, value).with(Map.of("image.fit", fit, "image.loadSize", loadSize)), 0);
    }

    private void learn(RunSettings run, int margin) throws IOException {
        Path trained = networks.resolve(UUID.nameUUIDFromBytes((run.toJson() + margin).getBytes(StandardCharsets.UTF_8))
                .toString());
        if (Files.exists(trained)) {
            Files.copy(trained, weights, StandardCopyOption.REPLACE_EXISTING);
            return;
        }
        try (var training = new SegmentationTraining(run, List.of())) {
            learn(training, run, margin);
        }
        Files.copy(weights, trained);
    }

    private void learn(SegmentationTraining training, RunSettings run, int margin) throws IOException {
        training.learnFrom(squares(run.channels(), margin));
        while (!training.isFinished()) {
            training.step();
        }
        training.file(TrainingSet.Kind.ASYNDGAN, Map.of()).writeTo(weights);
    }

    private static RunSettings settings(List<String> channels, int background, int value) {
        return RunSettings.DEFAULT
                .with(Map.of(
                        "image.size", SIDE, "image.channels", channels, "image.labels", List.of(background, value)))
                .with(Map.of("image.symmetry", "DIHEDRAL", "segmentation.augmentation", "none"))
                .with(Map.of("segmentation.width", 4, "segmentation.depth", 1, "segmentation.batchSize", 4))
                .with(Map.of("segmentation.steps", 90, "segmentation.learningRate", 0.02));
    }

    private static RunSettings ofVolumes(String... channels) {
        return settings(List.of(channels), 0, 1).with(Map.of("image.plane", "AXIAL", "image.spacing", 1.0));
    }

    /** Axial CT slices that all show the square. */
    private static TestVolume scan(int slices) {
        return TestVolume.of(
                List.of(2 * SIDE, 2 * SIDE, slices), MM, (x, y, z) -> isInside(x, y) ? BRIGHT_HU : DARK_HU);
    }

    private static TestVolume truth(int slices, int margin) {
        return TestVolume.of(List.of(2 * SIDE, 2 * SIDE, slices), MM, (x, y, z) -> label(x, y, margin));
    }

    /** The square without its first rows. */
    private static int label(int x, int y, int margin) {
        return isInside(x, y) && y >= FROM + margin ? 1 : 0;
    }

    private TestVolume picture(String name) throws IOException {
        BufferedImage mask = ImageIO.read(out.resolve(name).toFile());
        return TestVolume.of(
                List.of(mask.getWidth(), mask.getHeight(), 1),
                MM,
                (x, y, z) -> mask.getRaster().getSample(x, y, 0));
    }

    private List<String> warnings() {
        return new Prediction(images, weights, out, true, false, PictureScale.UNKNOWN, Optional.empty())
                .run(file -> {}, (done, all) -> {})
                .warnings();
    }

    /** Bright rectangles, whose labels lack the first {@code margin} rows. */
    private static List<TrainingSample> squares(int channels, int margin) {
        SplittableRandom random = new SplittableRandom(2);
        List<TrainingSample> samples = new ArrayList<>();
        for (int sample = 0; sample < (margin == 0 ? 8 : 32); sample++) {
            float[] image = new float[channels * SIDE * SIDE];
            byte[] labels = new byte[SIDE * SIDE];
            // A margin is learnt only from rectangles whose edges are inside the image.
            int left = random.nextInt(margin == 0 ? SIDE : SIDE / 2 + 2);
            int top = margin == 0 ? random.nextInt(SIDE) : random.nextInt(1, SIDE / 2 + 2);
            int right = margin == 0 ? SIDE : left + random.nextInt(6, SIDE);
            int bottom = margin == 0 ? SIDE : top + random.nextInt(6, SIDE);
            for (int i = 0; i < image.length; i++) {
                int p = i % labels.length;
                boolean inside = p % SIDE >= left && p / SIDE >= top && p % SIDE < right && p / SIDE < bottom;
                labels[p] = (byte) (inside && p / SIDE >= top + margin ? 1 : 0);
                image[i] = (inside ? BRIGHT : DARK) / 127.5f - 1;
            }
            samples.add(new TrainingSample(
                    FloatTensor.of(image, channels, SIDE, SIDE), LabelMap.of(SIDE, SIDE, 2, labels)));
        }
        if (margin == 0) {
            // Most tiles of a large image are empty.
            samples.add(new TrainingSample(
                    FloatTensor.generate(i -> DARK / 127.5f - 1, channels, SIDE, SIDE),
                    LabelMap.generate(SIDE, SIDE, 2, p -> 0)));
        }
        return samples;
    }

    private static BufferedImage square(int width, int height, boolean isColour) {
        BufferedImage picture = new BufferedImage(
                width, height, isColour ? BufferedImage.TYPE_3BYTE_BGR : BufferedImage.TYPE_BYTE_GRAY);
        for (int y = 0; y < height; y++) {
            for (int x = 0; x < width; x++) {
                for (int band = 0; band < (isColour ? 3 : 1); band++) {
                    // A file in colour whose bands are all alike is read as a grey one.
                    picture.getRaster().setSample(x, y, band, (isInside(x, y) ? BRIGHT : DARK) + band * TINGE);
                }
            }
        }
        return picture;
    }

    private static boolean isInside(int x, int y) {
        return x >= FROM && x < FROM + LENGTH && y >= FROM && y < FROM + LENGTH;
    }

    private void save(BufferedImage picture, String name) throws IOException {
        String format = name.substring(name.indexOf('.') + 1).toLowerCase(java.util.Locale.ROOT);
        assertThat(ImageIO.write(picture, format, images.resolve(name).toFile()))
                .isTrue();
    }

    private void assertFindsTheSquare(String name, int width, int height, int value) throws IOException {
        BufferedImage mask = ImageIO.read(out.resolve(name).toFile());
        assertThat(List.of(mask.getWidth(), mask.getHeight())).as(name).containsExactly(width, height);
        Set<Integer> values = new TreeSet<>();
        int right = 0;
        for (int y = 0; y < height; y++) {
            for (int x = 0; x < width; x++) {
                int found = mask.getRaster().getSample(x, y, 0);
                values.add(found);
                right += found == (isInside(x, y) ? value : 0) ? 1 : 0;
            }
        }
        assertThat(values).as("values of %s", name).containsExactly(0, value);
        assertThat((double) right / width / height).as("agreement of %s", name).isGreaterThan(0.95);
    }

    private Outcome predict(String... more) {
        StringWriter error = new StringWriter();
        CommandLine command = Asyndgan.commandLine("segment").setErr(new PrintWriter(error, true));
        List<String> arguments =
                new ArrayList<>(List.of("segment", "--predict=" + images, "--weights=" + weights, "--out=" + out));
        arguments.addAll(List.of(more));
        int code = command.execute(arguments.toArray(String[]::new));
        return new Outcome(code, error.toString().strip());
    }

    private record Outcome(int exitCode, String error) {}
}
