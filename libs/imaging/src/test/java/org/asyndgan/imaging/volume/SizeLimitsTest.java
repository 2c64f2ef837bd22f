package org.asyndgan.imaging.volume;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.zip.Deflater;
import java.util.zip.DeflaterOutputStream;
import java.util.zip.GZIPOutputStream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.asyndgan.base.JvmErrors;
import org.asyndgan.imaging.access.SizeLimits;
import org.asyndgan.imaging.file.ImageDecoder;
import org.asyndgan.imaging.file.TiffBytes;
import org.asyndgan.imaging.prepared.TestImages;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The files state their sizes, but lack the pixels, so a refusal shows that none was read. */
class SizeLimitsTest {

    private static final int MEBIBYTE = 1 << 20;
    private static final int ROWS = 0x00280010;
    private static final int COLUMNS = 0x00280011;

    @TempDir
    Path folder;

    @ParameterizedTest
    @ValueSource(strings = {"a.nii", "a.nrrd", "a.mha"})
    void aVolumeMayHaveTwoToTheThirtyVoxels(String name) throws IOException {
        Path within = volume(name, 1024, 1024, 1024, 1);
        assertThatThrownBy(() -> read(within)).hasMessageContaining("truncated");

        Path above = volume(name, 1024, 1024, 1025, 1);
        assertRefused(() -> read(above), above, "1024 x 1024 x 1025 voxels", "1,073,741,824");
    }

    @ParameterizedTest
    @ValueSource(strings = {"a.nii", "a.nrrd", "a.mha"})
    void tooManyChannelsAreRefusedByTheHeader(String name) throws IOException {
        Path file = volume(name, 256, 256, 100, 9);

        assertRefused(() -> read(file), file, "9 volumes", "8 channels");
    }

    @ParameterizedTest
    @ValueSource(strings = {"a.nii", "a.nrrd", "a.mha"})
    void aPackedTailIsReadOnlyUpToItsLimit(String name) throws IOException {
        Path file = volume(name, 2, 2, 2, 1);
        if (name.endsWith(".nii")) {
            Files.write(file, gzipped(Files.readAllBytes(file)));
        }
        Files.write(file, gzipped(new byte[16 * MEBIBYTE]), StandardOpenOption.APPEND);
        assertThat(read(file).count()).isEqualTo(2);

        // The damage at the very end is never reached.
        Files.write(file, Arrays.copyOf(gzipped(new byte[4 * MEBIBYTE]), 3000), StandardOpenOption.APPEND);
        assertRefused(() -> read(file), file, "after its voxels", "16 MiB");
    }

    @Test
    void aHeaderHasALimit() throws IOException {
        Path nifti = volume("a.nii", 2, 2, 2, 1);
        change(nifti, ByteOrder.LITTLE_ENDIAN, bytes -> bytes.putFloat(108, 4e9f));
        Path nrrd = Files.writeString(folder.resolve("a.nrrd"), "NRRD0004\n#" + "x".repeat(16 * MEBIBYTE));

        assertRefused(() -> read(nifti), nifti, "its header", "16 MiB");
        assertRefused(() -> read(nrrd), nrrd, "its header", "16 MiB");
    }

    @ParameterizedTest
    @ValueSource(strings = {"png", "jpg", "gif", "bmp", "tif"})
    void aPictureHasALimit(String ending) throws IOException {
        Path file = folder.resolve("a." + ending);
        TestImages.grey(file, 8, new int[64]);
        short side = (short) 50_000;
        switch (ending) {
            case "png" ->
                change(
                        file,
                        ByteOrder.BIG_ENDIAN,
                        bytes -> bytes.putInt(16, 50_000).putInt(20, 50_000));
            case "bmp" ->
                change(
                        file,
                        ByteOrder.LITTLE_ENDIAN,
                        bytes -> bytes.putInt(18, 50_000).putInt(22, 50_000));
            case "gif" -> changeAfter(file, ",\0\0\0\0", ByteOrder.LITTLE_ENDIAN, side);
            case "jpg" -> changeAfter(file, "\u00ff\u00c0\0\u000b\b", ByteOrder.BIG_ENDIAN, side);
            default -> TiffBytes.of(50_000, 50_000, 8, 0).write(file);
        }

        assertRefused(() -> ImageDecoder.header(file), file, "50000 x 50000 pixels", "268,435,456");
        assertRefused(() -> ImageDecoder.read(file), file, "50000 x 50000 pixels", "268,435,456");
    }

