package org.asyndgan.imaging.volume;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.DeflaterOutputStream;
import java.util.zip.GZIPOutputStream;
import org.apache.commons.compress.compressors.bzip2.BZip2CompressorOutputStream;
import org.asyndgan.base.CodedException;
import org.asyndgan.imaging.image.RawImage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** File names, and what headers declare. Volumes have 3 x 2 x 2 voxels that hold i + 3 j + 6 k. */
class VolumeFilesTest {

    private static final String NRRD = "NRRD0004\n# a comment: here\ntype: short\ndimension: 3\nsizes: 3 2 2\n";
    private static final String LPS = "space: left-posterior-superior\nspace directions: (1,0,0) (0,1,0) (0,0,3)\n";
    private static final String META = "ObjectType = Image\nNDims = 3\nDimSize = 3 2 2\nElementType = MET_SHORT\n";
    private static final float[][] STORED = {{0, 1, 2, 3, 4, 5}, {6, 7, 8, 9, 10, 11}};

    @TempDir
    private Path folder;

    @ParameterizedTest
    @CsvSource({
        "P2.NII, P2",
        "a.b.nii.gz, a.b",
        "a.seg.nrrd, a",
        "a.nhdr, a",
        "a.mha, a",
        "a.mhd, a",
        "o\u0308.nrrd, \u00f6",
        "a.hdr, a",
        "a.mgz, a",
        "a.img,",
        "a.raw,",
        "a.png,",
        "a.dcm,"
    })
    void namesVolumes(String file, String name) throws IOException {
        Path path = Files.createFile(folder.resolve(file));

        assertThat(VolumeFiles.baseName(path)).isEqualTo(Optional.ofNullable(name));
        assertThat(VolumeFiles.isCompanion(path)).isEqualTo(file.equals("a.raw"));
    }

    @Test
    void tellsSeriesFromSegmentFolders() throws IOException {
        Path series = new DicomWriter(1, 1, 1).write(folder.resolve("p1/a.dcm")).getParent();
        Path organs = new NiftiWriter(1, 1, 1, 1)
                .write(folder.resolve("p2/liver.nii"))
                .getParent();

        assertThat(Stream.of(series, organs, folder).map(VolumeFiles::isSegmentFolder))
                .containsExactly(false, true, false);
        assertThat(VolumeFiles.baseName(series)).contains("p1");
        assertThat(VolumeFiles.baseName(organs)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "raw, little, false",
        "raw, big, true",
        "gzip, big, false",
        "gzip, little, true",
        "bzip2, big, false",
        "ascii, big, false"
    })
    void readsNrrd(String encoding, String endian, boolean isDetached) throws IOException {
        String header = NRRD + LPS + "encoding: " + encoding + "\r\nendian: " + endian + "\n";
        byte[] data = data(12, encoding, endian.equals("big"));
        write("a.raw", "", data);

        Slices slices = read(
                isDetached
                        ? write("a.nhdr", header + "data file: a.raw", new byte[0])
                        : write("a.nrrd", header + "\n", data));

        assertThat(slices.channels().get(0)).isDeepEqualTo(STORED);
        assertThat(slices.sliceSpacing()).isEqualTo(3);
    }

