package org.asyndgan.imaging.dicom;

import java.io.ByteArrayOutputStream;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.zip.DataFormatException;
import java.util.zip.Inflater;
import org.asyndgan.base.CodedException;
import org.asyndgan.imaging.access.SizeLimits;
import org.asyndgan.imaging.dicom.TransferSyntax.Reading;

/**
 * The stored values of a file's frames, whatever their encoding. Frames are indexed from 0. Not thread-safe.
 *
 * <p>An instance exists only if the file is long enough for all its frames, so its sizes are safe to allocate.
 */
public final class DicomFrames {

    /** The most bits that one stored bit can become in a deflated stream. */
    private static final int MAX_DEFLATE_RATIO = 1032;

    private final DicomFile file;
    private final int count;
    private final int height;
    private final int width;
    private final int samples;
    private final int allocated;
    private final int stored;
    private final int unused;
    private List<ByteBuffer> compressed = List.of();

    /**
     * Reads no pixels.
     *
     * @throws CodedException ADG-206 if their encoding is unsupported, or the file cannot hold them
     */
    public DicomFrames(DicomFile file) {
        this.file = file;
        this.count = count(file);
        this.height = file.number(Tag.ROWS, 0);
        this.width = file.number(Tag.COLUMNS, 0);
        this.samples = file.number(Tag.SAMPLES_PER_PIXEL, 1);
        this.allocated = file.number(Tag.BITS_ALLOCATED, 16);
        this.stored = file.number(Tag.BITS_STORED, allocated);
        this.unused = file.number(Tag.HIGH_BIT, stored - 1) + 1 - stored;
        requireSupported();
        requireRoom();
        requireNoSurplus();
    }

    /** NumberOfFrames, which may be 0 or missing in a file with one frame. */
    public static int count(DicomFile file) {
        double count = file.decimal(Tag.FRAMES).orElse(1.0);
        if (count < 0 || count != (int) count) {
            throw file.refused("its number of frames is " + count + ". Export it again");
        }
        return Math.max(1, (int) count);
    }

    private void requireSupported() {
        if (!file.has(Tag.ROWS)) {
            throw file.refused(
                    "it belongs to a series of images, but has no pixels, so it may be truncated. Export it again");
        }
        if (reading() == Reading.GDCM || reading() == Reading.PYDICOM) {
            throw file.refused(TransferSyntax.refusal(file.syntax().uid(), file.path()));
        }
        boolean isStorable = (allocated == 8 || allocated == 16 || allocated == 32 || (allocated == 1 && samples == 1))
                && stored >= 1
                && unused >= 0
                && stored + unused <= allocated;
        if (!isStorable
                || (samples != 1 && samples != 3)
                || height * (long) width == 0
                || (isSubsampled() && width % 2 != 0)) {
            throw file.refused("its " + width + " x " + height + " pixels have " + samples + " samples of " + stored
                    + " bits in " + allocated + ", which is not supported. Export it again with 8 or 16 bits");
        }
        if (allocated == 32 && file.syntax() == TransferSyntax.BIG_ENDIAN) {
            throw file.refused("its pixels have 32 bits in big endian, which programs store in two different orders."
                    + " Export it again as little endian");
        }
        SizeLimits.requireDicomBytes(
                file.path(),
                "the size of its " + width + " x " + height + " pixels",
                (long) height * width * samples * Math.ceilDiv(allocated, Byte.SIZE));
    }

    private void requireRoom() {
        if (file.hasPixels() && file.isEncapsulated() == (reading() == Reading.RAW)) {
            throw file.refused("its pixels do not have the encoding of its transfer syntax. Export it again");
        }
        double bytes = (double) count * frameBits() / Byte.SIZE;
        double minBytes = switch (reading()) {
            case RUN_LENGTHS -> bytes / RleDecoder.MAX_RATIO;
            case DEFLATE -> bytes / MAX_DEFLATE_RATIO;
            case JPEG -> (double) count * height * width / JpegFrame.MAX_PIXELS_PER_BYTE;
            case RAW, GDCM, PYDICOM -> bytes;
        };
        if (minBytes > file.pixelBytes()) {
            throw file.refused("its " + width + " x " + height + " x " + count + " pixels of " + allocated
                    + " bits do not fit into their " + file.pixelBytes()
                    + " bytes, so it may be truncated. Export it again");
        }
    }

