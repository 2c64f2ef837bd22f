package org.asyndgan.imaging.volume;

import static org.assertj.core.api.Assertions.assertThat;
import static org.asyndgan.imaging.volume.DicomExamples.DEFLATED_FRAMES;
import static org.asyndgan.imaging.volume.DicomExamples.FRAMES;
import static org.asyndgan.imaging.volume.DicomExamples.FRAME_CONTENT;
import static org.asyndgan.imaging.volume.DicomExamples.LOSSLESS_JPEG;
import static org.asyndgan.imaging.volume.DicomExamples.LOSSY_JPEG;
import static org.asyndgan.imaging.volume.DicomExamples.MODALITY;
import static org.asyndgan.imaging.volume.DicomExamples.RLE;
import static org.asyndgan.imaging.volume.DicomExamples.ROWS;
import static org.asyndgan.imaging.volume.DicomExamples.enhanced;
import static org.asyndgan.imaging.volume.DicomExamples.frame;
import static org.asyndgan.imaging.volume.DicomExamples.losslessJpeg;
import static org.asyndgan.imaging.volume.DicomExamples.lossyJpeg;
import static org.asyndgan.imaging.volume.DicomExamples.palette;
import static org.asyndgan.imaging.volume.DicomExamples.pet;
import static org.asyndgan.imaging.volume.DicomExamples.runLengths;
import static org.asyndgan.imaging.volume.DicomExamples.segmentedPalette;
import static org.asyndgan.imaging.volume.DicomExamples.ultrasound;
import static org.asyndgan.imaging.volume.DicomExamples.withTable;
import static org.asyndgan.imaging.volume.DicomWriter.item;

import com.sun.management.ThreadMXBean;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.asyndgan.base.CodedException;
import org.asyndgan.imaging.annotation.DrawnScan;
import org.asyndgan.imaging.dicom.DataSetBuilder;
import org.asyndgan.imaging.dicom.TransferSyntax;
import org.asyndgan.imaging.scan.Scan;
import org.asyndgan.imaging.scan.ScanFiles;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Damaged copies of valid files are each read, or refused with a message. {@code -Dmutants=N} sets their number per file. */
class DicomFuzzTest {

    private static final int MUTANTS = Integer.getInteger("mutants", 250);
    private static final int PREAMBLE = 132;

    /** The files have less than 2 KB. Counting what is allocated also bounds the work of every loop that parses. */
    private static final long MAX_ALLOCATED_BYTES = 16 << 20;

    private static final int[] EXTREMES = {
        0, 1, 2, 0x7f, 0xff, 0x1fff, 0x7fff, 0x8000, 0xffff, 0xe000fffe, Integer.MAX_VALUE, Integer.MIN_VALUE, -2, -1
    };
    private static final List<String> NUMBERS =
            List.of("0 ", "-1", "99", "9e99", "1e-9", "NaN ", "\\\\", "60000 ", "2000000000", "Infinity");
    private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();

    @TempDir
    private Path folder;

    /** To test another kind of file, add it here with what reads it. */
    static Stream<Seed> seeds() {
        byte[] bytes = {1, 2, 3};
        DrawnScan scan = DrawnScan.of(1, 5, 4, 2);
        var frame = new DrawnScan.Frame(1, 2, (x, _) -> x % 2);
        return Stream.of(
                label(
                        "RTSTRUCT",
                        scan,
                        scan.structureSet(Map.of("a", List.of(scan.box(0, 1, 1, 3, 2), scan.box(2, 0, 0, 1, 1))))),
                label("binary SEG", scan, scan.segmentation("BINARY", List.of("a", "b"), frame, frame)),
                label("label map", scan, scan.segmentation("LABELMAP", List.of("a"), frame)),
                image(
                        "classic",
                        slice().rescale(2, -1000).whole(0x00280120, 3).nested(0x00081115, slice(), ROWS, true)),
                image("big endian", slice().bigEndian()),
                image("deflated", slice().deflated()),
                image("lookup table", withTable(1, 2, 3)),
                image("lossless JPEG", slice().bits(16, 13).compressed(LOSSLESS_JPEG, losslessJpeg(13, 1, ""))),
                image(
                        "enhanced",
                        enhanced("CT", frame(1), frame(2).sequence(FRAME_CONTENT, item().longs(0x00209157, 1, 2)))),
                image(
                        "enhanced RLE",
                        enhanced("MR", frame(1), frame(2))
                                .bits(8, 8)
                                .compressed(RLE, runLengths(new byte[] {1, 2}), runLengths(new byte[] {3, 4}))),
                image(
                        "frames without positions",
                        slice().without(0x00200032)
                                .text(MODALITY, "CS", "MR")
                                .whole(ROWS, 1)
                                .text(FRAMES, "IS", "2         ")),
                image("PET", pet(1, 0, 1250).text(0x00080021, "DA", "20240229").text(0x00080032, "TM", "100000.00")),
                image("radiograph", DicomWriter.radiograph("p", 2, 1, 2, 3, 4)),
                image(
                        "single bits",
                        ultrasound("MONOCHROME2", 1, 3)
                                .bits(1, 1)
                                .compressed(DEFLATED_FRAMES, DicomWriter.deflated(bytes))),
                image("planes", ultrasound("RGB", 3, 2).whole(0x00280006, 1).pixelBytes("OB", 1, 2, 3, 4, 5, 6)),
                image("subsampled", ultrasound("YBR_FULL_422", 3, 2).pixelBytes("OB", 1, 2, 3, 4)),
                image("colour RLE", ultrasound("YBR_FULL", 3, 3).compressed(RLE, runLengths(bytes, bytes, bytes))),
                image("palette", palette(5, 6, 7)),
                image("segmented palette", segmentedPalette(5, 6, 7)),
                image("lossy JPEG", ultrasound("YBR_FULL_422", 3, 8).compressed(LOSSY_JPEG, lossyJpeg(200, 100, 30))));
    }

