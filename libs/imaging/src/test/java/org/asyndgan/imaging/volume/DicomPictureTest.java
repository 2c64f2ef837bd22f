package org.asyndgan.imaging.volume;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;
import static org.asyndgan.imaging.volume.DicomExamples.FRAMES;
import static org.asyndgan.imaging.volume.DicomExamples.LOSSY_JPEG;
import static org.asyndgan.imaging.volume.DicomExamples.RLE;
import static org.asyndgan.imaging.volume.DicomExamples.SOP_CLASS;
import static org.asyndgan.imaging.volume.DicomExamples.lossyJpeg;
import static org.asyndgan.imaging.volume.DicomExamples.palette;
import static org.asyndgan.imaging.volume.DicomExamples.runLengths;
import static org.asyndgan.imaging.volume.DicomExamples.segmentedPalette;
import static org.asyndgan.imaging.volume.DicomExamples.ultrasound;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.asyndgan.imaging.file.ImageDecoder;
import org.asyndgan.imaging.image.RawImage;
import org.asyndgan.imaging.layout.SiteFolder;
import org.asyndgan.imaging.patients.CaseFiles;
import org.asyndgan.imaging.prepared.LoadedCase;
import org.asyndgan.imaging.prepared.TestImages;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Sites whose images are DICOM pictures, with PNG masks. */
class DicomPictureTest {

    private static final int MODALITY = 0x00080060;
    private static final int PATIENT_ID = 0x00100020;
    private static final int PHOTOMETRIC = 0x00280004;

    @TempDir
    private Path site;

    @ParameterizedTest
    @ValueSource(strings = {"a.dcm", "a", "a/IM0001", "a/STUDY/SERIES/1.dcm"})
    void isAPictureWithItsRowsAsStored(String name) throws IOException {
        radiograph().write(site.resolve("images/" + name));
        mask("a");

        LoadedCase read = read();

        assertThat(read.scan().volume()).isEmpty();
        assertThat(read.scan().channelNames()).containsExactly("grey");
        // The range from -2 to 3 has five steps of 65535 / 5 = 13107.
        assertThat(samples(read.scan().preview())).containsExactly(0, 13107, 26214, 39321, 52428, 65535);
        assertThat(samples(read.label())).containsExactly(0, 0, 0, 0, 1, 1);
    }

    @Test
    void isInvertedIfItsSmallestValueIsWhite() throws IOException {
        radiograph().text(PHOTOMETRIC, "CS", "MONOCHROME1").write(site.resolve("images/a.dcm"));
        mask("a");

        assertThat(samples(read().scan().preview())).containsExactly(65535, 52428, 39321, 26214, 13107, 0);
    }

    @Test
    void belongsToThePatientInItsHeader() throws IOException {
        for (String name : List.of("a", "b", "c")) {
            radiograph()
                    .text(PATIENT_ID, "LO", name.equals("c") ? "2" : "1")
                    .write(site.resolve("images/" + name + ".dcm"));
            mask(name);
        }

        assertThat(SiteFolder.open(site).cases())
                .extracting(files -> files.patient().orElseThrow())
                .containsExactly("a", "a", "c");
    }

    @Test
    void twoViewsInOneCaseAreNotStacked() throws IOException {
        radiograph().write(site.resolve("images/a/front.dcm"));
        radiograph().text(0x00200013, "IS", "2").write(site.resolve("images/a/side.dcm"));
        mask("a");

        assertThatThrownBy(this::read).hasMessageContainingAll("2 DICOM pictures", "a case of its own", "ADG-206");
    }

    @Test
    void aTruncatedFileIsCalledDamaged() throws IOException {
        Path file = radiograph().write(site.resolve("images/a.dcm"));
        Files.write(file, Arrays.copyOf(Files.readAllBytes(file), (int) Files.size(file) - 4));
        mask("a");

        assertThatThrownBy(this::read).hasMessageContainingAll("truncated", "ADG-206");
    }

    @Test
    void aSliceOfACtRemainsAVolume() throws IOException {
        radiograph().text(MODALITY, "CS", "CT").write(site.resolve("images/a.dcm"));
        mask("a");

        assertThatThrownBy(this::read).hasMessageContainingAll("is a volume", "radiograph", "ADG-205");
    }

    @ParameterizedTest
    @ValueSource(strings = {"XA", "MG"})
    void theSlicesOfARotationalAngiographyOrATomosynthesisRemainAVolume(String modality) throws IOException {
        for (int slice = 1; slice <= 2; slice++) {
            new DicomWriter(slice, 3, -2, -1, 0, 1, 2, 3)
                    .text(MODALITY, "CS", modality)
                    .write(site.resolve("images/a/" + slice + ".dcm"));
        }

        assertThat(DicomPicture.isOne(site.resolve("images/a"))).isFalse();
        assertThat(DicomScan.in(site.resolve("images/a"))).hasSize(1);
    }

    @Test
    void needsAPictureAsItsLabel() throws IOException {
        radiograph().write(site.resolve("images/a.dcm"));
        new DicomWriter(1, 3, 0, 0, 0, 0, 1, 1).write(site.resolve("labels/a.dcm"));

        assertThatThrownBy(this::read).hasMessageContainingAll("Save the label as PNG", "ADG-205");
    }

