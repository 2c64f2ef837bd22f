package org.asyndgan.imaging.volume;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.asyndgan.imaging.volume.DicomExamples.COLUMNS;
import static org.asyndgan.imaging.volume.DicomExamples.DEFLATED_FRAMES;
import static org.asyndgan.imaging.volume.DicomExamples.FRAMES;
import static org.asyndgan.imaging.volume.DicomExamples.LOSSLESS_JPEG;
import static org.asyndgan.imaging.volume.DicomExamples.LOSSY_JPEG;
import static org.asyndgan.imaging.volume.DicomExamples.RLE;
import static org.asyndgan.imaging.volume.DicomExamples.ROWS;
import static org.asyndgan.imaging.volume.DicomExamples.losslessJpeg;
import static org.asyndgan.imaging.volume.DicomExamples.lossyJpeg;
import static org.asyndgan.imaging.volume.DicomExamples.runLengths;
import static org.asyndgan.imaging.volume.DicomExamples.ultrasound;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.stream.IntStream;
import org.asyndgan.imaging.dicom.DicomFile;
import org.asyndgan.imaging.dicom.DicomFrames;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DicomFramesTest {

    @TempDir
    private Path folder;

    @Test
    void readsSingleBitsOfFramesThatBeginInsideAByte() throws IOException {
        // From the lowest bit: 101, 110, 011.
        DicomFrames frames = frames(row(3, 3).bits(1, 1).pixelBytes("OB", 0b10_011_101, 0b1));

        assertThat(frames.stored(0)).containsExactly(1, 0, 1);
        assertThat(frames.stored(1)).containsExactly(1, 1, 0);
        assertThat(frames.stored(2)).containsExactly(0, 1, 1);
    }

    @Test
    void readsSingleBitsThatAreCompressed() throws IOException {
        DicomWriter file = row(3, 1).bits(1, 1);

        assertThat(frames(file.compressed(RLE, runLengths(new byte[] {0, 1, 1})))
                        .stored(0))
                .containsExactly(0, 1, 1);
        assertThat(frames(file.compressed(DEFLATED_FRAMES, DicomWriter.deflated(new byte[] {0b110})))
                        .stored(0))
                .containsExactly(0, 1, 1);
    }

    @Test
    void readsBigEndianWords() throws IOException {
        assertThat(frames(new DicomWriter(1, 2, 258, -2).bigEndian()).stored(0)).containsExactly(258, -2);
    }

    @ParameterizedTest
    @ValueSource(strings = {"OB", "OW"})
    void readsBigEndianBytesWhetherOrNotTheyAreSwapped(String type) throws IOException {
        DicomFrames frames = frames(row(3, 2).pixelBytes(type, 1, 2, 3, 4, 5, 6).bigEndian());

        assertThat(frames.stored(0)).containsExactly(1, 2, 3);
        assertThat(frames.stored(1)).containsExactly(4, 5, 6);
    }

    @Test
    void readsAFrameBeyondWhatWasReadWithTheHeader() throws IOException {
        DicomWriter file = new DicomWriter(1, 100, IntStream.range(0, 20_000).toArray())
                .whole(ROWS, 1)
                .text(FRAMES, "IS", "200");

        assertThat(frames(file).stored(199)).startsWith(19_900, 19_901).endsWith(19_999);
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 7, 8, 9, 11, 12, 13, 15, 16})
    void readsLosslessJpegOfAnyPrecision(int precision) throws IOException {
        int middle = 1 << (precision - 1);
        DicomWriter file = new DicomWriter(1, 3, new int[6]).bits(16, precision);

        assertThat(frames(file.compressed(LOSSLESS_JPEG, losslessJpeg(precision, 1, "")))
                        .stored(0))
                .containsExactly(middle, middle + 1, middle, middle, middle, middle);
        // The second predictor copies the row above.
        assertThat(frames(file.compressed(LOSSLESS_JPEG, losslessJpeg(precision, 2, "")))
                        .stored(0))
                .containsExactly(middle, middle + 1, middle, middle, middle + 1, middle);
    }

    @Test
    void findsJpegFramesThatHaveSeveralFragments() throws IOException {
        byte[] second = lossyJpeg(200);
        DicomFrames frames = frames(row(8, 2)
                .compressed(
                        LOSSY_JPEG,
                        lossyJpeg(40),
                        Arrays.copyOf(second, 100),
                        Arrays.copyOfRange(second, 100, second.length)));

        assertThat(frames.stored(0)).hasSize(8).containsOnly(40);
        assertThat(frames.stored(1)).hasSize(8).containsOnly(200);
    }

    @Test
    void refusesLosslessJpegThatItsDecoderWouldGetWrong() throws IOException {
        DicomFrames frames = frames(
                new DicomWriter(1, 3, new int[6]).compressed(LOSSLESS_JPEG, losslessJpeg(16, 2, "ffdd00040003")));

        assertThatThrownBy(() -> frames.stored(0)).hasMessageContainingAll("restart markers", "gdcmconv", "ADG-206");
    }

    @Test
    void refusesLossyJpegOfTwelveBitsByName() throws IOException {
        byte[] jpeg = HexFormat.of().parseHex("ffd8" + "ffc1000b0c0001000801011100" + "ffda0008010100003f00" + "ffd9");
        DicomFrames frames = frames(row(8, 1).bits(16, 12).compressed("1.2.840.10008.1.2.4.51", jpeg));

        assertThatThrownBy(() -> frames.stored(0))
                .hasMessageContainingAll("lossy JPEG with 12 bits", "gdcmconv", "ADG-206");
    }

    @ParameterizedTest
    @ValueSource(strings = {RLE, LOSSY_JPEG, DEFLATED_FRAMES})
    void refusesMorePixelsThanTheFileCanHoldBeforeDecoding(String syntax) {
        DicomWriter file = row(1, 1).whole(ROWS, 8000).whole(COLUMNS, 8000).compressed(syntax, new byte[80]);

        assertThatThrownBy(() -> frames(file))
                .hasMessageContainingAll("8000 x 8000 x 1 pixels", "do not fit", "ADG-206");
    }

    @Test
    void refusesFramesThatTheHeaderDoesNotCount() {
        assertThatThrownBy(() -> frames(row(2, 1).pixelBytes("OB", 1, 2, 3, 4)))
                .hasMessageContainingAll("4 bytes hold more", "ADG-206");
    }

    @Test
    void readsFullColoursThatAreStillDeclaredAsSubsampled() throws IOException {
        assertThat(frames(ultrasound("YBR_FULL_422", 3, 2).pixelBytes("OB", 1, 2, 3, 4, 5, 6))
                        .stored(0))
                .containsExactly(1, 2, 3, 4, 5, 6);
    }

    private static DicomWriter row(int width, int frames) {
        return ultrasound("MONOCHROME2", 1, width).text(FRAMES, "IS", Integer.toString(frames));
    }

    private DicomFrames frames(DicomWriter file) throws IOException {
        return new DicomFrames(DicomFile.read(file.write(folder.resolve("a.dcm"))));
    }
}