    /** All files describe the same oblique grid with permuted axes. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "a.nrrd | space: LPS;space directions: (0,0,2) (.8,.6,0) (-1.8,2.4,0);space origin: (5,6,7)",
                "a.nrrd | space: RAS;space directions: (0,0,2) (-.8,-.6,0) (1.8,-2.4,0);space origin: (-5, -6, 7)",
                "a.nrrd | space: LAS;space directions: (0,0,2) (.8,-.6,0) (-1.8,-2.4,0);space origin: (5,-6,7)",
                "a.nrrd | space: LPS;space units: \"m\" \"cm\" \"um\";space directions: (0,0,2000) (.0008,.06,0) (-.0018,.24,0);space origin: (.005,.6,7000)",
                "a.nrrd | space: LPS;space:=RAS;space directions: (0,0,2) (.8,.6,0) (-1.8,2.4,0);space origin: (5,6,7)",
                "a.mha | DistanceUnits = cm;TransformMatrix = 0 0 1 .8 .6 0 -.6 .8 0;Offset = .5 .6 .7;ElementSpacing = .2 .1 .3",
                "a.mha | TransformMatrix = 0 0 1 .8 .6 0 -.6 .8 0;Offset = 5 6 7;ElementSpacing = 2 1 3",
                "a.mha | Orientation = 0 0 1 .8 .6 0 -.6 .8 0;Position = 5 6 7;ElementSize = 2 1 3"
            })
    void placesVolumesAsNiftiDoes(String name, String fields) throws IOException {
        String header =
                name.endsWith("mha") ? META + fields + ";ElementDataFile = LOCAL;" : NRRD + fields + ";encoding: raw;;";
        Path file = write(name, header.replace(';', '\n'), data(12, "raw", false));
        Path nifti = new NiftiWriter(
                        3, 2, 2, IntStream.range(0, 12).asDoubleStream().toArray())
                .affine(0, -.8, 1.8, -5, 0, -.6, -2.4, -6, 2, 0, 0, 7)
                .write(folder.resolve("b.nii"));
        Path copy = folder.resolve("copy.nii.gz");
        read(file).writeChannel(copy, read(file).channels().get(0), "");

        List<float[][]> channels =
                Slices.read(List.of(nifti, file, copy), Optional.empty()).channels();

        assertThat(channels)
                .hasSize(3)
                .allSatisfy(channel -> assertThat(channel).isDeepEqualTo(channels.get(0)));
    }

    @Test
    void readsATwoDimensionalNrrdWithoutDirections() throws IOException {
        String header = "NRRD0001\ntype: int16\nsizes: 3 2\nspacings: 0.5 nan\nencoding: raw\n\n";

        Slices slices = read(write("a.nrrd", header, data(6, "raw", false)));

        assertThat(slices.channels().get(0)).isDeepEqualTo(new float[][] {STORED[0]});
        assertThat(List.of(slices.columnSpacing(), slices.rowSpacing())).containsExactly(.5, 1.0);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "a.nrrd | type: short;encoding: raw;sizes: 2 3 2 2;space directions: none (1,0,0) (0,1,0) (0,0,3);; | 1 | 3",
                "a.nrrd | type: short;encoding: raw;sizes: 3 2 2 2;kinds: domain domain domain list;; | 12 | 13",
                "a.mha | DimSize=3 2 2;ElementNumberOfChannels=2;ElementType=MET_SHORT;ElementDataFile=LOCAL; | 1 | 3",
                "a.mha | DimSize=3 2 2 2;ElementType=MET_SHORT;ElementDataFile=LOCAL; | 12 | 13"
            })
    void separatesChannels(String name, String header, float first, float second) throws IOException {
        List<float[][]> channels = read(write(name, header.replace(';', '\n'), data(24, "raw", false)))
                .channels();

        assertThat(channels).hasSize(2);
        assertThat(channels.get(1)[0]).startsWith(first, second);
    }

    @ParameterizedTest
    @CsvSource({"raw, false, LOCAL", "zlib, true, LOCAL", "raw, true, a.raw", "zlib, false, a.raw"})
    void readsMetaImage(String encoding, boolean isBig, String dataFile) throws IOException {
        String header = META + "CompressedData = " + encoding.equals("zlib") + "\nBinaryDataByteOrderMSB = " + isBig
                + "\nElementDataFile = " + dataFile + "\n";
        byte[] data = data(12, encoding, isBig);
        write("a.raw", "", data);

        Path file = dataFile.equals("LOCAL") ? write("a.mha", header, data) : write("a.mhd", header, new byte[0]);

        assertThat(read(file).channels().get(0)).isDeepEqualTo(STORED);
    }

    @Test
    void convertsTheUnitsOfSpacings() throws IOException {
        String header = NRRD + "spacings: 700 2 3\nunits: \"\u00b5m\" \"cm\" \"\"\nencoding: raw\n\n";

        Slices slices = read(write("a.nrrd", header, data(12, "raw", false)));

        assertThat(new double[] {slices.columnSpacing(), slices.rowSpacing(), slices.sliceSpacing()})
                .containsExactly(new double[] {0.7, 20, 3}, within(1e-9));
    }

    /** The data holds 0 … 14, of which the volume is the last twelve. */
    @ParameterizedTest
    @CsvSource({"raw, 6", "raw, -1", "gzip, 6", "gzip, -1"})
    void skipsLinesBeforeAndBytesAfterDecompression(String encoding, int skip) throws IOException {
        write("a.raw", "two\nlines\n", data(15, encoding, false));
        String header =
                NRRD + LPS + "encoding: " + encoding + "\nline skip: 2\nbyte skip: " + skip + "\ndata file: .\\a.raw\n";

        assertThat(read(write("a.nhdr", header, new byte[0])).channels().get(0)[0])
                .containsExactly(3, 4, 5, 6, 7, 8);
    }

