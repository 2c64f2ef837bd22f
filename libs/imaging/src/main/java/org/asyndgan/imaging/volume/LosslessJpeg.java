package org.asyndgan.imaging.volume;

import java.awt.image.Raster;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Iterator;
import javax.imageio.ImageIO;
import javax.imageio.ImageReader;
import javax.imageio.stream.MemoryCacheImageInputStream;

/** Decodes JPEG Lossless (process 14) with TwelveMonkeys ImageIO; the JDK does not support it. */
final class LosslessJpeg {

    private static final String PLUGIN = "com.twelvemonkeys.";

    private LosslessJpeg() {}

    /**
     * Decodes one frame to little-endian pixels.
     *
     * @param bytes bytes per pixel: 1 or 2
     * @throws IllegalArgumentException if the frame is damaged or has a different pixel count
     */
    static ByteBuffer decode(ByteBuffer frame, int pixels, int bytes) {
        byte[] content = new byte[frame.remaining()];
        frame.duplicate().get(content);
        ImageReader reader = reader();
        try (var in = new MemoryCacheImageInputStream(new ByteArrayInputStream(content))) {
            reader.setInput(in);
            reader.addIIOReadWarningListener((source, warning) -> {
                throw new IllegalArgumentException(warning);
            });
            if ((long) reader.getWidth(0) * reader.getHeight(0) != pixels) {
                throw new IllegalArgumentException("its JPEG header declares another size");
            }
            return samples(reader.readRaster(0, null), pixels, bytes);
        } catch (IOException e) {
            throw new IllegalArgumentException(e);
        } finally {
            reader.dispose();
        }
    }

    private static ImageReader reader() {
        Iterator<ImageReader> readers = ImageIO.getImageReadersByFormatName("jpeg");
        while (readers.hasNext()) {
            ImageReader reader = readers.next();
            if (reader.getClass().getName().startsWith(PLUGIN)) {
                return reader;
            }
        }
        throw new IllegalStateException("The JPEG reader of TwelveMonkeys ImageIO is not on the class path");
    }

    private static ByteBuffer samples(Raster raster, int pixels, int bytes) {
        int width = raster.getWidth();
        if (raster.getNumBands() != 1 || bytes > 2) {
            throw new IllegalArgumentException("it holds " + raster);
        }
        ByteBuffer samples = ByteBuffer.allocate(pixels * bytes).order(ByteOrder.LITTLE_ENDIAN);
        VoxelType type = bytes == 1 ? VoxelType.UINT8 : VoxelType.UINT16;
        for (int p = 0; p < pixels; p++) {
            type.put(samples, p * bytes, raster.getSample(p % width, p / width, 0));
        }
        return samples;
    }
}
