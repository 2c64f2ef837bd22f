package org.asyndgan.imaging.dicom;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/** Decodes DICOM RLE (PS3.5, annex G): one PackBits segment per byte plane, most significant first. */
final class RleDecoder {

    private static final int HEADER = 64;
    private static final int NOTHING = -128;

    /** The maximum compression ratio: two bytes encode a run of at most 128 bytes. */
    static final int MAX_RATIO = 64;

    private RleDecoder() {}

    /**
     * Decodes one frame, including its header, to interleaved little-endian samples.
     *
     * @param bytes bytes per sample: 1, 2 or 4
     * @throws IllegalArgumentException if the segments do not match the pixel count or depth
     * @throws java.nio.BufferUnderflowException if the frame is truncated
     * @throws IndexOutOfBoundsException if the frame is truncated
     */
    static ByteBuffer decode(ByteBuffer frame, int pixels, int samples, int bytes) {
        ByteBuffer in = frame.duplicate().order(ByteOrder.LITTLE_ENDIAN);
        int segments = samples * bytes;
        if (in.getInt(0) != segments) {
            throw new IllegalArgumentException(
                    "it has " + in.getInt(0) + " segments for pixels of " + segments + " bytes");
        }
        byte[] decoded = new byte[pixels * segments];
        for (int segment = 0; segment < segments; segment++) {
            int from = in.getInt(4 + 4 * segment);
            int to = segment + 1 < segments ? in.getInt(8 + 4 * segment) : in.limit();
            if (from < HEADER) {
                throw new IllegalArgumentException("a segment begins inside the header");
            }
            decode(in.slice(from, to - from), decoded, segment / bytes * bytes + bytes - 1 - segment % bytes, segments);
        }
        return ByteBuffer.wrap(decoded).order(ByteOrder.LITTLE_ENDIAN);
    }

    private static void decode(ByteBuffer in, byte[] to, int first, int step) {
        int at = first;
        while (at < to.length) {
            int head = in.get();
            if (head == NOTHING) {
                continue;
            }
            byte repeated = head < 0 ? in.get() : 0;
            for (int n = head < 0 ? 1 - head : head + 1; n > 0; n--, at += step) {
                to[at] = head < 0 ? repeated : in.get();
            }
        }
    }
}
