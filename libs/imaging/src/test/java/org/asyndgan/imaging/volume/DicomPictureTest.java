package org.asyndgan.imaging.volume;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.asyndgan.imaging.image.RawImage;
import org.asyndgan.imaging.layout.SiteFolder;
import org.asyndgan.imaging.patients.CaseFiles;
import org.asyndgan.imaging.prepared.LoadedCase;
import org.asyndgan.imaging.prepared.TestImages;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Sites whose images are DICOM radiographs of 3 x 2 pixels, with PNG masks. */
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