    private void requireNoSurplus() {
        double bytes = Math.ceil((double) count * frameBits() / Byte.SIZE);
        if (reading() == Reading.RAW
                && file.pixelBytes() >= Math.max(bytes + 2, bytes + (double) frameBits() / Byte.SIZE)) {
            throw file.refused("its " + file.pixelBytes() + " bytes hold more than the " + width + " x " + height
                    + " x " + count + " pixels of " + allocated + " bits that it declares. Export it again");
        }
    }

    private Reading reading() {
        return file.syntax().reading();
    }

    /** Whether two neighbours share their colour, as Y Y Cb Cr. Some programs still declare that after decompressing a JPEG. */
    private boolean isSubsampled() {
        return samples == 3
                && reading() == Reading.RAW
                && photometric().endsWith("_422")
                && file.pixelBytes() < 3.0 * count * height * width * allocated / Byte.SIZE;
    }

    private long frameBits() {
        return (long) height * width * (isSubsampled() ? 2 : samples) * allocated;
    }

    /** The number of frames. */
    public int count() {
        return count;
    }

    public int height() {
        return height;
    }

    public int width() {
        return width;
    }

    /** Samples per pixel: 1 or 3. */
    public int samples() {
        return samples;
    }

    public int bitsStored() {
        return stored;
    }

    public boolean isSigned() {
        return file.number(Tag.IS_SIGNED, 0) == 1 && allocated > 1;
    }

    public String photometric() {
        return file.text(Tag.PHOTOMETRIC).orElse("not given");
    }

    /** Whether the three samples are Y, Cb and Cr. The markers of a lossy JPEG overrule the header, which is often wrong. */
    public boolean isYbr() {
        boolean isDeclared = photometric().startsWith("YBR");
        return reading() == Reading.JPEG
                ? new JpegFrame(file, compressed(0)).isYbr().orElse(isDeclared)
                : isDeclared;
    }

    /** Decodes a frame to [rows · columns · samples]. Unsigned values of 32 bits wrap around. */
    public int[] stored(int frame) {
        int[] values = new int[height * width * samples];
        read(frame, values);
        return values;
    }

    /** Like {@link #stored}, into an array of that length. */
    public void read(int frame, int[] values) {
        try {
            switch (reading()) {
                case RUN_LENGTHS -> {
                    // Single bits are not packed here.
                    int bytes = Math.ceilDiv(allocated, Byte.SIZE);
                    unpack(
                            RleDecoder.decode(compressed(frame), height * width, samples, bytes),
                            bytes * Byte.SIZE,
                            0,
                            values);
                }
                case DEFLATE -> unpackNative(inflated(compressed(frame)), 0, values);
                case JPEG -> {
                    new JpegFrame(file, compressed(frame)).decode(height, width, samples, values);
                    Word word = word();
                    Arrays.setAll(values, i -> word.value(values[i]));
                }
                case RAW, GDCM, PYDICOM -> unpackNative(raw(frame), skippedBits(frame), values);
            }
        } catch (BufferUnderflowException
                | IndexOutOfBoundsException
                | IllegalArgumentException
                | DataFormatException e) {
            throw damaged(file, e);
        }
    }

    public static CodedException damaged(DicomFile file, Throwable cause) {
        return file.refused("its compressed pixel data is truncated or damaged", cause);
    }

