package org.asyndgan.imaging.output;

import java.awt.Point;
import java.awt.color.ColorSpace;
import java.awt.image.BufferedImage;
import java.awt.image.ComponentColorModel;
import java.awt.image.DataBuffer;
import java.awt.image.DataBufferByte;
import java.awt.image.IndexColorModel;
import java.awt.image.Raster;
import java.awt.image.WritableRaster;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import java.util.zip.CRC32;
import javax.imageio.ImageIO;
import org.asyndgan.base.AtomicFile;
import org.asyndgan.base.FileErrors;
import org.asyndgan.base.PrivateFiles;
import org.asyndgan.imaging.image.LabelMap;

/** Writes images and label maps as PNG files that {@code SiteDataset} reads. */
public final class PngFile {

    private static final int MAX_BYTE = 255;

    /** The signature and the chunk IHDR. */
    private static final int HEADER_BYTES = 33;

    private PngFile() {}

    /**
     * Writes 8 bits per sample if the image is grey and all values fit, otherwise 16. Creates parent folders.
     *
     * @param values [C, H, W], row-major, 0 … 65535
     * @param channels C: 1 for grey, 3 for colour
     * @throws UncheckedIOException if writing fails; an existing file is then unchanged
     */
    public static void write(Path file, int[] values, int channels, int height, int width) {
        write(file, image(values, channels, height, width));
    }

    static BufferedImage image(int[] values, int channels, int height, int width) {
        boolean isWide = channels == 3 || Arrays.stream(values).max().orElse(0) > MAX_BYTE;
        return image(values, channels, height, width, isWide);
    }

    private static BufferedImage image(int[] values, int channels, int height, int width, boolean isWide) {
        int type = isWide ? DataBuffer.TYPE_USHORT : DataBuffer.TYPE_BYTE;
        WritableRaster raster = Raster.createInterleavedRaster(type, width, height, channels, new Point(0, 0));
        int plane = height * width;
        for (int c = 0; c < channels; c++) {
            raster.setSamples(0, 0, width, height, c, Arrays.copyOfRange(values, c * plane, (c + 1) * plane));
        }
        return image(raster);
    }

    /** Converts unsigned bytes [C, H, W] with 8 bits per sample, where C is 1 for grey and 3 for colour. */
    static BufferedImage image(byte[] values, int channels, int height, int width) {
        int plane = height * width;
        WritableRaster raster = Raster.createInterleavedRaster(DataBuffer.TYPE_BYTE, width, height, channels, null);
        byte[] interleaved = ((DataBufferByte) raster.getDataBuffer()).getData();
        for (int c = 0; c < channels; c++) {
            for (int p = 0; p < plane; p++) {
                interleaved[p * channels + c] = values[c * plane + p];
            }
        }
        return image(raster);
    }

    private static BufferedImage image(WritableRaster raster) {
        ColorSpace space = ColorSpace.getInstance(raster.getNumBands() == 3 ? ColorSpace.CS_sRGB : ColorSpace.CS_GRAY);
        var model = new ComponentColorModel(space, false, false, ComponentColorModel.OPAQUE, raster.getTransferType());
        return new BufferedImage(model, raster, false, null);
    }

    /** Writes the value of each class index, with 16 bits if a class needs them, and with a comment such as a {@code Watermark}. */
    public static void write(Path file, LabelMap labels, List<Integer> values, String mark) {
        int[] pixels = IntStream.range(0, labels.size())
                .map(p -> values.get(labels.at(p)))
                .toArray();
        write(file, image(pixels, 1, labels.height(), labels.width(), Collections.max(values) > MAX_BYTE), mark);
    }

    /** Writes the class indices with a palette of one colour 0xRRGGBB per class, so that a viewer shows them. */
    public static void writeColoured(Path file, LabelMap labels, int[] colours) {
        var palette = new IndexColorModel(Byte.SIZE, colours.length, colours, 0, false, -1, DataBuffer.TYPE_BYTE);
        var image = new BufferedImage(labels.width(), labels.height(), BufferedImage.TYPE_BYTE_INDEXED, palette);
        image.getRaster().setDataElements(0, 0, labels.width(), labels.height(), labels.toArray());
        write(file, image);
    }

    public static void write(Path file, BufferedImage image) {
        write(file, encoded(image));
    }

    /** Writes a comment as a tEXt chunk, directly after the header. */
    static void write(Path file, BufferedImage image, String comment) {
        byte[] png = encoded(image);
        byte[] chunk = ("tEXtComment\0" + comment).getBytes(StandardCharsets.ISO_8859_1);
        var checksum = new CRC32();
        checksum.update(chunk);
        write(
                file,
                ByteBuffer.allocate(png.length + chunk.length + 2 * Integer.BYTES)
                        .put(png, 0, HEADER_BYTES)
                        .putInt(chunk.length - "tEXt".length())
                        .put(chunk)
                        .putInt((int) checksum.getValue())
                        .put(png, HEADER_BYTES, png.length - HEADER_BYTES)
                        .array());
    }

    private static void write(Path file, byte[] png) {
        try {
            AtomicFile.writeWithoutSync(file, temporary -> Files.write(temporary, png));
        } catch (IOException e) {
            throw notWritten(file, e);
        }
    }

    /** Writes a picture of patient data, which only its owner can read. Throws {@link UncheckedIOException}. */
    public static void writePrivate(Path file, BufferedImage image) {
        try {
            PrivateFiles.write(file, encoded(image));
        } catch (IOException e) {
            throw notWritten(file, e);
        }
    }

    /** Encodes in memory, because ImageIO does not report a full or read-only disk. */
    public static byte[] encoded(BufferedImage image) {
        try (ByteArrayOutputStream png = new ByteArrayOutputStream()) {
            ImageIO.setUseCache(false);
            ImageIO.write(image, "png", png);
            return png.toByteArray();
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot encode a PNG in memory", e);
        }
    }

    private static UncheckedIOException notWritten(Path file, IOException e) {
        return new UncheckedIOException("The image cannot be written to " + file + ": " + FileErrors.reason(e), e);
    }
}
