package org.asyndgan.imaging.access;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Locale;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.ErrorCode;

/**
 * The largest pictures and volumes that are read, as docs/data.md lists them. Readers check a header against them
 * before they unpack its data, and fail with ADG-206.
 */
public final class SizeLimits {

    /** In one file or series, with all its channels. */
    private static final int MAX_VOXELS = 1 << 30;

    /** The samples of four bands must fit into one array. */
    private static final int MAX_PIXELS = 1 << 28;

    public static final int MAX_DICOM_BYTES = 1 << 28;

    /** Before and after the voxels of a volume file. */
    public static final int MAX_EXTRA_BYTES = 1 << 24;

    private static final int CHUNK_BYTES = 1 << 16;
    private static final int MIN_ADVISED_HEAP_GIB = 4;

    private SizeLimits() {}

    /** Returns the product of a volume's axis lengths, if it is within the limit. */
    public static int voxels(Path entry, double... lengths) {
        double count = Arrays.stream(lengths).reduce(1, (a, b) -> a * b);
        if (count > MAX_VOXELS) {
            String shape = Arrays.stream(lengths)
                    .filter(length -> length != 1)
                    .mapToObj(length -> Long.toString((long) length))
                    .collect(Collectors.joining(" x "));
            throw exceeded(
                    entry,
                    "it has " + shape + " voxels, and the limit is " + grouped(MAX_VOXELS),
                    "Crop or resample it.");
        }
        return (int) count;
    }

    /** Requires a picture to be within the limit. */
    public static void requirePixels(Path file, long width, long height) {
        if ((double) width * height > MAX_PIXELS) {
            throw exceeded(
                    file,
                    "it has " + width + " x " + height + " pixels, and the limit is " + grouped(MAX_PIXELS),
                    "Cut it into tiles, or scale it down.");
        }
    }

    /** Requires one DICOM file, or its content, to be within the limit. */
    public static void requireDicomBytes(Path file, String what, long bytes) {
        if (bytes > MAX_DICOM_BYTES) {
            throw exceeded(
                    file,
                    what + " is above the limit of " + (MAX_DICOM_BYTES >> 20) + " MiB for one DICOM file",
                    "Export one slice per file, or convert it to NIfTI or PNG.");
        }
    }

    public static void requireExtraBytes(Path file, String what, long bytes) {
        if (bytes > MAX_EXTRA_BYTES) {
            throw exceeded(
                    file,
                    what + " is above the limit of " + (MAX_EXTRA_BYTES >> 20) + " MiB",
                    "Check the sizes in its header, and save it again with nothing but the volume.");
        }
    }

    /** Reads to the end of a stream, or until it has passed a limit, and returns the number of bytes. */
    public static long skip(InputStream in, int limit) throws IOException {
        byte[] chunk = new byte[CHUNK_BYTES];
        long count = 0;
        while (count <= limit) {
            int read = in.read(chunk);
            if (read < 0) {
                break;
            }
            count += read;
        }
        return count;
    }

    /** Does work whose memory grows with a file, and fails with ADG-636 if the heap is too small for it. */
    public static <T> T withinHeap(Path entry, Supplier<T> work) {
        try {
            return work.get();
        } catch (OutOfMemoryError _) {
            throw exceedsHeap(entry);
        }
    }

    /** Creates ADG-636. It has no cause, because the general advice on memory would then replace its message. */
    public static CodedException exceedsHeap(Path entry) {
        long mebibytes = Runtime.getRuntime().maxMemory() >> 20;
        return new CodedException(
                ErrorCode.VOLUME_TOO_LARGE,
                "Image " + entry + " does not fit into the " + mebibytes + " MiB of Java heap. Crop it, or raise the"
                        + " heap, for example with JDK_JAVA_OPTIONS=-Xmx"
                        + Math.max(MIN_ADVISED_HEAP_GIB, 2 * Math.ceilDiv(mebibytes, 1024)) + "g.");
    }

    private static String grouped(int number) {
        return String.format(Locale.ROOT, "%,d", number);
    }

    private static CodedException exceeded(Path entry, String why, String remedy) {
        return new CodedException(
                ErrorCode.IMAGE_UNREADABLE, "Image " + entry + " is too large: " + why + ". " + remedy);
    }
}
