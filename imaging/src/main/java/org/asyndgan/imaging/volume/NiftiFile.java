package org.asyndgan.imaging.volume;

import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipException;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.base.FileErrors;

/**
 * Reads a single-volume NIfTI-1 or NIfTI-2 file in either byte order.
 *
 * <p>Gzip is detected by content. The geometry comes from the sform, or from the qform if there is no sform.
 */
public final class NiftiFile {

    private static final Pattern NAME = Pattern.compile("(.+?)\\.nii(\\.gz)?", Pattern.CASE_INSENSITIVE);
    private static final long MAX_VOXELS = (1L << 28) - 1;
    private static final int CHUNK_VOXELS = 1 << 14;
    private static final int GZIP_1 = 0x1f;
    private static final int GZIP_2 = 0x8b;
    private static final int RGB = 128;
    private static final int RGBA = 2304;

    private final Path path;

    private NiftiFile(Path path) {
        this.path = path;
    }

    /** The name without {@code .nii} or {@code .nii.gz}; empty for other extensions. */
    public static Optional<String> baseName(String name) {
        Matcher parts = NAME.matcher(name);
        return parts.matches() ? Optional.of(parts.group(1)) : Optional.empty();
    }

    /** Reads a volume; fails with ADG-630 if the file is unsupported or damaged. */
    public static Volume read(Path path) {
        NiftiFile file = new NiftiFile(path);
        try (InputStream in = open(path)) {
            return file.read(in);
        } catch (EOFException | ZipException e) {
            throw file.broken("it is truncated or damaged", e);
        } catch (IOException e) {
            throw file.broken("it cannot be read (" + FileErrors.reason(e) + ")", e);
        }
    }

    /** The 348 or 540 bytes of a file's header, in the file's byte order. */
    static ByteBuffer header(Path path) throws IOException {
        try (InputStream in = open(path)) {
            return new NiftiFile(path).header(in);
        }
    }

    private static InputStream open(Path path) throws IOException {
        InputStream in = new BufferedInputStream(Files.newInputStream(path));
        try {
            in.mark(2);
            boolean isCompressed = in.read() == GZIP_1 && in.read() == GZIP_2;
            in.reset();
            return isCompressed ? new BufferedInputStream(new GZIPInputStream(in)) : in;
        } catch (IOException e) {
            in.close();
            throw e;
        }
    }

    private ByteBuffer header(InputStream in) throws IOException {
        ByteBuffer first = ByteBuffer.wrap(exactly(in, NiftiHeader.LENGTH_1)).order(ByteOrder.LITTLE_ENDIAN);
        if (first.getInt(0) != NiftiHeader.LENGTH_1 && first.getInt(0) != NiftiHeader.LENGTH_2) {
            first.order(ByteOrder.BIG_ENDIAN);
        }
        int length = first.getInt(0);
        if (length == NiftiHeader.LENGTH_1) {
            requireMagic(magic(first, 344), "n+1", "ni1");
            return first;
        }
        if (length != NiftiHeader.LENGTH_2) {
            throw broken("it has no NIfTI header", null);
        }
        requireMagic(magic(first, 4), "n+2", "ni2");
        ByteBuffer whole = ByteBuffer.allocate(length).order(first.order());
        whole.put(first.rewind()).put(exactly(in, length - NiftiHeader.LENGTH_1));
        return whole;
    }

    private Volume read(InputStream in) throws IOException {
        ByteBuffer bytes = header(in);
        int length = bytes.capacity();
        NiftiHeader header = NiftiHeader.of(bytes);
        int[] size = size(header);
        if (header.offset() < length) {
            throw broken("its data offset points inside the header", null);
        }
        in.skipNBytes(header.offset() - length);
        float[] voxels = voxels(in, bytes.order(), header, size);
        // Read to the end, so that gzip verifies its checksum.
        in.transferTo(OutputStream.nullOutputStream());
        return volume(header, size, voxels);
    }

    private static String magic(ByteBuffer header, int at) {
        byte[] magic = new byte[3];
        header.get(at, magic);
        return new String(magic, StandardCharsets.US_ASCII);
    }

    private void requireMagic(String magic, String single, String pair) {
        if (magic.equals(pair)) {
            throw broken("it is the header of a pair of files; save the volume as one .nii or .nii.gz file", null);
        }
        if (!magic.equals(single)) {
            throw broken("it has no NIfTI header", null);
        }
    }

    private int[] size(NiftiHeader header) {
        long[] dimensions = header.dimensions();
        long axes = dimensions[0];
        int[] size = {1, 1, 1};
        boolean isSize = axes >= 2 && axes <= 7;
        long count = 1;
        for (int axis = 1; isSize && axis <= Math.min(3, axes); axis++) {
            isSize = dimensions[axis] >= 1 && dimensions[axis] <= MAX_VOXELS / count;
            size[axis - 1] = isSize ? (int) dimensions[axis] : 1;
            count *= size[axis - 1];
        }
        if (!isSize) {
            throw broken(
                    "its " + axes + " axes would be " + dimensions[1] + " x " + dimensions[2] + " x " + dimensions[3]
                            + " voxels; 2 to 7 axes and at most " + MAX_VOXELS + " voxels are supported",
                    null);
        }
        for (int axis = 4; axis <= axes; axis++) {
            if (dimensions[axis] > 1) {
                throw broken(
                        "axis " + axis + " has length " + dimensions[axis]
                                + "; split a series into one volume per file",
                        null);
            }
        }
        return size;
    }