    @ParameterizedTest
    @CsvSource({"raw, LOCAL", "zlib, LOCAL", "raw, a.raw"})
    void countsTheHeaderSizeFromTheStartOfTheFile(String encoding, String dataFile) throws IOException {
        String header = META + "CompressedData = " + encoding.equals("zlib") + "\nHeaderSize = 256\nElementDataFile = "
                + dataFile + "\n";
        write("a.raw", " ".repeat(256), data(12, encoding, false));

        Path file = write("a.mha", "%-256s".formatted(header), data(12, encoding, false));

        assertThat(read(file).channels().get(0)).isDeepEqualTo(STORED);
    }

    @Test
    void appliesTheIntensityFunctionOfAMetaImage() throws IOException {
        String header = META
                + "ElementToIntensityFunctionSlope = 2\nElementToIntensityFunctionOffset = -5\nElementDataFile = LOCAL\n";

        assertThat(read(write("a.mha", header, data(12, "raw", false)))
                        .channels()
                        .get(0)[0])
                .containsExactly(-5, -3, -1, 1, 3, 5);
    }

    @ParameterizedTest
    @CsvSource({
        "ObjectType = Tube, Tube",
        "NDims = 2, NDims is 2",
        "DistanceUnits = inch, inch",
        "HeaderSize = 8, inside the header"
    })
    void refusesAMetaImageByWhatItDeclares(String field, String fact) throws IOException {
        Path file = write("a.mha", META + field + "\nElementDataFile = LOCAL\n", data(12, "raw", false));

        assertThatThrownBy(() -> read(file)).hasMessageContainingAll(file.toString(), fact, "ADG-206");
    }

    @ParameterizedTest
    @ValueSource(floats = {0, 348, 352})
    void readsNiftiVoxelsAfterTheHeaderWhateverLowerOffsetItGives(float offset) throws IOException {
        Path file = nifti(header -> header.putFloat(108, offset));

        assertThat(read(file).channels().get(0)).isDeepEqualTo(STORED);
    }

    @ParameterizedTest
    @CsvSource({"68, 3001, CIFTI", "68, 1008, surface", "70, 32, complex", "123, 5, xyzt_units", "344, 0, Analyze 7.5"})
    void refusesANiftiFileByWhatItDeclares(int at, short value, String fact) throws IOException {
        Path file = nifti(header -> header.putShort(at, value));

        assertThatThrownBy(() -> read(file)).hasMessageContainingAll(file.toString(), fact, "ADG-206");
    }

    @Test
    void refusesADetachedHeaderThatTakesANiftiHeaderForVoxels() throws IOException {
        nifti(_ -> {});
        Path file = write("a.nhdr", NRRD + "encoding: raw\ndata file: a.nii\n", new byte[0]);

        assertThatThrownBy(() -> read(file)).hasMessageContainingAll("begins with a NIfTI header", "ADG-206");
    }

    @ParameterizedTest
    @CsvSource({
        "a.mnc, CDF, MINC 1",
        "a.mnc, HDF, damaged",
        "a.mgz, short, truncated",
        "a.HEAD, text, DATASET_DIMENSIONS"
    })
    void refusesOtherContentUnderAKnownName(String name, String content, String fact) throws IOException {
        Path file = Files.writeString(folder.resolve(name), content);

        assertThatThrownBy(() -> read(file)).hasMessageContainingAll(file.toString(), fact, "ADG-206");
    }

    @ParameterizedTest
    @CsvSource({"pair.hdr, pair.img", "pair2.hdr.gz, pair2.img.gz", "bricks+orig.HEAD, bricks+orig.BRIK.gz"})
    void findsTheDataFileOfAHeaderByItsName(String header, String data) throws IOException {
        Path golden = Path.of("src/test/golden/volumes");

        assertThat(VolumeFiles.dataFile(golden.resolve(header))).contains(golden.resolve(data));
        assertThat(FileFormats.isPartOfVolume(golden.resolve(data))).isTrue();
        assertThat(FileFormats.isPartOfVolume(golden.resolve("alone.img"))).isFalse();
    }

    private Path nifti(Consumer<ByteBuffer> change) throws IOException {
        Path file = new NiftiWriter(
                        3, 2, 2, IntStream.range(0, 12).asDoubleStream().toArray())
                .affine(-1, 0, 0, 0, 0, -1, 0, 0, 0, 0, 3, 0)
                .write(folder.resolve("a.nii"));
        ByteBuffer bytes = ByteBuffer.wrap(Files.readAllBytes(file)).order(ByteOrder.LITTLE_ENDIAN);
        change.accept(bytes);
        return Files.write(file, bytes.array());
    }

