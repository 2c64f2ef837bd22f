package org.asyndgan.imaging.volume;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DicomScanTest {

    private static final int IMAGE_TYPE = 0x00080008;
    private static final int MODALITY = 0x00080060;
    private static final int ACQUISITION = 0x00200012;

    @TempDir
    private Path folder;

    @Test
    void neitherDropsATruncatedSliceNorDividesOverlappingSlabs() throws IOException {
        write("a", slice -> slice.text(ACQUISITION, "IS", "1"));
        new DicomWriter(3, 1, 7).without(0x00280010, 0x7fe00010).write(folder.resolve("b3"));
        assertThatThrownBy(() -> Slices.read(List.of(folder), Optional.empty()))
                .hasMessageContainingAll("b3", "truncated");

        for (int z = 1; z < 4; z++) {
            new DicomWriter(z, 1, 7).text(ACQUISITION, "IS", "2").write(folder.resolve("b" + z));
        }
        assertThatThrownBy(() -> Slices.read(List.of(folder), Optional.empty())).hasMessageContaining("same position");
    }

    @Test
    void skipsWhatIsNoScanEvenIfItsPixelsCannotBeDecoded() throws IOException {
        write("a", slice -> slice);
        write("dose", slice -> slice.series("2").text(MODALITY, "CS", "RTDOSE"));
        write("scout", slice -> slice.text(IMAGE_TYPE, "CS", "ORIGINAL\\PRIMARY\\LOCALIZER"));
        write(
                "screen",
                slice -> slice.series("3")
                        .text(MODALITY, "CS", "CT")
                        .text(0x00080016, "UI", "1.2.840.10008.5.1.4.1.1.7")
                        .without(0x00200032)
                        .compressed("1.2.840.10008.1.2.4.50", new byte[4]));

        assertThat(scans()).containsExactly("a0 3");
    }

    @ParameterizedTest
    @ValueSource(ints = {0x00180086, 0x00200100, ACQUISITION})
    void dividesASeriesWithRepeatedPositions(int tag) throws IOException {
        write("a", slice -> slice.text(tag, "IS", "1"));
        write("b", slice -> slice.text(tag, "IS", "2"));

        assertThat(scans()).containsExactly("a0 3", "b0 3");
    }

    @Test
    void keepsAVolumeTogetherThatWasAcquiredInParts() throws IOException {
        write("a", slice -> slice.text(ACQUISITION, "IS", "1"));
        new DicomWriter(3, 1, 7).text(ACQUISITION, "IS", "2").write(folder.resolve("a3"));

        assertThat(scans()).containsExactly("a0 4");
    }

    @Test
    void readsAFileOnceThatWasExportedTwice() throws IOException {
        write("a", slice -> slice.text(0x00080018, "UI", "9"));
        Files.copy(folder.resolve("a1"), folder.resolve("a1 (copy)"));

        assertThat(scans()).containsExactly("a0 3");
    }

    private void write(String name, UnaryOperator<DicomWriter> change) throws IOException {
        for (int z = 0; z < 3; z++) {
            change.apply(new DicomWriter(z, 1, 7)).write(folder.resolve(name + z));
        }
    }

    private List<String> scans() {
        return DicomScan.in(folder).stream()
                .map(scan -> scan.name() + " " + scan.files().size())
                .toList();
    }
}
