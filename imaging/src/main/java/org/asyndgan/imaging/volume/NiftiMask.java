package org.asyndgan.imaging.volume;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.GZIPOutputStream;

/** Writes a NIfTI label volume with the source volume's geometry, so that viewers overlay them. */
final class NiftiMask {

    private static final int UINT8 = 2;
    private static final int UINT16 = 512;
    private static final int MAX_BYTE = 255;
    private static final int LABELS = 1002;
    /** The four zero bytes after the header that indicate no extensions. */
    private static final int NO_EXTENSION = 4;

    private NiftiMask() {}

    /**
     * Writes a gzip-compressed file.
     *
     * @param volume a file that {@link NiftiFile} reads
     * @param voxels one value in 0 … 65535 per voxel of the volume, i fastest
     * @param largest the maximum voxel value
     */
    static void write(Path volume, Path to, int[] voxels, int largest) throws IOException {
        boolean isWide = largest > MAX_BYTE;
        int bytes = isWide ? Short.BYTES : 1;
        ByteBuffer header = NiftiFile.header(volume);
        int offset = header.capacity() + NO_EXTENSION;
        short type = (short) (isWide ? UINT16 : UINT8);
        short bits = (short) (bytes * Byte.SIZE);
        if (header.capacity() == NiftiHeader.LENGTH_1) {
            clear(header, 4, 39);
            header.putFloat(56, 0).putFloat(60, 0).putFloat(64, 0);
            header.putShort(68, (short) LABELS).putShort(70, type).putShort(72, bits);
            header.putFloat(108, offset).putFloat(112, 1).putFloat(116, 0);
            header.putFloat(124, 0).putFloat(128, 0);
            clear(header, 148, 252);
            clear(header, 328, 344);
        } else {
            header.putShort(12, type).putShort(14, bits);
            header.putDouble(80, 0).putDouble(88, 0).putDouble(96, 0);
            header.putLong(168, offset).putDouble(176, 1).putDouble(184, 0);
            header.putDouble(192, 0).putDouble(200, 0);
            clear(header, 240, 344);
            header.putInt(504, LABELS);
            clear(header, 508, 524);
        }
        ByteBuffer data = ByteBuffer.allocate(voxels.length * bytes).order(header.order());
        for (int value : voxels) {
            if (isWide) {
                data.putShort((short) value);
            } else {
                data.put((byte) value);
            }
        }
        try (OutputStream out = new GZIPOutputStream(new BufferedOutputStream(Files.newOutputStream(to)))) {
            out.write(bytes(header));
            out.write(new byte[NO_EXTENSION]);
            out.write(bytes(data));
        }
    }

    private static byte[] bytes(ByteBuffer buffer) {
        byte[] all = new byte[buffer.capacity()];
        buffer.get(0, all);
        return all;
    }

    /** Clears text fields, which may identify a patient. */
    private static void clear(ByteBuffer header, int from, int to) {
        for (int at = from; at < to; at++) {
            header.put(at, (byte) 0);
        }
    }
}
