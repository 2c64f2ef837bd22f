package org.asyndgan.imaging.file;

import java.awt.color.ColorSpace;
import java.awt.image.BufferedImage;
import java.awt.image.ColorModel;
import java.awt.image.DataBuffer;
import java.awt.image.DirectColorModel;
import java.awt.image.IndexColorModel;
import java.awt.image.Raster;
import java.awt.image.WritableRaster;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import javax.imageio.ImageIO;
import javax.imageio.ImageReader;
import javax.imageio.ImageTypeSpecifier;
import javax.imageio.spi.ImageReaderSpi;
import javax.imageio.stream.ImageInputStream;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.FileErrors;
import org.asyndgan.imaging.access.SizeLimits;
import org.asyndgan.imaging.image.Dihedral;
import org.asyndgan.imaging.image.RawImage;
import org.asyndgan.imaging.volume.DicomPicture;
import org.asyndgan.imaging.volume.FileFormats;

/**
 * Decodes the pictures of the {@link FileFormats}, and {@linkplain DicomPicture those in DICOM}.
 *
 * <p>Decoder warnings, such as those for a truncated file, are treated as errors.
 */
public final class ImageDecoder {

    private static final String SAVE_AGAIN = "Save it again as PNG, TIFF or JPEG with 8 or 16 bits per sample.";
    private static final String OTHER_FORMAT = "it is not a " + FileFormats.pictureNames();
    private static final String COPY_AGAIN = "Copy it again from its source.";
    private static final String LFS = "version https://git-lfs";
    private static final String BROKEN = "its content is damaged or unsupported";
    private static final FileTags NO_TAGS = new FileTags(FileTags.Format.OTHER, Optional.empty(), false);

    static {
        // A disk cache would copy patient images into the temporary folder.
        ImageIO.setUseCache(false);
    }

    private ImageDecoder() {}

    /** Decodes a file; fails with ADG-206 if it is damaged, unsupported or too large, and ADG-636 without enough heap. */
    public static StoredImage read(Path file) {
        return SizeLimits.withinHeap(
                file, () -> DicomPicture.isOne(file) ? dicom(file) : open(file, ImageDecoder::decode));
    }

    /** Reads only the header; fails with ADG-206 if the file is not a valid image. */
    public static ImageHeader header(Path file) {
        if (DicomPicture.isOne(file)) {
            DicomPicture picture = DicomPicture.of(file);
            int colours = picture.isGrey() ? 1 : 3;
            long bytes = (long) Float.BYTES * colours * picture.height() * picture.width();
            return new ImageHeader(
                    picture.height(), picture.width(), colours, bytes, Optional.empty(), NO_TAGS.orientation());
        }
        return open(file, ImageDecoder::describe);
    }

    private static StoredImage dicom(Path entry) {
        RawImage image = DicomPicture.of(entry).decode();
        int pixels = image.height() * image.width();
        WritableRaster raster = Raster.createBandedRaster(
                DataBuffer.TYPE_USHORT, image.width(), image.height(), image.channels(), null);
        for (int i = 0; i < image.size(); i++) {
            raster.getDataBuffer().setElem(i / pixels, i % pixels, image.at(i));
        }
        return new StoredImage(raster, image.bits(), NO_TAGS, Optional.empty());
    }

