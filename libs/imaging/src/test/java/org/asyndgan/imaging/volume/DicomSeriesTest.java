package org.asyndgan.imaging.volume;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.zip.GZIPInputStream;
import org.asyndgan.base.CodedException;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class DicomSeriesTest {

    private static final String BY_INDEX = "Their sizes match: if only the labels' header is wrong, add"
            + " \"match_labels_by_index\": true to the site's dataset.json, and check the contact sheet of"
            + " `asyndgan inspect`. Otherwise: ";
    private static final int WIDTH = 3;

    @TempDir
    private Path folder;

    @Nested
    class Reads {

        @Test
        void slicesInSpatialOrder() throws IOException {
            image(2, 20).write(images("a"));
            image(3, 30).write(images("b.dcm"));
            image(1, 10).write(images("c.IMA"));
            label(1, 1).write(labels("z"));
            label(2, 2).write(labels("y"));
            label(3, 3).write(labels("x"));

            ReadCase scan = read();

            assertThat(List.of(scan.slices(), scan.height(), scan.width())).containsExactly(3, 2, 3);
            assertThat(scan.images()[0]).containsExactly(10, 11, 12, 13, 14, 15);
            assertThat(scan.images()[2][0]).isEqualTo(30);
            assertThat(scan.labels()[1]).containsExactly(2, 0, 0, 0, 0, 0);
            assertThat(scan.labels()[2][0]).isEqualTo(3);
        }

        @Test
        void slicesByPositionRatherThanInstanceNumber() throws IOException {
            image(1, 10).position(-100, -90, 7).write(images("a"));
            image(2, 20).position(-100, -90, 5).write(images("b"));
            label(1, 1).position(-100, -90, 5).write(labels("a"));
            label(2, 2).position(-100, -90, 7).write(labels("b"));

            ReadCase scan = read();

            assertThat(scan.images()[0][0]).isEqualTo(20);
            assertThat(scan.labels()[0][0]).isEqualTo(1);
        }

        @Test
        void slicesByInstanceNumberWithoutPositions() throws IOException {
            image(10, 100).without(0x00200032).write(images("a"));
            image(9, 90).without(0x00200032).write(images("b"));
            label(9, 1).without(0x00200032).write(labels("a"));
            label(10, 2).without(0x00200032).write(labels("b"));

            ReadCase scan = read();

            assertThat(scan.images()[0][0]).isEqualTo(90);
            assertThat(scan.labels()[0][0]).isEqualTo(1);
        }

        @Test
        void negativeValuesAndTheirUnit() throws IOException {
            new DicomWriter(1, WIDTH, -2, 0, 4, 0, 0, 0).rescale(2.5, -10).write(images("a"));
            label(1, 1).write(labels("a"));

            // -2 · 2.5 - 10 = -15; 4 · 2.5 - 10 = 0
            assertThat(read().images()[0]).containsExactly(-15, -10, 0, -10, -10, -10);
        }

        @Test
        void unsignedValues() throws IOException {
            new DicomWriter(1, WIDTH, -1, 0, 0, 0, 0, 0).whole(0x00280103, 0).write(images("a"));
            label(1, 1).write(labels("a"));

            assertThat(read().images()[0][0]).isEqualTo(65535);
        }

        @Test
        void onlyTheStoredBits() throws IOException {
            // 12 bits with a sign: fff is -1, whatever the upper four bits are
            new DicomWriter(1, WIDTH, 0x7fff, 0x0fff, 0xf7ff, 0, 0, 0)
                    .whole(0x00280101, 12)
                    .whole(0x00280102, 11)
                    .write(images("a"));
            label(1, 1).write(labels("a"));

            assertThat(read().images()[0]).containsExactly(-1, -1, 2047, 0, 0, 0);
        }

        @ParameterizedTest
        @ValueSource(booleans = {false, true})
        void noAttributesFromNestedSequences(boolean isBracketed) throws IOException {
            DicomWriter inner = image(1, 0).series("9.9").whole(0x00280010, 1).rescale(7, 7);
            image(1, 10)
                    .nested(0x00081115, inner, 0x0020000e, isBracketed)
                    .nested(0x00409096, inner, 0x00280010, isBracketed)
                    .nested(0x20051410, inner, 0x00281053, isBracketed)
                    .write(images("a"));
            image(2, 20).write(images("b"));
            label(1, 1).write(labels("a"));
            label(2, 2).write(labels("b"));

            ReadCase scan = read();

            assertThat(scan.images()[0]).containsExactly(10, 11, 12, 13, 14, 15);
        }

        @Test
        void onlyImageFiles() throws IOException {
            image(1, 10).write(images("a"));
            label(1, 1).write(labels("a"));
            image(2, 20).write(images(".hidden"));
            image(3, 30).write(images("further/c"));
            image(4, 40).without(0x00280010, 0x7fe00010).write(images("DICOMDIR"));
            Files.writeString(images("notes.txt"), "Nothing of DICOM");

            assertThat(read().slices()).isEqualTo(1);
        }

        @Test
        void aFileWithoutPreamble() throws IOException {
            Path file = image(1, 10).write(images("a"));
            byte[] whole = Files.readAllBytes(file);
            Files.write(file, Arrays.copyOfRange(whole, 132, whole.length));
            label(1, 1).write(labels("a"));

            assertThat(read().images()[0]).containsExactly(10, 11, 12, 13, 14, 15);
        }

        @Test
        void aFileThatBeginsWithItsDataSet() throws IOException {
            Path file = image(1, 10)
                    .text(0x00080016, "UI", "1.2.840.10008.5.1.4.1.1.4")
                    .without(0x00020010)
                    .write(images("a"));
            byte[] whole = Files.readAllBytes(file);
            Files.write(file, Arrays.copyOfRange(whole, 132, whole.length));
            label(1, 1).write(labels("a"));

            assertThat(read().images()[0]).containsExactly(10, 11, 12, 13, 14, 15);
        }

        @Test
        void monochrome1Inverted() throws IOException {
            image(1, 10).text(0x00280004, "CS", "MONOCHROME1").write(images("a"));
            label(1, 1).write(labels("a"));

            assertThat(read().images()[0]).containsExactly(-10, -11, -12, -13, -14, -15);
        }

        @Test
        void declaredPaddingAsMissing() throws IOException {
            new DicomWriter(1, WIDTH, -2000, -1990, -1989, 0, 1, 2)
                    .whole(0x00280120, -2000)
                    .whole(0x00280121, -1990)
                    .write(images("a"));
            label(1, 1).whole(0x00280120, 0).write(labels("a"));

            ReadCase scan = read();

            assertThat(scan.images()[0]).containsExactly(Float.NaN, Float.NaN, -1989, 0, 1, 2);
            // A padding value that the labels inherited from their image still counts as a class
            assertThat(scan.labels()[0]).containsExactly(1, 0, 0, 0, 0, 0);
        }

        @Test
        void commonUndeclaredPaddingAsMissing() throws IOException {
            new DicomWriter(1, WIDTH, -2000, -1000, -2000, 0, 1, 2).write(images("a"));
            label(1, 1).write(labels("a"));

            assertThat(read().images()[0]).containsExactly(Float.NaN, -1000, Float.NaN, 0, 1, 2);
        }

        @Test
        void runLengthEncodedPixels() throws IOException {
            // High bytes: four times 0, then twice ff; low bytes 1, 2, 3, 4, fe, ff
            byte[] high = {-3, 0, -1, -1};
            byte[] low = {5, 1, 2, 3, 4, -2, -1, 0};
            ByteBuffer frame =
                    ByteBuffer.allocate(64 + high.length + low.length).order(ByteOrder.LITTLE_ENDIAN);
            frame.putInt(2)
                    .putInt(64)
                    .putInt(64 + high.length)
                    .position(64)
                    .put(high)
                    .put(low);
            image(1, 10).compressed("1.2.840.10008.1.2.5", frame.array()).write(images("a"));
            label(1, 1).write(labels("a"));

            ReadCase scan = read();

            assertThat(scan.images()[0]).containsExactly(1, 2, 3, 4, -2, -1);
        }

        @Test
        void pixelsOfLosslessJpeg() throws IOException {
            image(1, 10)
                    .compressed("1.2.840.10008.1.2.4.70", DicomExamples.losslessJpeg(16, 1, ""))
                    .whole(0x00280103, 0)
                    .write(images("a"));
            label(1, 1).write(labels("a"));

            assertThat(read().images()[0]).containsExactly(32768, 32769, 32768, 32768, 32768, 32768);
        }

        @Test
        void elementsThatAreDeflated() throws IOException {
            image(1, 10).deflated().write(images("a"));
            label(1, 1).write(labels("a"));

            assertThat(read().images()[0]).containsExactly(10, 11, 12, 13, 14, 15);
        }

        @Test
        void slicesAcrossTheStoredOnes() throws IOException {
            for (int z = 1; z <= 2; z++) {
                image(z, 10 * z).spacing(2, 2).write(images("i" + z));
            }
            List<Path> series = List.of(folder.resolve("images/p1"));

            // The head is at the top of both, and the front at the left of a sagittal slice.
            assertThat(Slices.read(series, Optional.of(Plane.CORONAL))
                            .channels()
                            .getFirst())
                    .isDeepEqualTo(new float[][] {{20, 21, 22, 10, 11, 12}, {23, 24, 25, 13, 14, 15}});
            assertThat(Arrays.asList(Slices.read(series, Optional.of(Plane.SAGITTAL))
                            .channels()
                            .getFirst()))
                    .containsExactlyInAnyOrder(
                            new float[] {20, 23, 10, 13}, new float[] {21, 24, 11, 14}, new float[] {22, 25, 12, 15});
        }

        @Test
        void largeSlicesThatAreEncodedDifferently() throws IOException {
            int[] words = Arrays.copyOf(new int[] {0x7fff, 0x0800, 5}, 256 * 256);
            new DicomWriter(1, 256, words).whole(0x00280120, 5).write(images("a"));
            new DicomWriter(2, 256, words)
                    .whole(0x00280101, 12)
                    .whole(0x00280102, 11)
                    .whole(0x00280120, 5)
                    .write(images("b"));
            new DicomWriter(3, 256, words)
                    .whole(0x00280101, 12)
                    .whole(0x00280102, 11)
                    .rescale(0.5, 1)
                    .write(images("c"));

            float[][] slices = Slices.read(List.of(folder.resolve("images/p1")), Optional.empty())
                    .channels()
                    .getFirst();

            assertThat(slices[0]).startsWith(32767, 2048, Float.NaN, 0);
            assertThat(slices[1]).startsWith(-1, -2048, Float.NaN, 0);
            assertThat(slices[2]).startsWith(0.5f, -1023, 3.5f, 1);
        }

        @Test
        void proneLikeSupine() throws IOException {
            // Columns to the right, rows to the front: the last pixel stored is the upper left one
            image(1, 10).text(0x00200037, "DS", "-1\\0\\0\\0\\-1\\0").write(images("a"));
            label(1, 1).text(0x00200037, "DS", "-1\\0\\0\\0\\-1\\0").write(labels("a"));

            ReadCase scan = read();

            assertThat(scan.images()[0]).containsExactly(15, 14, 13, 12, 11, 10);
            assertThat(scan.labels()[0]).containsExactly(0, 0, 0, 0, 0, 1);
        }

        @Test
        void labelsStoredTheOtherWayRound() throws IOException {
            image(1, 10).write(images("a"));
            // The first pixel of the label is the last of the image: x = -100 + 2 · 0.25, y = -90 + 0.5
            label(1, 1)
                    .text(0x00200037, "DS", "-1\\0\\0\\0\\-1\\0")
                    .position(-99.5, -89.5, 2)
                    .write(labels("a"));

            assertThat(read().labels()[0]).containsExactly(0, 0, 0, 0, 0, 1);
        }

        @Test
        void labelsThatLackASliceAndReportsIt() throws IOException {
            image(1, 10).write(images("a"));
            image(2, 20).write(images("b"));
            label(2, 1).write(labels("a"));

            assertThat(read().labels()).isDeepEqualTo(new int[][] {{0, 0, 0, 0, 0, 0}, {1, 0, 0, 0, 0, 0}});
            assertThat(read().remarks()).singleElement().asString().contains("missing");
        }

        @Test
        void aSingleFile() throws IOException {
            image(1, 10).write(folder.resolve("images/p1.dcm"));
            label(1, 1).write(folder.resolve("labels/p1.dcm"));

            assertThat(read().images()[0]).containsExactly(10, 11, 12, 13, 14, 15);
        }

        @Test
        void aSeriesWithAGapAndReportsIt() throws IOException {
            for (int number : new int[] {1, 2, 4}) {
                image(number, 10).write(images("i" + number));
                label(number, 1).write(labels("i" + number));
            }

            assertThat(read().slices()).isEqualTo(3);
            assertThat(read().remarks())
                    .contains("Slices i2 and i4 of " + folder.resolve("images/p1")
                            + " are 4.00 mm apart, others 2.00: a slice may be missing");
        }
    }

    @Nested
    class ReadsLabelsOfNifti {

        // Slices of 2 rows x 3 columns, 0.5 mm and 0.25 mm, at x = -100, y = -90 and z = 2, 4, 6 of DICOM: for NIfTI
        // the first pixel lies at (100, 90, 2), columns run to -x, rows to -y.
        private static final int[] VALUES = {1, 2, 3, 4, 5, 6, 11, 12, 13, 14, 15, 16, 21, 22, 23, 24, 25, 26};

        @Test
        void inTheOrderOfTheSlices() throws IOException {
            series(3);
            nifti(new int[] {3, 2, 3}, new float[] {-.25f, 0, 0, 100, 0, -.5f, 0, 90, 0, 0, 2, 2}, VALUES);

            ReadCase scan = read();

            assertThat(scan.labels()[0]).containsExactly(1, 2, 3, 4, 5, 6);
            assertThat(scan.labels()[2]).containsExactly(21, 22, 23, 24, 25, 26);
        }

        @Test
        void withFlippedRows() throws IOException {
            series(3);
            nifti(new int[] {3, 2, 3}, new float[] {-.25f, 0, 0, 100, 0, .5f, 0, 89.5f, 0, 0, 2, 2}, VALUES);

            assertThat(read().labels()[0]).containsExactly(4, 5, 6, 1, 2, 3);
        }

        @Test
        void withTheAxesInAnotherOrder() throws IOException {
            series(3);
            // i counts the slices downwards, j the columns, k the rows
            nifti(new int[] {3, 3, 2}, new float[] {0, -.25f, 0, 100, 0, 0, -.5f, 90, -2, 0, 0, 6}, VALUES);

            ReadCase scan = read();

            // (i, j, k) is at i + 3 j + 9 k: the lowest slice is i = 2
            assertThat(scan.labels()[0]).containsExactly(3, 6, 13, 16, 23, 26);
            assertThat(scan.labels()[2]).containsExactly(1, 4, 11, 14, 21, 24);
        }

        @Test
        void placedByAQuaternion() throws IOException {
            series(3);
            Path file = nifti(new int[] {3, 2, 3}, new float[12], VALUES);
            ByteBuffer bytes = ByteBuffer.wrap(Files.readAllBytes(file)).order(ByteOrder.LITTLE_ENDIAN);
            // Half a turn about z: b = c = 0, d = 1
            bytes.putShort(254, (short) 0).putShort(252, (short) 1).putFloat(264, 1);
            bytes.putFloat(268, 100).putFloat(272, 90).putFloat(276, 2);
            bytes.putFloat(76, 1).putFloat(80, .25f).putFloat(84, .5f).putFloat(88, 2);
            Files.write(file, bytes.array());

            assertThat(read().labels()[0]).containsExactly(1, 2, 3, 4, 5, 6);
        }

        @Test
        void unlessTheirPositionDiffers() throws IOException {
            series(3);
            Path file =
                    nifti(new int[] {3, 2, 3}, new float[] {-.25f, 0, 0, 99.9f, 0, -.5f, 0, 90, 0, 0, 2, 2}, VALUES);

            refuses(doNotFit(file, "position: corresponding voxels are 0.10 mm apart"));
        }

        @Test
        void unlessTheyHaveNoPosition() throws IOException {
            series(3);
            Path file = nifti(new int[] {3, 2, 3}, new float[12], VALUES);

            refuses("Volume " + folder.resolve("images/p1") + " and its labels " + file + " cannot be"
                    + " aligned: only " + folder.resolve("images/p1")
                    + " has a position. " + BY_INDEX + "Save both with orientation and position."
                    + " (ADG-205)");
        }

        @Test
        void unlessThereAreMoreOfThem() throws IOException {
            series(2);
            Path file = nifti(new int[] {3, 2, 3}, new float[] {-.25f, 0, 0, 100, 0, -.5f, 0, 90, 0, 0, 2, 2}, VALUES);

            assertThatThrownBy(DicomSeriesTest.this::read)
                    .hasMessageContainingAll(file.toString(), "outside", "ADG-205");
        }

        private void series(int slices) throws IOException {
            for (int z = 1; z <= slices; z++) {
                image(z, 10 * z).write(images(Integer.toString(z)));
            }
        }

        private Path nifti(int[] size, float[] toWorld, int... values) throws IOException {
            ByteBuffer bytes = ByteBuffer.allocate(352 + values.length).order(ByteOrder.LITTLE_ENDIAN);
            bytes.putInt(0, 348).putShort(40, (short) 3).putShort(70, (short) 2).putFloat(108, 352);
            for (int axis = 0; axis < 3; axis++) {
                bytes.putShort(42 + 2 * axis, (short) size[axis]);
            }
            bytes.putShort(254, (short) 1).position(280).asFloatBuffer().put(toWorld);
            bytes.put(344, new byte[] {'n', '+', '1', 0}).position(352);
            Arrays.stream(values).forEach(value -> bytes.put((byte) value));
            Files.createDirectories(folder.resolve("labels"));
            return Files.write(folder.resolve("labels/p1.nii"), bytes.array());
        }
    }

    @Nested
    class RefusesASeries {

        @ParameterizedTest
        @CsvSource(
                delimiter = '|',
                value = {
                    "1.2.840.10008.1.2.4.80  | it is compressed as JPEG-LS lossless",
                    "1.2.840.10008.1.2.4.91  | it is compressed as JPEG 2000"
                })
        void withUnsupportedCompression(String syntax, String why) throws IOException {
            Path file = image(1, 10).transferSyntax(syntax).write(images("a"));
            label(1, 1).write(labels("a"));

            refuses(
                    "DICOM file " + file + " cannot be used: " + why + " (transfer syntax " + syntax
                            + "). Keep a copy of your data, and decompress the folder in place with `find -L '"
                            + file.getParent()
                            + "' -type f -exec grep -qF " + syntax
                            + " {} \\; -exec gdcmconv --raw {} {} \\;` (needs GDCM, the package libgdcm-tools). A folder further up converts all cases at once. (ADG-206)");
        }

        @Test
        void whoseCompressedPixelsAreTruncated() throws IOException {
            byte[] jpeg = DicomExamples.losslessJpeg(16, 1, "");
            Path file = image(1, 10)
                    .compressed("1.2.840.10008.1.2.4.70", Arrays.copyOf(jpeg, jpeg.length - 6))
                    .write(images("a"));
            label(1, 1).write(labels("a"));

            refuses("DICOM file " + file + " cannot be used: its compressed pixel data is truncated or damaged."
                    + " (ADG-206)");
        }

        @Test
        void thatIsMixedWithAnother() throws IOException {
            image(1, 10).write(images("a"));
            image(2, 20).series("1.2.4").write(images("b"));
            label(1, 1).write(labels("a"));

            refuses("DICOM folder " + folder.resolve("images/p1")
                    + " cannot be used: it holds 2 scans (a, b), and only you know which one is labelled."
                    + " `dcm2niix -z y -f %f-%s -o '" + folder.resolve("images") + "' '" + folder.resolve("images/p1")
                    + "'` writes one file for each; replace the DICOM by the labelled one as CASE.nii.gz,"
                    + " or by several channels as CASE_0000.nii.gz and so on. (ADG-206)");
        }

        @Test
        void thatHasTwoSlicesAtOnePlace() throws IOException {
            image(1, 10).write(images("a"));
            image(2, 20).position(-100, -90, 2).write(images("b"));
            label(1, 1).write(labels("a"));

            refuses("DICOM folder " + folder.resolve("images/p1") + " cannot be used: its slices a and b have the same"
                    + " position. Keep only the files of one volume. (ADG-206)");
        }

        @Test
        void withInconsistentSlices() throws IOException {
            image(1, 10).write(images("a"));
            image(2, 20).text(0x00200037, "DS", "1\\0\\0\\0\\0\\-1").write(images("b"));
            label(1, 1).write(labels("a"));

            refuses("DICOM folder " + folder.resolve("images/p1") + " cannot be used: its slices b and a differ in"
                    + " size, spacing, orientation or photometric interpretation. Keep only the files of one"
                    + " volume. (ADG-206)");
        }

        @Test
        void withFramesThatShareOnePosition() throws IOException {
            image(1, 10).whole(0x00280010, 1).text(0x00280008, "IS", "2").write(images("a"));
            label(1, 1).write(labels("a"));

            assertThatThrownBy(DicomSeriesTest.this::read)
                    .hasMessageContainingAll("2 frames without positions", "dcmj2pnm", "ADG-206");
        }

        @Test
        void inColour() throws IOException {
            image(1, 10).text(0x00280004, "CS", "RGB").write(images("a"));
            label(1, 1).write(labels("a"));

            assertThatThrownBy(DicomSeriesTest.this::read)
                    .hasMessageContainingAll("its pixels are RGB", "dcmj2pnm", "ADG-206");
        }

        @Test
        void thatIsTruncated() throws IOException {
            Path file = image(1, 10).write(images("a"));
            byte[] whole = Files.readAllBytes(file);
            Files.write(file, Arrays.copyOf(whole, whole.length - 1));
            label(1, 1).write(labels("a"));

            refuses("DICOM file " + file + " cannot be used: it is truncated or damaged. (ADG-206)");
        }
    }

    @Nested
    class RefusesLabels {

        @Test
        void thatSkipASliceWhichTheImageHas() throws IOException {
            for (int number : new int[] {1, 2, 3}) {
                image(number, 10).write(images("i" + number));
                label(number == 2 ? 4 : number, 1).write(labels("i" + number));
            }

            // Slices at 2, 4, 6 mm and at 2, 6, 8 mm
            refuses(doNotFit(
                    folder.resolve("labels/p1"), "spacing: 0.250 x 0.500 x 2.000 and 0.250 x 0.500 x 3.000" + " mm"));
        }

        @Test
        void ofAnotherSpacing() throws IOException {
            image(1, 10).write(images("a"));
            label(1, 1).spacing(.5, .5).write(labels("a"));

            refuses(doNotFit(
                    folder.resolve("labels/p1"), "spacing: 0.250 x 0.500 x 1.000 and 0.500 x 0.500 x 1.000 mm"));
        }

        @Test
        void thatAreShifted() throws IOException {
            image(1, 10).write(images("a"));
            label(1, 1).position(-99, -90, 2).write(labels("a"));

            refuses(doNotFit(folder.resolve("labels/p1"), "position: corresponding voxels are 1.00 mm apart"));
        }

        @Test
        void thatAreRotated() throws IOException {
            image(1, 10).write(images("a"));
            // cos 30° = 0.8660254, sin 30° = 0.5
            label(1, 1)
                    .text(0x00200037, "DS", "0.8660254\\0.5\\0\\-0.5\\0.8660254\\0")
                    .write(labels("a"));

            refuses(doNotFit(folder.resolve("labels/p1"), "direction: they are rotated by 30.00 degrees"));
        }

        @Test
        void thatAreContoursWithoutTheirSequences() throws IOException {
            image(1, 10).write(images("a"));
            label(1, 1)
                    .without(0x00280010, 0x7fe00010)
                    .text(0x00080060, "CS", "RTSTRUCT")
                    .write(labels("a"));

            refuses("DICOM file " + labels("a")
                    + " cannot be used: it is an RTSTRUCT without a list of contours, so it may be"
                    + " truncated. Export it again. (ADG-206)");
        }

        @Test
        void thatShowZeroAsWhite() throws IOException {
            image(1, 10).write(images("a"));
            Path file = label(1, 1).text(0x00280004, "CS", "MONOCHROME1").write(labels("a"));

            refuses("DICOM file " + file + " cannot be used: it shows 0 as white (MONOCHROME1), so the background"
                    + " value is ambiguous. Save labels as MONOCHROME2, or as NIfTI. (ADG-206)");
        }

        @Test
        void thatAreNotClasses() throws IOException {
            image(1, 10).write(images("a"));
            label(1, 1).rescale(.5, 0).write(labels("a"));

            refuses("The labels in " + folder.resolve("labels/p1") + " contain 0.5, but labels must be integers from 0"
                    + " to 65535 (tolerance 0.050). Save them as unscaled integers, resampled by nearest neighbour."
                    + " Threshold an interpolated binary mask at half its maximum. Store what is not annotated as -1 or 255."
                    + " (ADG-205)");
        }
    }

    @Test
    void writesNothingOfTheHeaders() throws IOException {
        image(1, 10).write(images("a"));
        label(1, 1).write(labels("a"));

        Slices slices = Slices.read(List.of(folder.resolve("images/p1")), Optional.empty());
        slices.writeChannel(folder.resolve("out.nii.gz"), slices.channels().get(0), "");

        try (InputStream in = new GZIPInputStream(Files.newInputStream(folder.resolve("out.nii.gz")))) {
            assertThat(new String(in.readAllBytes(), StandardCharsets.ISO_8859_1))
                    .doesNotContain("Doe", "4711", "1.2.3");
        }
    }

    private String doNotFit(Path label, String difference) {
        return "Volume " + folder.resolve("images/p1") + " and its labels " + label
                + " are not on the same voxel grid: they"
                + " differ in " + difference
                + ". " + BY_INDEX
                + "Resample the labels to the image, by nearest neighbour, or export both again. (ADG-205)";
    }

    private static DicomWriter image(int number, int first) {
        return new DicomWriter(number, WIDTH, first, first + 1, first + 2, first + 3, first + 4, first + 5);
    }

    private static DicomWriter label(int number, int first) {
        return new DicomWriter(number, WIDTH, first, 0, 0, 0, 0, 0);
    }

    private Path images(String name) {
        return folder.resolve("images/p1").resolve(name);
    }

    private Path labels(String name) {
        return folder.resolve("labels/p1").resolve(name);
    }

    private ReadCase read() {
        return ReadCase.of(folder, Optional.empty());
    }

    private void refuses(String message) {
        assertThatThrownBy(this::read).isInstanceOf(CodedException.class).hasMessage(message);
    }
}
