package org.asyndgan.imaging.output.dicom;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.assertj.core.api.Assumptions.assumeThat;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.asyndgan.imaging.annotation.DicomLabels;
import org.asyndgan.imaging.annotation.DrawnScan;
import org.asyndgan.imaging.dicom.DataSet;
import org.asyndgan.imaging.dicom.DicomFile;
import org.asyndgan.imaging.dicom.Tag;
import org.asyndgan.imaging.image.RawImage;
import org.asyndgan.imaging.output.dicom.PredictedLabel.Kind;
import org.asyndgan.imaging.output.dicom.PredictedLabel.Origin;
import org.asyndgan.imaging.output.dicom.PredictedLabel.Structure;
import org.asyndgan.imaging.patients.Watermark;
import org.asyndgan.imaging.volume.DicomScan;
import org.asyndgan.imaging.volume.Slices;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class PredictedLabelTest {

    private static final Origin ORIGIN = new Origin("n1", "1.0", LocalDateTime.of(2020, 2, 3, 4, 5, 6));

    private DrawnScan scan = DrawnScan.of(1, 13, 11, 3);
    private List<Structure> structures = List.of(new Structure("cord", 0xff0000), new Structure("jaw", 0xffffff));
    private Slices slices;

    @TempDir
    private Path folder;

    @ParameterizedTest
    @EnumSource
    void aRoundTripChangesNoVoxel(Kind kind) throws IOException {
        for (int seed = 0; seed < 12; seed++) {
            var random = new SplittableRandom(seed);
            scan = scan.tilted(seed % 3 * 31).withHeights(0.0, 2.0, seed % 2 == 0 ? 4.0 : 7.5);
            int[] classes = noise(random, seed / 11.0);

            assertThat(read(write(kind, classes))).as("seed %d", seed).isEqualTo(classes);
        }
    }

    @ParameterizedTest
    @EnumSource
    void theObjectIsANewSeriesInTheScansStudyAndFrameOfReference(Kind kind) throws IOException {
        Path file = write(kind, noise(new SplittableRandom(1), 0.5));

        DicomFile object = DicomFile.read(file);
        assertThat(object.text(Tag.PATIENT_NAME)).hasValue("M\u00fcller^P1");
        assertThat(object.text(Tag.STUDY)).hasValue(scan.uid(1));
        assertThat(object.text(Tag.FRAME_OF_REFERENCE)).hasValue(scan.uid(2));
        assertThat(object.text(Tag.SERIES)).get().isNotEqualTo(scan.uid(3));
        assertThat(DicomLabels.read(file).references().series()).containsExactly(scan.uid(3));
        assertThat(DicomLabels.read(file).references().instances())
                .containsOnly(scan.uid(10), scan.uid(11), scan.uid(12));
    }

    @Test
    void structuresHaveTheirColoursAndAreAutomaticAndUnapproved() throws IOException {
        DicomFile contours = DicomFile.read(write(Kind.RTSTRUCT, noise(new SplittableRandom(1), 0.5)));
        DicomFile segments = DicomFile.read(write(Kind.SEG, noise(new SplittableRandom(1), 0.5)));

        assertThat(contours.text(Tag.APPROVAL_STATUS)).hasValue("UNAPPROVED");
        assertThat(contours.item(Tag.ROIS).orElseThrow().text(Tag.ROI_ALGORITHM))
                .hasValue("AUTOMATIC");
        assertThat(contours.item(Tag.ROI_CONTOURS).orElseThrow().numbers(Tag.ROI_COLOUR))
                .containsExactly(255, 0, 0);
        assertThat(segments.text(Tag.CONTENT_LABEL)).hasValue("UNAPPROVED");
        DataSet red = segments.item(Tag.SEGMENTS).orElseThrow();
        assertThat(red.text(Tag.SEGMENT_ALGORITHM_TYPE)).hasValue("AUTOMATIC");
        // Red is (54.3, 80.8, 69.9) in CIELAB with the white point D50.
        ByteBuffer lab = red.bytes(Tag.SEGMENT_COLOUR);
        assertThat(new double[] {lab.getChar() / 655.35, lab.getChar() / 257.0 - 128, lab.getChar() / 257.0 - 128})
                .containsExactly(new double[] {54.3, 80.8, 69.9}, within(0.3));
    }

    @ParameterizedTest
    @EnumSource
    void aNameInAnotherScriptLeavesThePatientsNameIntact(Kind kind) throws IOException {
        structures = List.of(new Structure("\u810a\u9ac4", 0), new Structure("a\\b", 0));

        Path file = write(kind, noise(new SplittableRandom(1), 0.5));

        assertThat(DicomLabels.read(file).names()).containsExactly("\u810a\u9ac4", "a/b");
        assertThat(DicomFile.read(file).text(Tag.PATIENT_NAME)).hasValue("M\u00fcller^P1");
    }

    @ParameterizedTest
    @EnumSource
    void aPredictionCountsAsTheUsersOnceItsShapeHasChanged(Kind kind) throws IOException {
        int[] classes = noise(new SplittableRandom(1), 0.5);
        Path file = write(kind, classes);
        String mark = DicomLabels.read(file).comment();
        assertThat(Watermark.networkOf(file)).hasValue("n1");
        assertThat(Watermark.originOf(file)).isEqualTo(Watermark.Origin.OWN_OUTPUT);

        classes[40] = (classes[40] + 1) % 3;
        Path corrected = folder.resolve("corrected");
        label().write(corrected, kind, p -> classes[p], ORIGIN, _ -> mark);

        assertThat(Watermark.originOf(corrected)).isEqualTo(Watermark.Origin.USER);
    }

    @Test
    void aPredictionCountsAsTheUsersOnceItIsApproved() throws IOException {
        byte[] bytes = Files.readAllBytes(write(Kind.RTSTRUCT, noise(new SplittableRandom(1), 0.5)));
        String approved = new String(bytes, StandardCharsets.ISO_8859_1).replace("UNAPPROVED", "APPROVED  ");

        Path file = Files.writeString(folder.resolve("approved"), approved, StandardCharsets.ISO_8859_1);

        assertThat(Watermark.originOf(file)).isEqualTo(Watermark.Origin.USER);
    }

    @ParameterizedTest
    @EnumSource
    @org.junit.jupiter.api.Tag("long")
    @org.junit.jupiter.api.Tag("tools")
    void dciodvfyFindsNoError(Kind kind) throws IOException, InterruptedException {
        scan = scan.tilted(17);

        String report =
                run("dciodvfy", write(kind, noise(new SplittableRandom(1), 0.5)).toString());

        assertThat(report)
                .contains(kind == Kind.SEG ? "Segmentation" : "RTStructureSet")
                .doesNotContain("Error");
    }

    @Test
    @org.junit.jupiter.api.Tag("long")
    @org.junit.jupiter.api.Tag("tools")
    void plastimatchFillsTheContoursWithTheSameVoxels() throws IOException, InterruptedException {
        int[] classes = noise(new SplittableRandom(1), 0.7);
        Path masks = folder.resolve("masks");

        run(
                "plastimatch",
                "convert",
                "--input",
                write(Kind.RTSTRUCT, classes).toString(),
                "--xor-contours",
                "--referenced-ct",
                folder.resolve("ct").toString(),
                "--output-prefix",
                masks.toString(),
                "--prefix-format",
                "nii.gz");

        assertThat(read(masks)).isEqualTo(classes);
    }

    private static String run(String... command) throws IOException, InterruptedException {
        assumeThat(Path.of("/usr/bin", command[0]))
                .as("SKIPPED: the test that needs " + command[0])
                .exists();
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.ISO_8859_1);
        assertThat(process.waitFor()).as(output).isZero();
        return output;
    }

    /** Random classes give holes, islands, single voxels, and pixels that touch at a corner. */
    private int[] noise(SplittableRandom random, double share) {
        return IntStream.generate(() -> random.nextDouble() < share ? 1 + random.nextInt(5) / 4 : 0)
                .limit((long) scan.width() * scan.height() * scan.heights().size())
                .toArray();
    }

    private PredictedLabel label() throws IOException {
        DicomScan series = DicomScan.in(scan.write(folder.resolve("ct"))).getFirst();
        slices = Slices.read(series, Optional.empty());
        return new PredictedLabel(series, slices.voxelGrid(), structures);
    }

    private Path write(Kind kind, int[] classes) throws IOException {
        Path file = folder.resolve(kind + ".dcm");
        label().write(file, kind, p -> classes[p], ORIGIN, hash -> Watermark.ofPrediction("n1", hash));
        return file;
    }

    private int[] read(Path label) {
        RawImage values = slices.labels(label, Map.of("cord", 1, "jaw", 2));
        return IntStream.range(0, values.size()).map(values::at).toArray();
    }
}