    @Test
    void readsTheFirstFieldOfAHeaderAfterAByteOrderMark() throws IOException {
        write("a.raw", "", data(12, "raw", true));

        Path file =
                write("a.mhd", "\uFEFFElementByteOrderMSB = True\n" + META + "ElementDataFile = a.raw\n", new byte[0]);

        assertThat(read(file).channels().get(0)).isDeepEqualTo(STORED);
    }

    @ParameterizedTest
    @CsvSource({
        "encoding: hex, hex",
        "dimension: 4, dimension is 4",
        "byte skip: -5, -5 bytes",
        "space: anterior-left-superior, anterior-left-superior",
        "kinds: complex domain domain, complex",
        "space units: \"in\" \"in\" \"in\", unit \"in\"",
        "'space directions: none none (0,0,1)', not spatial",
        "encoding: gzip, damaged",
        "type: block, block",
        "sizes: 3 2 3, truncated",
        "sizes: 3 -2 2, lengths",
        "sizes: 3 x 2, number",
        "data file: gone.raw, gone.raw",
        "data file: LIST, several files",
        "'space directions: (1,0,0) (1,0,0) (0,0,1)', directions"
    })
    void refusesUnsupportedAndDamagedFiles(String field, String fact) throws IOException {
        Path file = write("a.nrrd", NRRD + LPS + "encoding: raw\n" + field + "\n\n", data(12, "raw", false));

        assertThatThrownBy(() -> read(file))
                .isInstanceOf(CodedException.class)
                .hasMessageContainingAll(file.toString(), fact, "ADG-206");
    }

    @Test
    void mergesTheLayersOfASlicerSegmentationByName() throws IOException {
        Slices slices = read(write("a.nrrd", NRRD + LPS + "encoding: raw\n\n", data(12, "raw", false)));
        String header = """
                NRRD0004
                type: unsigned char
                dimension: 4
                space: left-posterior-superior
                sizes: 2 3 1 1
                space directions: none (1,0,0) (0,1,0) (0,0,3)
                encoding: raw
                space origin: (0,1,3)
                Segment0_LabelValue:=1
                Segment0_Layer:=1
                Segment0_Name:=tumour: core
                Segment1_LabelValue:=1
                Segment1_Layer:=0
                Segment1_Name:=liver
                Segment2_LabelValue:=2
                Segment2_Layer:=0
                Segment2_Name:=spleen

                """;
        Path file = write("a.seg.nrrd", header, new byte[] {1, 0, 1, 1, 2, 0});

        RawImage labels = slices.labels(file, Map.of("liver", 7, "spleen", 8, "tumour: core", 9));

        assertThat(VolumeFiles.segmentNames(file)).containsExactly("liver", "spleen", "tumour: core");
        assertThat(IntStream.range(0, 12).map(labels::at).toArray())
                .containsExactly(0, 0, 0, 0, 0, 0, 0, 0, 0, 7, 9, 8);
        assertThat(labels.bits()).isEqualTo(8);
    }

    @Test
    void readsASegmentationWithoutMetadataAsOrdinaryLabels() throws IOException {
        Path file = write("a.seg.nrrd", NRRD + LPS + "encoding: raw\n\n", data(12, "raw", false));

        assertThat(VolumeFiles.segmentNames(file)).isEmpty();
        assertThat(read(file).labels(file, Map.of()).at(11)).isEqualTo(11);
    }

    private static Slices read(Path file) {
        return Slices.read(List.of(file), Optional.empty());
    }

    private Path write(String name, String header, byte[] data) throws IOException {
        return Files.write(Files.writeString(folder.resolve(name), header), data, StandardOpenOption.APPEND);
    }

    /** Encodes the 16-bit numbers 0 … count - 1. */
    private static byte[] data(int count, String encoding, boolean isBig) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (OutputStream out = switch (encoding) {
            case "gzip" -> new GZIPOutputStream(bytes);
            case "bzip2" -> new BZip2CompressorOutputStream(bytes);
            case "zlib" -> new DeflaterOutputStream(bytes);
            default -> bytes;
        }) {
            for (byte i = 0; i < count; i++) {
                byte[] binary = isBig ? new byte[] {0, i} : new byte[] {i, 0};
                out.write(encoding.equals("ascii") ? (i + " ").getBytes(StandardCharsets.US_ASCII) : binary);
            }
        }
        return bytes.toByteArray();
    }
}
