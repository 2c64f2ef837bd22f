package org.asyndgan.imaging.volume;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Path;
import java.util.Arrays;
import org.asyndgan.imaging.access.SizeLimits;

/** The numeric types of voxels, their names in each format, and their encoding. */
enum VoxelType {
    UINT8(2, 1, "uchar|unsigned char|uint8(_t)?|met_uchar"),
    INT16(4, 2, "(signed )?short( int)?|int16(_t)?|met_short"),
    INT32(8, 4, "(signed )?int|int32(_t)?|met_int|met_long"),
    FLOAT32(16, 4, "float|met_float"),
    FLOAT64(64, 8, "double|met_double"),
    INT8(256, 1, "signed char|int8(_t)?|met_char"),
    UINT16(512, 2, "ushort|unsigned short( int)?|uint16(_t)?|met_ushort"),
    UINT32(768, 4, "uint|unsigned int|uint32(_t)?|met_uint|met_ulong"),
    INT64(1024, 8, "(signed )?long ?long( int)?|int64(_t)?|met_long_long"),
    UINT64(1280, 8, "ulonglong|unsigned long long( int)?|uint64(_t)?|met_ulong_long");

    private static final int CHUNK_VOXELS = 1 << 14;

    private final int code;
    private final int bytes;
    private final String names;

    VoxelType(int code, int bytes, String names) {
        this.code = code;
        this.bytes = bytes;
        this.names = names;
    }

    /** Returns the type for a NIfTI code, or an NRRD or MetaImage name; fails with ADG-206 if there is none. */
    static VoxelType of(String name, Path file) {
        return Arrays.stream(values())
                .filter(type -> name.matches("(?i)" + type.code + "|" + type.names))
                .findFirst()
                .orElseThrow(() -> VolumeFormat.invalid(
                        file,
                        switch (name) {
                            case "128", "2304" ->
                                "its voxels are colours (type " + name + "); save one value per voxel";
                            case "32", "1792", "2048" -> "its voxels are complex numbers; save their magnitude";
                            default ->
                                "its voxels are of type " + name
                                        + "; only integers of 8 to 64 bits and floats of 32 or 64 bits are supported";
                        }));
    }

    /** The NIfTI datatype code. */
    int code() {
        return code;
    }

    int bytes() {
        return bytes;
    }

    boolean isFloat() {
        return this == FLOAT32 || this == FLOAT64;
    }

    /** Decodes and rescales the voxels of a file; infinite values become NaN. */
    float[] read(Path file, InputStream in, ByteOrder order, int count, double slope, double intercept)
            throws IOException {
        // The array grows with the data, so a header with a wrong size cannot exhaust the heap.
        float[] voxels = new float[0];
        for (int from = 0; from < count; from += CHUNK_VOXELS) {
            int length = Math.min(CHUNK_VOXELS, count - from);
            ByteBuffer data = ByteBuffer.wrap(exactly(in, length * bytes)).order(order);
            if (from + length > voxels.length) {
                voxels = Arrays.copyOf(voxels, from + length > count / 16 ? count : 2 * (from + length));
            }
            for (int i = 0; i < length; i++) {
                // Most scans have this type, for which the call of get would take most of the time.
                double stored = this == INT16 ? data.getShort(i * Short.BYTES) : get(data, i * bytes);
                float value = (float) (stored * slope + intercept);
                voxels[from + i] = Float.isInfinite(value) ? Float.NaN : value;
            }
        }
        // Read to the end, so that a decompressor verifies its checksum.
        SizeLimits.requireExtraBytes(
                file, "the data after its voxels", SizeLimits.skip(in, SizeLimits.MAX_EXTRA_BYTES));
        return voxels;
    }

    static byte[] exactly(InputStream in, int bytes) throws IOException {
        byte[] read = in.readNBytes(bytes);
        if (read.length < bytes) {
            throw new EOFException("only " + read.length + " of " + bytes + " bytes");
        }
        return read;
    }

    /** Reads the value at a byte offset. */
    double get(ByteBuffer data, int offset) {
        return switch (this) {
            case UINT8 -> data.get(offset) & 0xff;
            case INT16 -> data.getShort(offset);
            case INT32 -> data.getInt(offset);
            case FLOAT32 -> data.getFloat(offset);
            case FLOAT64 -> data.getDouble(offset);
            case INT8 -> data.get(offset);
            case UINT16 -> data.getShort(offset) & 0xffff;
            case UINT32 -> data.getInt(offset) & 0xffffffffL;
            case INT64 -> data.getLong(offset);
            case UINT64 -> {
                // Convert as unsigned. The dropped lowest bit is beyond the precision of a double.
                long raw = data.getLong(offset);
                yield raw >= 0 ? raw : (raw >>> 1) * 2.0;
            }
        };
    }

    /** Writes a value that this type can hold at a byte offset. */
    void put(ByteBuffer data, int offset, double value) {
        switch (this) {
            case INT8, UINT8 -> data.put(offset, (byte) value);
            case INT16, UINT16 -> data.putShort(offset, (short) value);
            case INT32, UINT32 -> data.putInt(offset, (int) (long) value);
            case INT64, UINT64 -> data.putLong(offset, (long) value);
            case FLOAT32 -> data.putFloat(offset, (float) value);
            case FLOAT64 -> data.putDouble(offset, value);
        }
    }
}