    @Test
    void aRadiographHasALimit() throws IOException {
        Path file = DicomWriter.radiograph("p", 1, 0)
                .whole(ROWS, 65_535)
                .whole(COLUMNS, 65_535)
                .write(folder.resolve("a.dcm"));

        assertRefused(() -> ImageDecoder.header(file), file, "65535 x 65535 pixels", "256 MiB");
        assertRefused(() -> ImageDecoder.read(file), file, "65535 x 65535 pixels", "256 MiB");
    }

    @Test
    void aSeriesIsRefusedBeforeItsFirstSliceIsDecoded() throws IOException {
        for (int number = 1; number <= 17; number++) {
            new DicomWriter(number, 1, 0).whole(ROWS, 8192).whole(COLUMNS, 8192).write(folder.resolve(number + ".dcm"));
        }

        assertRefused(() -> read(folder), folder, "8192 x 8192 x 17 voxels", "1,073,741,824");
    }

    @Test
    void aDeflatedDicomFileHasALimit() throws IOException {
        Path file = new DicomWriter(1, 1, 0).deflated().write(folder.resolve("a.dcm"));
        // The preamble, and the element that names the transfer syntax.
        byte[] meta = Arrays.copyOf(Files.readAllBytes(file), 132 + 8 + 22);
        try (var deflater = new Deflater(Deflater.BEST_SPEED, true);
                OutputStream plain = Files.newOutputStream(file);
                var out = new DeflaterOutputStream(plain, deflater)) {
            plain.write(meta);
            for (int i = 0; i < 257; i++) {
                out.write(new byte[MEBIBYTE]);
            }
        }

        assertRefused(() -> read(file), file, "unpacked size", "256 MiB");
    }

    @Test
    void deepSequencesAreNotCalledDamaged() throws IOException {
        Path file = new DicomWriter(1, 1, 0).without(0x7fe00010).write(folder.resolve("a.dcm"));
        byte[] level = HexFormat.of().parseHex("4000" + "30a7" + "53510000ffffffff" + "feff00e0ffffffff");
        for (int depth = 0; depth < 65; depth++) {
            Files.write(file, level, StandardOpenOption.APPEND);
        }

        assertRefused(() -> read(file), file, "nested", "64 levels");
    }

    @Test
    void aFileThatDoesNotFitIntoTheHeapKeepsItsNameInTheMessage() {
        Path file = folder.resolve("a.nii");

        assertThatThrownBy(() -> SizeLimits.withinHeap(file, () -> new long[Integer.MAX_VALUE]))
                .hasMessageContainingAll(file.toString(), "-Xmx", "ADG-636")
                .satisfies(error -> assertThat(JvmErrors.message(error)).isEmpty());
    }

    private static void assertRefused(ThrowingCallable call, Path file, String what, String limit) {
        assertThatThrownBy(call)
                .hasMessageContainingAll(file.toString(), what, limit, "ADG-206")
                .hasMessageNotContainingAny("damaged", "heap");
    }

    private static Slices read(Path file) {
        return Slices.read(List.of(file), Optional.empty());
    }

    /** Writes only a header. The data of NRRD and MetaImage is declared to be compressed. */
    private Path volume(String name, int width, int height, int depth, int channels) throws IOException {
        Path file = folder.resolve(name);
        if (name.endsWith(".nii")) {
            return new NiftiWriter(width, height, depth).channels(channels).write(file);
        }
        String sizes = width + " " + height + " " + depth + " " + channels;
        String header = name.endsWith(".nrrd")
                ? "NRRD0004\ntype: uchar\nsizes: " + sizes + "\nencoding: gzip\n\n"
                : "DimSize = " + sizes + "\nElementType = MET_UCHAR\nCompressedData = True\nElementDataFile = LOCAL\n";
        return Files.writeString(file, header);
    }

    private static byte[] gzipped(byte[] content) throws IOException {
        var bytes = new ByteArrayOutputStream();
        try (var out = new GZIPOutputStream(bytes)) {
            out.write(content);
        }
        return bytes.toByteArray();
    }

    private static void changeAfter(Path file, String marker, ByteOrder order, short side) throws IOException {
        int at = Files.readString(file, ISO_8859_1).indexOf(marker) + marker.length();
        change(file, order, bytes -> bytes.putShort(at, side).putShort(at + 2, side));
    }

    private static void change(Path file, ByteOrder order, UnaryOperator<ByteBuffer> change) throws IOException {
        Files.write(
                file,
                change.apply(ByteBuffer.wrap(Files.readAllBytes(file)).order(order))
                        .array());
    }
}