    private float[] voxels(InputStream in, ByteOrder order, NiftiHeader header, int[] size) throws IOException {
        Type type = type(header.type());
        if (header.slope() != 0 && Double.isFinite(header.slope()) && !Double.isFinite(header.intercept())) {
            throw broken(
                    "it has an invalid rescale slope or intercept: " + header.slope() + " and " + header.intercept(),
                    null);
        }
        boolean isScaled = isScaled(header);
        int count = size[0] * size[1] * size[2];
        // The array grows with the data, so a header with a wrong size cannot exhaust the heap.
        float[] voxels = new float[0];
        for (int from = 0; from < count; from += CHUNK_VOXELS) {
            int length = Math.min(CHUNK_VOXELS, count - from);
            ByteBuffer data = ByteBuffer.wrap(exactly(in, length * type.bytes)).order(order);
            if (from + length > voxels.length) {
                voxels = Arrays.copyOf(voxels, from + length > count / 16 ? count : 2 * (from + length));
            }
            for (int i = 0; i < length; i++) {
                double raw = type.at(data, i);
                double value = isScaled ? raw * header.slope() + header.intercept() : raw;
                voxels[from + i] = Double.isInfinite(value) ? Float.NaN : (float) value;
            }
        }
        return voxels;
    }

    private static boolean isScaled(NiftiHeader header) {
        return header.slope() != 0 && Double.isFinite(header.slope());
    }

    private Volume volume(NiftiHeader header, int[] size, float[] voxels) {
        Optional<Geometry> sform = place(header.sform(), size);
        Optional<Geometry> qform = place(header.qform(), size);
        List<String> remarks = new ArrayList<>();
        if (sform.isPresent() && qform.isPresent()) {
            sform.get()
                    .differenceTo(qform.get(), new AxisOrder(new int[] {0, 1, 2}, new boolean[3]))
                    .ifPresent(difference -> remarks.add(
                            "The sform and the qform of " + path + " differ in " + difference + ". The sform is used"));
        }
        Optional<Geometry> placed = sform.or(() -> qform);
        Geometry geometry = placed.orElseGet(() -> Geometry.ofAffine(size, header.unplaced()));
        double step = isScaled(header) && !type(header.type()).isFloat ? Math.abs(header.slope()) : 0;
        return new Volume(
                geometry,
                placed.isPresent(),
                header.sliceAxis().orElseGet(() -> placed.isPresent() ? geometry.sliceAxis() : 2),
                false,
                step % 1 == 0 ? 0 : step / 2,
                voxels,
                remarks);
    }

    private static Optional<Geometry> place(Optional<double[][]> affine, int[] size) {
        return affine.map(toPatient -> Geometry.ofAffine(size, toPatient)).filter(Geometry::isProper);
    }

    private static byte[] exactly(InputStream in, int bytes) throws IOException {
        byte[] read = in.readNBytes(bytes);
        if (read.length < bytes) {
            throw new EOFException("only " + read.length + " of " + bytes + " bytes");
        }
        return read;
    }

    private CodedException broken(String why, Throwable cause) {
        return new CodedException(ErrorCode.NIFTI_INVALID, "Volume " + path + " cannot be used: " + why + ".", cause);
    }

    private Type type(int code) {
        for (Type type : Type.values()) {
            if (type.code == code) {
                return type;
            }
        }
        throw broken(
                code == RGB || code == RGBA
                        ? "its voxels are colours (type " + code + "); save one value per voxel"
                        : "its voxels are of type " + code + "; only integers of 8 to 64 bits and floats of 32 or 64"
                                + " bits are supported",
                null);
    }

    private enum Type {
        UINT8(2, 1, false),
        INT16(4, 2, false),
        INT32(8, 4, false),
        FLOAT32(16, 4, true),
        FLOAT64(64, 8, true),
        INT8(256, 1, false),
        UINT16(512, 2, false),
        UINT32(768, 4, false),
        INT64(1024, 8, false),
        UINT64(1280, 8, false);

        private final int code;
        private final int bytes;
        private final boolean isFloat;

        Type(int code, int bytes, boolean isFloat) {
            this.code = code;
            this.bytes = bytes;
            this.isFloat = isFloat;
        }

        double at(ByteBuffer data, int i) {
            return switch (this) {
                case UINT8 -> data.get(i) & 0xff;
                case INT16 -> data.getShort(2 * i);
                case INT32 -> data.getInt(4 * i);
                case FLOAT32 -> data.getFloat(4 * i);
                case FLOAT64 -> data.getDouble(8 * i);
                case INT8 -> data.get(i);
                case UINT16 -> data.getShort(2 * i) & 0xffff;
                case UINT32 -> data.getInt(4 * i) & 0xffffffffL;
                case INT64 -> data.getLong(8 * i);
                case UINT64 -> {
                    // Convert as unsigned. The dropped lowest bit is beyond the precision of a double.
                    long raw = data.getLong(8 * i);
                    yield raw >= 0 ? raw : (raw >>> 1) * 2.0;
                }
            };
        }
    }
}
