package org.asyndgan.imaging.volume;

import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;
import java.util.Scanner;
import java.util.zip.GZIPInputStream;
import java.util.zip.InflaterInputStream;
import org.apache.commons.compress.compressors.bzip2.BZip2CompressorInputStream;
import org.asyndgan.imaging.access.SizeLimits;

/**
 * The voxels that a header describes, in its own file or in another one.
 *
 * @param header the file that errors name
 * @param start the position in the file at which the encoded data begins
 */
record VoxelData(Path header, Path file, long start, Encoding encoding) {

    /** In place of a number of bytes to skip: the voxels end the data. */
    static final int AT_END = -1;

    private static final int GZIP_1 = 0x1f;
    private static final int GZIP_2 = 0x8b;

    VoxelData {
        if (!Files.isRegularFile(file)) {
            throw VolumeFormat.invalid(header, "its data file " + file + " is missing");
        }
    }

    /** The data of a header whose file has the same name with this extension, which may be followed by {@code .gz}. */
    static VoxelData beside(Path header, String extension) throws IOException {
        String name = nameBeside(header, extension);
        return new VoxelData(
                header, TextHeader.beside(header, name), 0, name.endsWith(".gz") ? Encoding.COMPRESSED : Encoding.RAW);
    }

    /** The extension follows the letter case of the header's. */
    static String nameBeside(Path header, String extension) throws IOException {
        String own = header.getFileName().toString().replaceFirst("(?i)\\.gz$", "");
        boolean isUpperCase = Character.isUpperCase(own.charAt(own.length() - 1));
        String name = own.substring(0, own.lastIndexOf('.') + 1)
                + (isUpperCase ? extension.toUpperCase(Locale.ROOT) : extension);
        return Files.exists(TextHeader.beside(header, name)) || !Files.exists(TextHeader.beside(header, name + ".gz"))
                ? name
                : name + ".gz";
    }

    /** Returns a decompressing stream if one that supports marks begins like gzip or bzip2. */
    static Optional<InputStream> unpacked(InputStream in) throws IOException {
        in.mark(3);
        byte[] first = Arrays.copyOf(in.readNBytes(3), 3);
        in.reset();
        if (first[0] == GZIP_1 && first[1] == (byte) GZIP_2) {
            return Optional.of(new GZIPInputStream(in));
        }
        return BZip2CompressorInputStream.matches(first, first.length)
                ? Optional.of(new BZip2CompressorInputStream(in, /* decompressConcatenated= */ true))
                : Optional.empty();
    }

    VoxelData at(long position) {
        return new VoxelData(header, file, position, encoding);
    }

    VoxelData afterLines(int lines) throws IOException {
        long skipped = 0;
        try (InputStream in = new BufferedInputStream(Files.newInputStream(file))) {
            in.skipNBytes(start);
            for (int left = lines; left > 0; skipped++) {
                SizeLimits.requireExtraBytes(header, "its header", skipped);
                left -= VoxelType.exactly(in, 1)[0] == '\n' ? 1 : 0;
            }
        }
        return at(start + skipped);
    }

    /**
     * Reads the voxels in file order.
     *
     * @param skip the number of bytes before them, after any decompression, or {@link #AT_END}
     */
    float[] read(long skip, VoxelType type, ByteOrder order, int count, double slope, double intercept)
            throws IOException {
        if (skip < AT_END || (skip == AT_END && encoding == Encoding.TEXT)) {
            throw VolumeFormat.invalid(
                    header, "it skips " + skip + " bytes before its voxels; save it again as one file");
        }
        long before = skip == AT_END ? bytesBefore((long) count * type.bytes()) : skip;
        if (encoding != Encoding.RAW) {
            SizeLimits.requireExtraBytes(header, "its header", before);
        }
        try (InputStream in = open()) {
            in.skipNBytes(before);
            requireNoNiftiHeader(in);
            return encoding == Encoding.TEXT
                    ? words(in, count, slope, intercept)
                    : type.read(header, in, order, count, slope, intercept);
        }
    }

    private InputStream open() throws IOException {
        InputStream in = new BufferedInputStream(Files.newInputStream(file));
        try {
            in.skipNBytes(start);
            return encoding == Encoding.COMPRESSED
                    ? new BufferedInputStream(unpacked(in).orElseGet(() -> new InflaterInputStream(in)))
                    : in;
        } catch (IOException e) {
            in.close();
            throw e;
        }
    }

    private long bytesBefore(long voxelBytes) throws IOException {
        if (encoding == Encoding.RAW) {
            return Math.max(0, Files.size(file) - start - voxelBytes);
        }
        try (InputStream in = open()) {
            in.skipNBytes(voxelBytes);
            return SizeLimits.skip(in, SizeLimits.MAX_EXTRA_BYTES);
        }
    }

    /** A detached header that points at a NIfTI file must skip that file's header, or all voxels would be shifted. */
    private void requireNoNiftiHeader(InputStream in) throws IOException {
        in.mark(NiftiHeader.LENGTH_1);
        String first = new String(in.readNBytes(NiftiHeader.LENGTH_1), StandardCharsets.ISO_8859_1);
        in.reset();
        if (first.length() == NiftiHeader.LENGTH_1 && first.endsWith("n+1\0")) {
            throw VolumeFormat.invalid(header, "its data begins with a NIfTI header; use " + file + " instead");
        }
    }

    private float[] words(InputStream in, int count, double slope, double intercept) throws EOFException {
        double[] numbers = new Scanner(in, StandardCharsets.US_ASCII)
                .useDelimiter("[\\s,]+")
                .tokens()
                .limit(count)
                .mapToDouble(word -> TextHeader.number(word, header))
                .toArray();
        if (numbers.length < count) {
            throw new EOFException();
        }
        float[] voxels = new float[count];
        for (int i = 0; i < count; i++) {
            voxels[i] = (float) (numbers[i] * slope + intercept);
        }
        return voxels;
    }

    /** How voxels are stored; compressed data is gzip, bzip2 or zlib. */
    enum Encoding {
        RAW,
        COMPRESSED,
        TEXT
    }
}
