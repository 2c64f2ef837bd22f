package org.asyndgan.imaging.file;

import com.twelvemonkeys.imageio.metadata.CompoundDirectory;
import com.twelvemonkeys.imageio.metadata.Directory;
import com.twelvemonkeys.imageio.metadata.Entry;
import com.twelvemonkeys.imageio.metadata.tiff.TIFFReader;
import java.io.ByteArrayInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.lang.reflect.Array;
import java.util.Optional;
import java.util.Set;
import javax.imageio.stream.ImageInputStream;
import javax.imageio.stream.MemoryCacheImageInputStream;

/**
 * The tags of a TIFF file, or the EXIF tags of a PNG or JPEG file.
 *
 * <p>EXIF is an embedded TIFF structure: segment APP1 of a JPEG, chunk eXIf of a PNG.
 */
record FileTags(Format format, Optional<Directory> directory, boolean isFourColour) {

    static final String TO_RGB =
            "Convert it to RGB or grey, for example with ImageMagick: convert FILE -colorspace sRGB OUT.";

    private static final int BITS_PER_SAMPLE = 258;
    private static final int PHOTOMETRIC = 262;
    private static final int ORIENTATION = 274;
    private static final int COMPRESSION = 259;
    private static final int SAMPLES_PER_PIXEL = 277;
    private static final int EXTRA_SAMPLES = 338;
    private static final int SAMPLE_FORMAT = 339;

    private static final int WHITE_IS_ZERO = 0;
    private static final int PALETTE = 3;
    private static final int CMYK = 5;
    private static final int YCBCR = 6;
    private static final int SIGNED = 2;
    private static final Set<Integer> JPEG_WITHIN = Set.of(6, 7);

    enum Format {
        TIFF,
        JPEG,
        OTHER
    }

    /** Reads the tags and rewinds the stream. */
    static FileTags of(ImageInputStream stream) throws IOException {
        stream.mark();
        try {
            int first = stream.readUnsignedShort();
            stream.seek(0);
            if (first == 0x4949 || first == 0x4D4D) {
                return new FileTags(Format.TIFF, Optional.of(first(new TIFFReader().read(stream))), false);
            }
            if (first == 0xFFD8) {
                return ofJpeg(stream);
            }
            return new FileTags(Format.OTHER, exifOfPng(stream).map(FileTags::exif), false);
        } catch (EOFException e) {
            // The decoder reports files that are not images.
            return new FileTags(Format.OTHER, Optional.empty(), false);
        } finally {
            stream.reset();
        }
    }

    private static Directory first(Directory directory) {
        return directory instanceof CompoundDirectory pages && pages.directoryCount() > 0
                ? pages.getDirectory(0)
                : directory;
    }

    private static Directory exif(byte[] content) {
        try {
            return first(new TIFFReader().read(new MemoryCacheImageInputStream(new ByteArrayInputStream(content))));
        } catch (IOException e) {
            throw new UnreadableException(
                    "its EXIF data is damaged, so its orientation is unknown",
                    "Save it again upright and without EXIF data.",
                    e);
        }
    }

    private static FileTags ofJpeg(ImageInputStream stream) throws IOException {
        Optional<byte[]> exif = Optional.empty();
        boolean isFourColour = false;
        stream.seek(2);
        while (true) {
            int marker = stream.readUnsignedShort();
            // Headers end at SOS, EOI or an invalid marker.
            if (marker < 0xFFC0 || marker == 0xFFDA || marker == 0xFFD9) {
                return new FileTags(Format.JPEG, exif.map(FileTags::exif), isFourColour);
            }
            int length = stream.readUnsignedShort() - 2;
            long next = stream.getStreamPosition() + length;
            if (marker == 0xFFE1 && length > 6 && stream.readInt() == 0x45786966) {
                stream.readUnsignedShort();
                byte[] content = new byte[length - 6];
                stream.readFully(content);
                exif = Optional.of(content);
            } else if (isFrame(marker)) {
                // Skip precision, height and width to reach the component count.
                stream.skipBytes(5);
                isFourColour = stream.readUnsignedByte() == 4;
            }
            stream.seek(next);
        }
    }

