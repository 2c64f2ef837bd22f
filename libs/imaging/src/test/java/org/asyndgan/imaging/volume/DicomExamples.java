package org.asyndgan.imaging.volume;

import static org.asyndgan.imaging.volume.DicomWriter.item;

import java.awt.image.BufferedImage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.HexFormat;
import java.util.stream.IntStream;
import javax.imageio.ImageIO;

/** Small valid files of each kind of DICOM image. */
final class DicomExamples {

    static final int SOP_CLASS = 0x00080016;
    static final int MODALITY = 0x00080060;
    static final int POSITION = 0x00200032;
    static final int ORIENTATION = 0x00200037;
    static final int FRAME_CONTENT = 0x00209111;
    static final int PHOTOMETRIC = 0x00280004;
    static final int FRAMES = 0x00280008;
    static final int ROWS = 0x00280010;
    static final int COLUMNS = 0x00280011;
    static final int TRACERS = 0x00540016;

    static final String RLE = "1.2.840.10008.1.2.5";
    static final String LOSSY_JPEG = "1.2.840.10008.1.2.4.50";
    static final String LOSSLESS_JPEG = "1.2.840.10008.1.2.4.57";
    static final String DEFLATED_FRAMES = "1.2.840.10008.1.2.8.1";

    private DicomExamples() {}

    /** Axial frames of 2 x 1 pixels, 0.25 mm wide and 0.5 mm high. Frame n stores 10 n and 10 n + 1, and the intercept is -1000. */
    static DicomWriter enhanced(String modality, DicomWriter... frames) {
        return new DicomWriter(
                        1,
                        2,
                        IntStream.range(0, 2 * frames.length)
                                .map(i -> 10 * (i / 2 + 1) + i % 2)
                                .toArray())
                .without(POSITION, ORIENTATION, 0x00280030)
                .text(MODALITY, "CS", modality)
                .text(FRAMES, "IS", Integer.toString(frames.length))
                .whole(ROWS, 1)
                .sequence(
                        0x52009229,
                        item().sequence(0x00209116, item().text(ORIENTATION, "DS", "1\\0\\0\\0\\1\\0"))
                                .sequence(0x00289110, item().spacing(0.5, 0.25))
                                .sequence(0x00289145, item().rescale(1, -1000)))
                .sequence(0x52009230, frames);
    }

    static DicomWriter frame(double z) {
        return item().sequence(0x00209113, item().position(-100, -90, z));
    }

    /** An ultrasound frame of one row, with 8 bits. It needs pixels. */
    static DicomWriter ultrasound(String photometric, int samples, int width) {
        return new DicomWriter(1, width, new int[width])
                .without(POSITION, ORIENTATION)
                .text(MODALITY, "CS", "US")
                .text(PHOTOMETRIC, "CS", photometric)
                .whole(0x00280002, samples)
                .bits(8, 8);
    }

    /** Maps the stored values 5, 6 and 7 to red, green and a dark blue. */
    static DicomWriter palette(int... pixels) {
        return ultrasound("PALETTE COLOR", 1, pixels.length)
                .pixelBytes("OW", pixels)
                .words(0x00281101, "US", 3, 5, 16)
                .words(0x00281102, "US", 3, 5, 16)
                .words(0x00281103, "US", 3, 5, 16)
                .words(0x00281201, "OW", 0xffff, 0, 0)
                .words(0x00281202, "OW", 0, 0xff00, 0)
                .words(0x00281203, "OW", 0, 0, 0x4040);
    }

    /** Red falls from 200 to 0, and green and blue are listed. */
    static DicomWriter segmentedPalette(int... pixels) {
        return palette(pixels).without(0x00281201).words(0x00281221, "OW", 0, 1, 200 << 8, 1, 2, 0);
    }

    /** The stored values 1, 2 and 3 stand for 100, 400 and 900. */
    static DicomWriter withTable(int... pixels) {
        return new DicomWriter(1, pixels.length, pixels)
                .sequence(0x00283000, item().words(0x00283002, "US", 3, 1, 16).words(0x00283006, "OW", 100, 400, 900));
    }

    /** 200 MBq with a half-life of one hour, injected at 9:00. */
    static DicomWriter tracer() {
        return item().text(0x00181072, "TM", "090000")
                .text(0x00181074, "DS", "200000000")
                .text(0x00181075, "DS", "3600");
    }

    /** A slice in Bq/ml of a patient of 80 kg at 10:00. 100 MBq of the {@link #tracer} remain, so 1,250 Bq/ml are an SUV of 1. */
    static DicomWriter pet(int number, int... pixels) {
        return new DicomWriter(number, pixels.length, pixels)
                .text(0x00080031, "TM", "100000")
                .text(MODALITY, "CS", "PT")
                .text(0x00101030, "DS", "80")
                .text(0x00541001, "CS", "BQML")
                .text(0x00541102, "CS", "START")
                .sequence(TRACERS, tracer());
    }

    /** One RLE frame, with a literal run for each segment. */
    static byte[] runLengths(byte[]... segments) {
        ByteBuffer frame = ByteBuffer.allocate(64 + segments.length * (1 + segments[0].length))
                .order(ByteOrder.LITTLE_ENDIAN);
        frame.putInt(segments.length).position(64);
        for (int i = 0; i < segments.length; i++) {
            frame.putInt(4 + 4 * i, frame.position())
                    .put((byte) (segments[i].length - 1))
                    .put(segments[i]);
        }
        return frame.array();
    }

    /**
     * 3 x 2 pixels as lossless JPEG (ITU-T T.81, annex H). Their differences from the predictions are 0, 1, -1, 0, 0 and 0. Category 0
     * has the code 0, and category 1 the code 10.
     */
    static byte[] losslessJpeg(int precision, int predictor, String furtherSegments) {
        return HexFormat.of()
                .parseHex("ffd8"
                        + "ffc3000b%02x0002000301011100".formatted(precision)
                        + "ffc40015" + "00" + "01010000000000000000000000000000" + "0001"
                        + furtherSegments
                        + "ffda0008010100%02x0000".formatted(predictor)
                        // 0, 10 1, 10 0, 0, 0, 0, then ones to fill the byte: 01011000 00111111
                        + "583f" + "ffd9");
    }

    /** 8 x 1 pixels of one colour as JFIF, which stores colours as Y, Cb and Cr. */
    static byte[] lossyJpeg(int... samples) {
        var image = new BufferedImage(
                8, 1, samples.length == 1 ? BufferedImage.TYPE_BYTE_GRAY : BufferedImage.TYPE_3BYTE_BGR);
        IntStream.range(0, 8).forEach(x -> image.getRaster().setPixel(x, 0, samples));
        var bytes = new ByteArrayOutputStream();
        try {
            ImageIO.write(image, "jpeg", bytes);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toByteArray();
    }
}
