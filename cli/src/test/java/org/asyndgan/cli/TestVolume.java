package org.asyndgan.cli;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import java.util.zip.GZIPInputStream;

/**
 * A volume in LPS that writes itself in several formats, without the product's code.
 *
 * @param size the numbers of voxels along x, y and z
 * @param spacing their distances in mm
 * @param voxels the values, x first
 */
public record TestVolume(List<Integer> size, List<Integer> spacing, List<Integer> voxels) {

    /** The value of a voxel. */
    public interface Values {
        int at(int x, int y, int z);
    }

    public static TestVolume of(List<Integer> size, List<Integer> spacing, Values values) {
        int width = size.get(0);
        int plane = width * size.get(1);
        return new TestVolume(
                size,
                spacing,
                IntStream.range(0, plane * size.get(2))
                        .mapToObj(p -> values.at(p % width, p % plane / width, p / plane))
                        .toList());
    }

    /** Reads a .nii.gz file of 8-bit labels. */
    public static TestVolume readLabels(Path file) throws IOException {
        try (InputStream in = new GZIPInputStream(Files.newInputStream(file))) {
            ByteBuffer bytes = ByteBuffer.wrap(in.readAllBytes()).order(ByteOrder.LITTLE_ENDIAN);
            return new TestVolume(
                    IntStream.of(42, 44, 46)
                            .mapToObj(at -> (int) bytes.getShort(at))
                            .toList(),
                    IntStream.of(80, 84, 88)
                            .mapToObj(at -> Math.round(bytes.getFloat(at)))
                            .toList(),
                    IntStream.range(352, bytes.limit())
                            .mapToObj(at -> bytes.get(at) & 0xff)
                            .toList());
        }
    }

    /** The Dice score of the non-zero voxels. */
    public double dice(TestVolume other) {
        double both = 0;
        double sum = 0;
        for (int p = 0; p < voxels.size(); p++) {
            both += Integer.signum(voxels.get(p) * other.voxels.get(p));
            sum += Integer.signum(voxels.get(p)) + Integer.signum(other.voxels.get(p));
        }
        return 2 * both / sum;
    }

    /** Writes a .nii, .nrrd, .nhdr or .mhd file, or a DICOM series if the name has no extension. */
    public Path write(Path file) throws IOException {
        Files.createDirectories(file.getParent());
        String name = file.getFileName().toString();
        String raw = name.replaceFirst("\\..*", "") + "-voxels.raw";
        switch (name.replaceFirst("^[^.]*", "")) {
            case ".nii" -> Files.write(file, joined(niftiHeader(), data()));
            case ".nrrd" -> Files.write(file, joined(ascii(nrrdHeader() + "\n"), data()));
            case ".nhdr" -> Files.writeString(file, nrrdHeader() + "data file: " + raw + "\n");
            case ".mhd" ->
                Files.writeString(
                        file,
                        "NDims = 3\nDimSize = %d %d %d\n".formatted(size.toArray())
                                + "ElementSpacing = %d %d %d\n".formatted(spacing.toArray())
                                + "ElementType = MET_SHORT\nElementDataFile = " + raw + "\n");
            default -> writeDicom(file, "", "");
        }
        if (name.matches(".*\\.(nhdr|mhd)")) {
            Files.write(file.resolveSibling(raw), data());
        }
        return file;
    }

    private byte[] niftiHeader() {
        ByteBuffer header = ByteBuffer.allocate(352);
        header.order(ByteOrder.LITTLE_ENDIAN)
                .putInt(0, 348)
                .putShort(40, (short) 3)
                .putFloat(108, 352);
        header.putShort(70, (short) 4).putShort(72, (short) 16).putShort(254, (short) 1);
        for (int axis = 0; axis < 3; axis++) {
            header.putShort(42 + 2 * axis, size.get(axis).shortValue()).putFloat(80 + 4 * axis, spacing.get(axis));
            header.putFloat(280 + 20 * axis, axis < 2 ? -spacing.get(axis) : spacing.get(axis));
        }
        header.put(344, ascii("n+1"));
        return header.array();
    }

    private String nrrdHeader() {
        return "NRRD0004\ntype: short\ndimension: 3\nspace: LPS\nencoding: raw\nendian: little\n"
                + "sizes: %d %d %d\n".formatted(size.toArray())
                + "space directions: (%d,0,0) (0,%d,0) (0,0,%d)\n".formatted(spacing.toArray());
    }

    /** Adds a series to a folder. Its number, which may be empty, begins the names of its files. */
    public void writeDicom(Path folder, String series, String modality) throws IOException {
        Files.createDirectories(folder);
        int bytes = 2 * size.get(0) * size.get(1);
        for (int z = 0; z < size.get(2); z++) {
            Files.write(
                    folder.resolve(series + z + ".dcm"),
                    joined(
                            new byte[128],
                            ascii("DICM"),
                            text(0x00020010, "UI", "1.2.840.10008.1.2.1"),
                            text(0x00080060, "CS", modality),
                            text(0x0020000e, "UI", "1.2.3" + series),
                            text(0x00200032, "DS", "0\\0\\" + z * spacing.get(2)),
                            text(0x00200037, "DS", "1\\0\\0\\0\\1\\0"),
                            number(0x00280002, 1),
                            text(0x00280004, "CS", "MONOCHROME2"),
                            number(0x00280010, size.get(1)),
                            number(0x00280011, size.get(0)),
                            text(0x00280030, "DS", spacing.get(1) + "\\" + spacing.get(0)),
                            number(0x00280100, 16),
                            number(0x00280101, 16),
                            number(0x00280102, 15),
                            number(0x00280103, 1),
                            start(0x7fe00010, "OW", 0),
                            buffer(4).putInt(bytes).array(),
                            Arrays.copyOfRange(data(), z * bytes, (z + 1) * bytes)));
        }
    }

    private static byte[] text(int tag, String type, String text) {
        String even = text + (text.length() % 2 == 0 ? "" : type.equals("UI") ? "\0" : " ");
        return joined(start(tag, type, even.length()), ascii(even));
    }

    private static byte[] number(int tag, int value) {
        return joined(start(tag, "US", 2), buffer(2).putShort((short) value).array());
    }

    private static byte[] start(int tag, String type, int length) {
        return buffer(8)
                .putInt(Integer.rotateLeft(tag, 16))
                .put(ascii(type))
                .putShort((short) length)
                .array();
    }

    private byte[] data() {
        ByteBuffer data = ByteBuffer.allocate(2 * voxels.size());
        data.order(ByteOrder.LITTLE_ENDIAN);
        voxels.forEach(value -> data.putShort(value.shortValue()));
        return data.array();
    }

    private static ByteBuffer buffer(int bytes) {
        return ByteBuffer.allocate(bytes).order(ByteOrder.LITTLE_ENDIAN);
    }

    private static byte[] ascii(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }

    private static byte[] joined(byte[]... parts) {
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        Arrays.stream(parts).forEach(all::writeBytes);
        return all.toByteArray();
    }
}