    /** Whether a marker starts a frame: SOF0 to SOF15, excluding DHT, JPG and DAC. */
    private static boolean isFrame(int marker) {
        return marker >= 0xFFC0 && marker <= 0xFFCF && marker != 0xFFC4 && marker != 0xFFC8 && marker != 0xFFCC;
    }

    /** Walks all chunks, because the decoder reports a truncated PNG no differently from a damaged one. */
    private static Optional<byte[]> exifOfPng(ImageInputStream stream) throws IOException {
        Optional<byte[]> exif = Optional.empty();
        if (stream.readLong() != 0x89504E470D0A1A0AL) {
            return exif;
        }
        try {
            while (true) {
                int length = stream.readInt();
                int type = stream.readInt();
                long next = stream.getStreamPosition() + length + Integer.BYTES;
                if (type == 0x49454E44 || length < 0) {
                    return exif;
                }
                if (type == 0x65584966 && length < 1 << 20) {
                    exif = Optional.of(new byte[length]);
                    stream.readFully(exif.get());
                }
                stream.seek(next);
            }
        } catch (EOFException e) {
            throw ImageDecoder.truncated(e);
        }
    }

    boolean isTiff() {
        return format == Format.TIFF;
    }

    boolean isJpeg() {
        return format == Format.JPEG;
    }

    /** Whether the file is a JPEG or a JPEG-compressed TIFF. */
    boolean isLossy() {
        return isJpeg() || (isTiff() && JPEG_WITHIN.contains(number(COMPRESSION).orElse(1)));
    }

    Orientation orientation() {
        return new Orientation(number(ORIENTATION).orElse(1));
    }

    /** BitsPerSample of a TIFF; empty for other formats. */
    Optional<Integer> bits() {
        return isTiff() ? Optional.of(number(BITS_PER_SAMPLE).orElse(1)) : Optional.empty();
    }

    boolean isWhiteZero() {
        return isTiff() && photometric() == WHITE_IS_ZERO;
    }

    boolean needsConversion() {
        return photometric() == YCBCR;
    }

    private int photometric() {
        return number(PHOTOMETRIC).orElse(1);
    }

    /** Rejects unsupported colour spaces and sample formats. */
    void requireReadable() {
        if (isFourColour || (isTiff() && photometric() == CMYK)) {
            throw new UnreadableException("its colours are CMYK", TO_RGB);
        }
        if (!isTiff()) {
            return;
        }
        if (photometric() > PALETTE && !needsConversion()) {
            throw new UnreadableException(
                    "its colour space is unsupported (photometric interpretation " + photometric() + ")", TO_RGB);
        }
        if (number(SAMPLE_FORMAT).orElse(1) == SIGNED) {
            throw new UnreadableException(
                    "its samples are signed numbers",
                    "Add an offset so that none is negative, and save it with unsigned samples of 8 or 16 bits.");
        }
        // Only grey, RGB and alpha are supported, not other channels such as several stains.
        int channels = number(SAMPLES_PER_PIXEL).orElse(1);
        if (channels > 4 || (channels == 2 && number(EXTRA_SAMPLES).orElse(0) == 0)) {
            throw new UnreadableException(
                    "it has " + channels + " channels that are neither greyscale nor RGB",
                    "Save the relevant channel as grey, or three of them as RGB.");
        }
    }

    /** The first value of a numeric tag. */
    private Optional<Integer> number(int tag) {
        return directory
                .map(entries -> entries.getEntryById(tag))
                .map(Entry::getValue)
                .map(value -> value.getClass().isArray() && Array.getLength(value) > 0 ? Array.get(value, 0) : value)
                .map(first -> first instanceof Number number ? number.intValue() : null);
    }
}