    private static DicomWriter slice() {
        return new DicomWriter(1, 3, 1, 2, 3, 4, 5, 6);
    }

    private static Seed image(String name, DicomWriter writer) {
        return new Seed(
                name,
                writer::write,
                file -> Scan.read(new ScanFiles("case", new TreeMap<>(Map.of(0, file)), Map.of()), Plane.NONE));
    }

    private static Seed label(String name, DrawnScan scan, DataSetBuilder object) {
        return new Seed(
                name,
                file -> {
                    scan.write(file.resolveSibling("scan"));
                    object.write(file, TransferSyntax.EXPLICIT, StandardCharsets.ISO_8859_1);
                },
                file -> {
                    Map<String, Integer> values = new TreeMap<>();
                    VolumeFiles.segmentNames(file).forEach(structure -> values.put(structure, 1));
                    VolumeFiles.labelValues(file);
                    VolumeFiles.digest(file);
                    Slices.read(List.of(file.resolveSibling("scan")), Optional.empty())
                            .labels(file, values);
                });
    }

    /** The timeout only ends a loop that would never end. */
    @ParameterizedTest
    @MethodSource("seeds")
    @Timeout(value = 10, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void readsOrRefusesEachMutantWithLittleMemory(Seed seed) throws IOException {
        Path file = folder.resolve("a.dcm");
        seed.writer().write(file);
        seed.reader().accept(file);
        byte[] valid = Files.readAllBytes(file);
        var random = new SplittableRandom(seed.name().hashCode());
        int refused = 0;
        for (int i = 0; i < MUTANTS; i++) {
            // Overwriting a file would wait for the disk.
            Files.delete(file);
            Files.write(file, mutated(valid, random));
            long before = THREADS.getCurrentThreadAllocatedBytes();
            try {
                seed.reader().accept(file);
            } catch (CodedException e) {
                assertThat(e)
                        .as("mutant %d", i)
                        .hasMessageContaining(file.toString())
                        .hasMessageNotContaining("ADG-636");
                refused++;
            } catch (RuntimeException e) {
                throw new AssertionError("Mutant " + i + " failed without a message", e);
            }
            assertThat(THREADS.getCurrentThreadAllocatedBytes() - before)
                    .as("bytes for mutant %d", i)
                    .isLessThan(MAX_ALLOCATED_BYTES);
        }
        assertThat(refused).isBetween(1, MUTANTS - 1);
    }

    private static byte[] mutated(byte[] valid, SplittableRandom random) {
        byte[] bytes = valid.clone();
        for (int changes = 1 + random.nextInt(3); changes > 0 && bytes.length > PREAMBLE + 4; changes--) {
            int at = random.nextInt(PREAMBLE, bytes.length - 3);
            int even = at - at % 2;
            int extreme = EXTREMES[random.nextInt(EXTREMES.length)];
            ByteBuffer buffer = ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
            switch (random.nextInt(10)) {
                case 0 -> bytes = Arrays.copyOf(bytes, at);
                case 1, 2 -> bytes[at] = (byte) (bytes[at] ^ (1 << random.nextInt(8)));
                case 3 -> bytes[at] = (byte) random.nextInt();
                case 4, 5 -> buffer.putShort(even, (short) extreme);
                case 6 -> buffer.putInt(even, extreme);
                case 7 -> {
                    int from = random.nextInt(PREAMBLE, bytes.length);
                    System.arraycopy(
                            bytes, from, bytes, at, Math.min(random.nextInt(32), bytes.length - Math.max(at, from)));
                }
                default -> replaceNumber(buffer, at, NUMBERS.get(random.nextInt(NUMBERS.size())));
            }
        }
        return bytes;
    }

    /** Changes the next number and nothing else, so that the mutant gets past the parser. */
    private static void replaceNumber(ByteBuffer bytes, int from, String number) {
        Matcher type = Pattern.compile("DS|IS|US").matcher(StandardCharsets.ISO_8859_1.decode(bytes.duplicate()));
        if (type.find(from) && type.end() + 2 <= bytes.limit()) {
            byte[] text = number.getBytes(StandardCharsets.US_ASCII);
            int room = Math.min(bytes.getChar(type.end()), bytes.limit() - type.end() - 2);
            bytes.put(type.end() + 2, text, 0, Math.min(text.length, room));
        }
    }

    /** A valid file, and all that a command does to read its kind. */
    record Seed(String name, SeedWriter writer, Consumer<Path> reader) {

        @Override
        public String toString() {
            return name;
        }
    }

    @FunctionalInterface
    interface SeedWriter {
        void write(Path file) throws IOException;
    }
}