    @Test
    void aRadiographNeedsNoSpacing() throws IOException {
        radiograph().spacing(0, 0).write(site.resolve("images/a.dcm"));
        mask("a");

        assertThat(samples(read().scan().preview())).containsExactly(0, 13107, 26214, 39321, 52428, 65535);
    }

    /** Three pixels, with their samples as [C, W]. */
    static Stream<Arguments> pictures() {
        int[] colours = {10, 20, 30, 40, 50, 60, 70, 80, 90};
        return Stream.of(
                Arguments.of(ultrasound("MONOCHROME2", 1, 3).pixelBytes("OB", 7, 90, 200), new int[] {7, 90, 200}),
                Arguments.of(ultrasound("MONOCHROME1", 1, 3).pixelBytes("OB", 7, 90, 200), new int[] {248, 165, 55}),
                Arguments.of(ultrasound("RGB", 3, 3).pixelBytes("OB", 10, 40, 70, 20, 50, 80, 30, 60, 90), colours),
                Arguments.of(ultrasound("RGB", 3, 3).whole(0x00280006, 1).pixelBytes("OB", colours), colours),
                Arguments.of(
                        ultrasound("RGB", 3, 3)
                                .compressed(
                                        RLE, runLengths(new byte[] {10, 20, 30}, new byte[] {40, 50, 60}, new byte[] {
                                            70, 80, 90
                                        })),
                        colours),
                // Grey, red and blue, by the matrix of the standard.
                Arguments.of(
                        ultrasound("YBR_FULL", 3, 3).pixelBytes("OB", 99, 128, 128, 76, 85, 255, 29, 255, 107),
                        new int[] {99, 254, 0, 99, 0, 0, 99, 0, 254}),
                Arguments.of(palette(7, 6, 0), new int[] {0, 0, 255, 0, 255, 0, 64, 0, 0}),
                Arguments.of(palette(7, 6, 0).bigEndian(), new int[] {0, 0, 255, 0, 255, 0, 64, 0, 0}),
                Arguments.of(segmentedPalette(5, 6, 7), new int[] {200, 100, 0, 0, 255, 0, 0, 0, 64}));
    }

    @ParameterizedTest
    @MethodSource("pictures")
    void anUltrasoundFrameIsAPictureAsAViewerShowsIt(DicomWriter frame, int[] expected) throws IOException {
        frame.write(site.resolve("images/a.dcm"));
        TestImages.grey(site.resolve("labels/a.png"), 3, 0, 1, 1);

        assertThat(samples(read().scan().preview())).containsExactly(expected);
    }

    @Test
    void neighboursMayShareTheirColour() throws IOException {
        Path file = ultrasound("YBR_FULL_422", 3, 2)
                .pixelBytes("OB", 100, 110, 128, 138)
                .write(site.resolve("a.dcm"));

        RawImage image = ImageDecoder.read(file).shown();

        // Cr is 10 above its middle, which adds 14 to red and takes 7 from green.
        assertThat(IntStream.range(0, 6).map(image::at).toArray()).containsExactly(114, 124, 93, 103, 100, 110);
    }

    @ParameterizedTest
    @ValueSource(strings = {"YBR_FULL_422", "RGB"})
    void theMarkersOfALossyJpegTellItsColours(String declared) throws IOException {
        Path file = ultrasound(declared, 3, 8)
                .compressed(LOSSY_JPEG, lossyJpeg(200, 100, 30))
                .write(site.resolve("a.dcm"));

        RawImage image = ImageDecoder.read(file).shown();

        assertThat(new float[] {image.at(0), image.at(8), image.at(16)})
                .containsExactly(new float[] {200, 100, 30}, within(3f));
    }

    @Test
    void aClipIsRefusedByNameWhateverItsLabel() throws IOException {
        ultrasound("RGB", 3, 1)
                .text(FRAMES, "IS", "2")
                .pixelBytes("OB", 1, 2, 3, 4, 5, 6)
                .write(site.resolve("images/a.dcm"));
        new DicomWriter(1, 1, 1).write(site.resolve("labels/a.dcm"));

        assertThatThrownBy(this::read).hasMessageContainingAll("2 frames", "clip", "dcmj2pnm", "ADG-206");
    }

    @Test
    void aGreyCaptureIsAPictureOnlyIfItIsAloneInItsSeries() throws IOException {
        DicomWriter capture =
                radiograph().text(MODALITY, "CS", "OT").text(SOP_CLASS, "UI", "1.2.840.10008.5.1.4.1.1.7");
        capture.write(site.resolve("1.dcm"));
        capture.series("4").write(site.resolve("2.dcm"));
        assertThat(DicomPicture.isOne(site)).isTrue();

        capture.write(site.resolve("3.dcm"));
        assertThat(DicomPicture.isOne(site)).isFalse();
    }

    private static DicomWriter radiograph() {
        return DicomWriter.radiograph("4711", 3, -2, -1, 0, 1, 2, 3);
    }

    private void mask(String name) {
        TestImages.grey(site.resolve("labels/" + name + ".png"), 3, 0, 0, 0, 0, 1, 1);
    }

    private LoadedCase read() {
        SiteFolder folder = SiteFolder.open(site);
        CaseFiles files = folder.cases().get(0);
        return LoadedCase.read(folder, files, folder.labelReader(), Plane.NONE);
    }

    private static int[] samples(RawImage image) {
        assertThat(image.width()).isEqualTo(3);
        return IntStream.range(0, image.size()).map(image::at).toArray();
    }
}
