package org.asyndgan.imaging.dicom;

import java.awt.image.Raster;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.imageio.ImageIO;
import javax.imageio.ImageReader;
import javax.imageio.stream.MemoryCacheImageInputStream;

/**
 * One JPEG frame of a DICOM file (ITU-T T.81). The JDK decodes lossy frames, and TwelveMonkeys ImageIO lossless ones. This class reads
 * only their markers, to refuse what those would get wrong.
 */
final class JpegFrame {

    /** A block of 8 x 8 pixels takes at least one bit. */
    static final int MAX_PIXELS_PER_BYTE = 512;

    private static final int BASELINE = 0xc0;
    private static final int LOSSLESS = 0xc3;
    private static final int RESTART_INTERVAL = 0xdd;
    private static final int SCAN = 0xda;
    private static final int JFIF = 0xe0;
    private static final int ADOBE = 0xee;
    private static final int FULL_PRECISION = 16;

    private final DicomFile file;
    private final byte[] content;

    /** The first segment of each marker up to the first scan, without its length. They are views of the content. */
    private final Map<Integer, ByteBuffer> segments = new HashMap<>();

    JpegFrame(DicomFile file, ByteBuffer frame) {
        this.file = file;
        this.content = new byte[frame.remaining()];
        frame.duplicate().get(content);
        ByteBuffer bytes = ByteBuffer.wrap(content);
        try {
            for (int at = 2; !segments.containsKey(SCAN); ) {
                int marker = Byte.toUnsignedInt(content[at + 1]);
                if (marker == 0xff) {
                    at++;
                } else {
                    segments.putIfAbsent(marker, bytes.slice(at + 4, bytes.getChar(at + 2) - 2));
                    at += 2 + bytes.getChar(at + 2);
                }
            }
        } catch (IndexOutOfBoundsException e) {
            throw DicomFrames.damaged(file, e);
        }
    }

    static boolean beginsOne(ByteBuffer fragment) {
        return fragment.limit() >= 2 && fragment.get(0) == (byte) 0xff && fragment.get(1) == (byte) 0xd8;
    }

    /** Whether the markers of a lossy frame say that its components are Y, Cb and Cr; empty if they say nothing. */
    Optional<Boolean> isYbr() {
        ByteBuffer header = header();
        if (isLossless() || header.limit() < 15) {
            return Optional.empty();
        }
        if (header.get(6) == 'R' && header.get(9) == 'G' && header.get(12) == 'B') {
            return Optional.of(false);
        }
        if (text(ADOBE).startsWith("Adobe") && text(ADOBE).length() >= 12) {
            return Optional.of(segments.get(ADOBE).get(11) == 1);
        }
        return text(JFIF).startsWith("JFIF") ? Optional.of(true) : Optional.empty();
    }

    private String text(int marker) {
        return segments.containsKey(marker)
                ? StandardCharsets.ISO_8859_1
                        .decode(segments.get(marker).duplicate())
                        .toString()
                : "";
    }

    private boolean isLossless() {
        return segments.containsKey(LOSSLESS);
    }

    /** Precision, rows, columns, and the number and specifications of the components. */
    private ByteBuffer header() {
        for (int marker = LOSSLESS; marker >= BASELINE; marker--) {
            if (segments.containsKey(marker)) {
                return segments.get(marker);
            }
        }
        throw unsupported("arithmetic or hierarchical JPEG");
    }

    /**
     * Decodes the frame to interleaved samples, without converting its colours.
     *
     * @throws IllegalArgumentException if it is damaged or has another size
     * @throws IndexOutOfBoundsException if a marker is damaged
     */
    void decode(int height, int width, int samples, int[] values) {
        ByteBuffer header = header();
        int precision = header.get(0);
        if (header.getChar(1) != height
                || header.getChar(3) != width
                || header.get(5) != samples
                || precision < 2
                || precision > FULL_PRECISION) {
            throw new IllegalArgumentException("its JPEG header declares another size");
        }
        requireSupported(precision, samples);
        // TwelveMonkeys rejects most precisions. In a lossless frame, a higher one only raises the first prediction,
        // and with it all
        // samples (T.81, H.1.2.1).
        boolean isRaised = precision < Byte.SIZE || precision % 2 == 1;
        if (isRaised) {
            header.put(0, (byte) FULL_PRECISION);
        }
        raster(height, width, samples).getPixels(0, 0, width, height, values);
        if (isRaised) {
            int excess = (1 << (FULL_PRECISION - 1)) - (1 << (precision - 1));
            Arrays.setAll(values, i -> (values[i] - excess) & 0xffff);
        }
    }

    private void requireSupported(int precision, int samples) {
        if (precision != Byte.SIZE && (!isLossless() || samples > 1)) {
            throw unsupported((isLossless() ? "lossless colour" : "lossy") + " JPEG with " + precision + " bits");
        }
        if (!isLossless()) {
            return;
        }
        ByteBuffer scan = segments.get(SCAN);
        if (scan.get(0) != samples) {
            throw unsupported("lossless JPEG with one scan per colour");
        }
        // TwelveMonkeys resets only the first predictor of a single component.
        boolean restarts = segments.containsKey(RESTART_INTERVAL)
                && segments.get(RESTART_INTERVAL).getChar(0) > 0;
        if (restarts && (samples > 1 || scan.get(1 + 2 * samples) != 1)) {
            throw unsupported("lossless JPEG with restart markers");
        }
    }

    private RuntimeException unsupported(String what) {
        return file.refused("it is compressed as " + what + ". " + Conversions.byGdcm(file.path(), file.syntax()));
    }

    private Raster raster(int height, int width, int samples) {
        ImageReader reader = reader(isLossless() ? "com.twelvemonkeys." : "com.sun.imageio.");
        List<String> warnings = new ArrayList<>();
        try (var in = new MemoryCacheImageInputStream(new ByteArrayInputStream(content))) {
            reader.setInput(in, /* seekForwardOnly= */ true, /* ignoreMetadata= */ true);
            reader.addIIOReadWarningListener((_, warning) -> warnings.add(warning));
            if (reader.getHeight(0) != height || reader.getWidth(0) != width) {
                throw new IllegalArgumentException("it has a second header");
            }
            Raster raster = reader.readRaster(0, null);
            // Colour profiles are ignored.
            warnings.removeIf(warning -> warning.contains("profile"));
            if (!warnings.isEmpty() || raster.getNumBands() != samples) {
                throw new IllegalArgumentException(warnings.toString());
            }
            return raster;
        } catch (IOException | RuntimeException e) {
            // Decoders throw arbitrary runtime exceptions on damaged data.
            throw new IllegalArgumentException(e);
        } finally {
            reader.dispose();
        }
    }

    private static ImageReader reader(String library) {
        for (Iterator<ImageReader> readers = ImageIO.getImageReadersByFormatName("jpeg"); readers.hasNext(); ) {
            ImageReader reader = readers.next();
            if (reader.getClass().getName().startsWith(library)) {
                return reader;
            }
            reader.dispose();
        }
        throw new IllegalStateException("No JPEG reader of " + library + "* is on the class path");
    }
}
