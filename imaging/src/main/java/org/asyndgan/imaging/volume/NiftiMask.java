package org.asyndgan.imaging.volume;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;

/** Writes a NIfTI label volume with the source volume's geometry, so that viewers overlay them. */
final class NiftiMask {

    private static final int UINT8 = 2;
    private static final int UINT16 = 512;
    private static final int MAX_BYTE = 255;
    private static final int LABELS = 1002;
    /** The four zero bytes after the header that indicate no extensions. */
    private static final int NO_EXTENSION = 4;

    /** The unused Analyze fields after sizeof_hdr in NIfTI-1, from data_type to regular. */
    private static final int ANALYZE_BYTES = 35;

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
        NiftiField.INTENT_CODE.set(header, LABELS);
        NiftiField.DATATYPE.set(header, isWide ? UINT16 : UINT8);
        NiftiField.BITPIX.set(header, bytes * Byte.SIZE);
        NiftiField.VOX_OFFSET.set(header, header.capacity() + NO_EXTENSION);
        NiftiField.SCL_SLOPE.set(header, 1);
        Stream.of(NiftiField.SCL_INTER, NiftiField.INTENT_P, NiftiField.CAL_MAX, NiftiField.CAL_MIN)
                .forEach(field -> field.set(header, 0));
        // Clear the text fields, which may identify a patient.
        Stream.of(NiftiField.DESCRIP, NiftiField.AUX_FILE, NiftiField.INTENT_NAME)
                .forEach(field -> field.set(header, 0));
        if (header.capacity() == NiftiHeader.LENGTH_1) {
            header.put(Integer.BYTES, new byte[ANALYZE_BYTES]);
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
}