    private static <T> T open(Path file, Reading<T> reading) {
        try (ImageInputStream stream = ImageIO.createImageInputStream(file.toFile())) {
            if (stream == null) {
                throw unopened(file);
            }
            FileTags tags = FileTags.of(stream);
            requireBmpWithinLimit(file, stream);
            ImageReader reader = reader(stream);
            List<String> warnings = new ArrayList<>();
            reader.addIIOReadWarningListener((source, warning) -> warnings.add(warning));
            try {
                // The texts and the colour profile of a PNG file are packed, and could unpack to any size.
                reader.setInput(stream, /* seekForwardOnly= */ false, /* ignoreMetadata= */ true);
                requireSupported(reader, tags);
                SizeLimits.requirePixels(
                        file, Integer.toUnsignedLong(reader.getWidth(0)), Integer.toUnsignedLong(reader.getHeight(0)));
                T result = reading.of(reader, tags);
                requireNoWarning(warnings);
                return result;
            } finally {
                reader.dispose();
            }
        } catch (UnreadableException e) {
            throw e.in(file);
        } catch (CodedException e) {
            throw e;
        } catch (IOException | RuntimeException e) {
            // The PNG decoder wraps every error.
            if (e.getCause() instanceof OutOfMemoryError) {
                throw SizeLimits.exceedsHeap(file);
            }
            // Decoders throw arbitrary runtime exceptions on damaged files.
            String message = String.valueOf(e.getMessage());
            if (isTruncation(e)) {
                throw truncated(e).in(file);
            }
            boolean isUnsupported = message.toLowerCase(Locale.ROOT).startsWith("unsupported");
            throw new UnreadableException(isUnsupported ? BROKEN + " (" + message + ")" : BROKEN, SAVE_AGAIN, e)
                    .in(file);
        }
    }

    /** The decoder fails on the header of a BMP with more than 2^31 pixels, before it tells their number. */
    private static void requireBmpWithinLimit(Path file, ImageInputStream stream) throws IOException {
        ByteBuffer start = ByteBuffer.allocate(26).order(ByteOrder.LITTLE_ENDIAN);
        stream.read(start.array());
        stream.seek(0);
        // The oldest header has 12 bytes, and sizes of 16 bits. A negative height means that rows run downwards.
        if (start.get(0) == 'B' && start.get(1) == 'M' && start.getInt(14) > 12) {
            SizeLimits.requirePixels(file, start.getInt(18), Math.abs((long) start.getInt(22)));
        }
    }

    /** Finds out why a file could not be opened, which ImageIO does not report. */
    private static UnreadableException unopened(Path file) {
        try {
            Files.newInputStream(file).close();
            return new UnreadableException(OTHER_FORMAT, SAVE_AGAIN);
        } catch (IOException e) {
            return new UnreadableException(
                    "it cannot be opened (" + FileErrors.reason(e) + ")", "Give this user read permission.", e);
        }
    }