    private ByteBuffer inflated(ByteBuffer frame) throws DataFormatException {
        try (var inflater = new Inflater(true)) {
            ByteBuffer bytes = ByteBuffer.allocate((int) Math.ceilDiv(frameBits(), Byte.SIZE));
            inflater.setInput(frame.duplicate());
            if (inflater.inflate(bytes) < bytes.capacity()) {
                throw new BufferUnderflowException();
            }
            return bytes.flip().order(ByteOrder.LITTLE_ENDIAN);
        }
    }

    /** Unpacks uncompressed pixels, whose colours may be subsampled or in planes. */
    private void unpackNative(ByteBuffer bytes, int skippedBits, int[] values) {
        int pixels = height * width;
        if (isSubsampled()) {
            int[] pairs = new int[2 * pixels];
            unpack(bytes, allocated, 0, pairs);
            for (int p = 0; p < pixels; p++) {
                values[3 * p] = pairs[p / 2 * 4 + p % 2];
                values[3 * p + 1] = pairs[p / 2 * 4 + 2];
                values[3 * p + 2] = pairs[p / 2 * 4 + 3];
            }
        } else if (samples == 3 && file.number(Tag.PLANAR_CONFIGURATION, 0) == 1) {
            int[] planes = new int[values.length];
            unpack(bytes, allocated, 0, planes);
            Arrays.setAll(values, i -> planes[i % 3 * pixels + i / 3]);
        } else {
            unpack(bytes, allocated, skippedBits, values);
        }
    }

    private void unpack(ByteBuffer bytes, int depth, int skippedBits, int[] values) {
        Word word = word();
        for (int i = 0; i < values.length; i++) {
            values[i] = switch (depth) {
                case 1 -> (bytes.get((skippedBits + i) >> 3) >> ((skippedBits + i) & 7)) & 1;
                case 8 -> word.value(bytes.get(i));
                case 16 -> word.value(bytes.getShort(2 * i));
                default -> word.value(bytes.getInt(4 * i));
            };
        }
    }

    public Word word() {
        return new Word(stored, unused, isSigned());
    }

    /** Whether each pixel is one uncompressed word of 16 bits. */
    public boolean hasRawShorts() {
        return reading() == Reading.RAW && samples == 1 && allocated == Short.SIZE;
    }

    /** The bytes of an uncompressed frame, in little endian. A frame of single bits may begin inside the first. */
    public ByteBuffer raw(int frame) {
        return file.pixels((int) (frame * frameBits() / Byte.SIZE), (int)
                Math.ceilDiv(skippedBits(frame) + frameBits(), Byte.SIZE));
    }

    private int skippedBits(int frame) {
        return (int) (frame * frameBits() % Byte.SIZE);
    }

    /** Only a JPEG frame may have several fragments, and its first one begins with the marker SOI. */
    private ByteBuffer compressed(int frame) {
        if (compressed.isEmpty()) {
            List<ByteBuffer> fragments = file.fragments().stream().skip(1).toList();
            List<ByteBuffer> frames = fragments.size() == count ? fragments : joined(fragments);
            if (frames.size() != count) {
                throw damaged(file, null);
            }
            compressed = frames;
        }
        return compressed.get(frame);
    }

    private List<ByteBuffer> joined(List<ByteBuffer> fragments) {
        List<ByteArrayOutputStream> frames = new ArrayList<>();
        for (ByteBuffer fragment : fragments) {
            if (frames.isEmpty() || (count > 1 && JpegFrame.beginsOne(fragment))) {
                frames.add(new ByteArrayOutputStream());
            }
            frames.getLast().write(fragment.array(), fragment.arrayOffset(), fragment.remaining());
        }
        return frames.stream()
                .map(frame -> ByteBuffer.wrap(frame.toByteArray()))
                .toList();
    }

    /** Where the stored bits lie in a sample, above {@code unused} ones. The others may hold other data, such as an overlay. */
    public record Word(int stored, int unused, boolean isSigned) {

        public int value(int bits) {
            int top = bits << (Integer.SIZE - stored - unused);
            return isSigned ? top >> (Integer.SIZE - stored) : top >>> (Integer.SIZE - stored);
        }
    }
}