    /** Whether a failure indicates a truncated file. Each decoder uses its own exception type and message. */
    private static boolean isTruncation(Throwable failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof EOFException || mentionsTruncation(String.valueOf(cause.getMessage()))) {
                return true;
            }
        }
        return false;
    }

    private static boolean mentionsTruncation(String words) {
        String lower = words.toLowerCase(Locale.ROOT);
        return lower.contains("premature end")
                || lower.contains("truncated")
                || lower.contains("unexpected end")
                || lower.contains("end of file")
                || lower.contains("eofexception");
    }

    static UnreadableException truncated(Exception cause) {
        return new UnreadableException("it is truncated", COPY_AGAIN, cause);
    }

    private static ImageReader reader(ImageInputStream stream) throws IOException {
        for (ImageReaderSpi plugin : FileFormats.picturePlugins()) {
            if (plugin.canDecodeInput(stream)) {
                return plugin.createReaderInstance();
            }
        }
        Iterator<ImageReader> readers = ImageIO.getImageReaders(stream);
        while (readers.hasNext()) {
            ImageReader reader = readers.next();
            String format = reader.getOriginatingProvider().getFormatNames()[0];
            // Other readers on the class path may decode a JPEG to different values.
            boolean isOfJdk = reader.getClass().getName().startsWith("com.sun.imageio.");
            if (isOfJdk && FileFormats.isDecodedByJdk(format)) {
                return reader;
            }
            reader.dispose();
        }
        throw other(stream);
    }

    /** Identifies an unsupported format for the error message. */
    private static UnreadableException other(ImageInputStream stream) throws IOException {
        byte[] start = new byte[LFS.length()];
        int read = Math.max(0, stream.read(start));
        String text = new String(start, 0, read, StandardCharsets.ISO_8859_1);
        if (text.equals(LFS)) {
            return new UnreadableException(
                    "it is a Git LFS pointer, not an image", "Fetch the images themselves with git lfs pull.");
        }
        if (text.startsWith("RIFF") && text.startsWith("WEBP", 8)) {
            return new UnreadableException(
                    "it is a WebP image, which is not supported",
                    "Convert it to PNG, for example with dwebp IN.webp -o OUT.png (package webp of Debian and Ubuntu).");
        }
        return new UnreadableException(OTHER_FORMAT, SAVE_AGAIN);
    }

    private static void requireNoWarning(List<String> warnings) {
        for (String warning : warnings) {
            if (mentionsTruncation(warning)) {
                throw truncated(null);
            }
            // Colour profiles are ignored; only the stored values are used.
            if (!warning.toLowerCase(Locale.ROOT).contains("profile")) {
                throw new UnreadableException("it is damaged (decoder warning: " + warning + ")", COPY_AGAIN);
            }
        }
    }

    private static void requireSupported(ImageReader reader, FileTags tags) throws IOException {
        // Allow extra images in a JPEG: phones append an HDR gain map as a second image.
        int pages = tags.isJpeg() ? 1 : reader.getNumImages(true);
        if (pages == 0) {
            throw truncated(null); // a truncated TIFF has lost its image directory
        }
        if (pages != 1) {
            throw new UnreadableException(
                    "it contains " + pages + " images, but only one per file is supported", SAVE_AGAIN);
        }
        tags.requireReadable();
    }

    private static StoredImage decode(ImageReader reader, FileTags tags) throws IOException {
        if (tags.isTiff() && !tags.needsConversion()) {
            ColorModel stored = reader.getRawImageType(0).getColorModel();
            return stored(reader.readRaster(0, null), stored, tags);
        }
        BufferedImage decoded = reader.read(0);
        return stored(decoded.getRaster(), decoded.getColorModel(), tags);
    }

    private static StoredImage stored(Raster raster, ColorModel colours, FileTags tags) {
        return new StoredImage(raster, bits(raster, colours, tags), tags, palette(colours, tags));
    }

    private static Optional<Palette> palette(ColorModel colours, FileTags tags) {
        return colours instanceof IndexColorModel indexed && !tags.isWhiteZero()
                ? Optional.of(Palette.of(indexed))
                : Optional.empty();
    }

    private static int bits(Raster raster, ColorModel colours, FileTags tags) {
        int type = raster.getDataBuffer().getDataType();
        if (type == DataBuffer.TYPE_FLOAT || type == DataBuffer.TYPE_DOUBLE) {
            return DataBuffer.getDataTypeSize(type);
        }
        int bits = colours instanceof IndexColorModel ? tags.bits().orElse(8) : colours.getComponentSize(0);
        if (colours instanceof DirectColorModel && bits != 8) {
            throw new UnreadableException(
                    "its colours are packed into " + colours.getPixelSize() + " bits per pixel", SAVE_AGAIN);
        }
        if (bits > 16 || bits < 1 || (bits > 8 && bits < 16)) {
            throw new UnreadableException(
                    "its samples are integers of " + bits + " bits, but only 8 or 16 are supported", SAVE_AGAIN);
        }
        return bits;
    }

    private static ImageHeader describe(ImageReader reader, FileTags tags) throws IOException {
        int height = reader.getHeight(0);
        int width = reader.getWidth(0);
        ImageTypeSpecifier type = reader.getRawImageType(0);
        ColorModel colours = type == null ? null : type.getColorModel();
        Optional<Palette> palette = palette(colours, tags);
        // The JPEG reader reports no raw type if it converts the colours itself.
        int samples = type == null ? 3 : type.getNumBands();
        boolean isGrey = palette.map(found -> !found.isColoured())
                .orElse(colours != null && colours.getColorSpace().getType() == ColorSpace.TYPE_GRAY);
        int bytes = type == null
                ? 1
                : Math.max(1, DataBuffer.getDataTypeSize(type.getSampleModel().getDataType()) / 8);
        Dihedral transform = tags.orientation().transform();
        return new ImageHeader(
                transform.turnedHeight(height, width),
                transform.turnedWidth(height, width),
                isGrey ? 1 : 3,
                (long) height * width * samples * bytes,
                palette,
                tags.orientation());
    }

    @FunctionalInterface
    private interface Reading<T> {
        T of(ImageReader reader, FileTags tags) throws IOException;
    }
}
