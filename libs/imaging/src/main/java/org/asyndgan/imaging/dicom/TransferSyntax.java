package org.asyndgan.imaging.dicom;

import java.nio.ByteOrder;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;

/** The DICOM transfer syntaxes for images (PS3.6) and their decoders. */
public enum TransferSyntax {
    IMPLICIT("1.2.840.10008.1.2", "implicit VR little endian", Reading.RAW),
    EXPLICIT("1.2.840.10008.1.2.1", "explicit VR little endian", Reading.RAW),
    DEFLATED("1.2.840.10008.1.2.1.99", "deflated explicit VR little endian", Reading.RAW),
    BIG_ENDIAN("1.2.840.10008.1.2.2", "explicit VR big endian", Reading.RAW),
    DEFLATED_FRAMES("1.2.840.10008.1.2.8.1", "deflated frames", Reading.DEFLATE),
    RLE("1.2.840.10008.1.2.5", "RLE", Reading.RUN_LENGTHS),
    JPEG_BASELINE("1.2.840.10008.1.2.4.50", "JPEG baseline, lossy", Reading.JPEG),
    JPEG_EXTENDED("1.2.840.10008.1.2.4.51", "JPEG extended, lossy", Reading.JPEG),
    JPEG_LOSSLESS("1.2.840.10008.1.2.4.57", "JPEG lossless", Reading.JPEG),
    JPEG_LOSSLESS_FIRST_ORDER("1.2.840.10008.1.2.4.70", "JPEG lossless", Reading.JPEG),
    JPEG_LS("1.2.840.10008.1.2.4.80", "JPEG-LS lossless", Reading.GDCM),
    JPEG_LS_NEAR("1.2.840.10008.1.2.4.81", "JPEG-LS near-lossless", Reading.GDCM),
    JPEG_2000_LOSSLESS("1.2.840.10008.1.2.4.90", "JPEG 2000 lossless", Reading.GDCM),
    JPEG_2000("1.2.840.10008.1.2.4.91", "JPEG 2000", Reading.GDCM),
    HTJ2K_LOSSLESS("1.2.840.10008.1.2.4.201", "High-Throughput JPEG 2000 lossless", Reading.PYDICOM),
    HTJ2K_RPCL("1.2.840.10008.1.2.4.202", "High-Throughput JPEG 2000 lossless", Reading.PYDICOM),
    HTJ2K("1.2.840.10008.1.2.4.203", "High-Throughput JPEG 2000", Reading.PYDICOM);

    private static final String VIDEO = "1.2.840.10008.1.2.4.10";

    private final String uid;
    private final String title;
    private final Reading reading;

    TransferSyntax(String uid, String title, Reading reading) {
        this.uid = uid;
        this.title = title;
        this.reading = reading;
    }

    static Optional<TransferSyntax> of(String uid) {
        return Arrays.stream(values()).filter(syntax -> syntax.uid.equals(uid)).findFirst();
    }

    /** The byte order of the elements. */
    public ByteOrder order() {
        return this == BIG_ENDIAN ? ByteOrder.BIG_ENDIAN : ByteOrder.LITTLE_ENDIAN;
    }

    public String uid() {
        return uid;
    }

    public Reading reading() {
        return reading;
    }

    /** Says why a file with an unsupported syntax is refused, and what to do, without a full stop. */
    public static String refusal(String uid, Path file) {
        Optional<TransferSyntax> known = of(uid);
        if (known.isEmpty()) {
            return uid.startsWith(VIDEO)
                    ? "it is a video (transfer syntax " + uid + "). Export single images"
                    : "its transfer syntax is " + (uid.isEmpty() ? "not given" : uid + ", which is not supported")
                            + ". Export it again without compression";
        }
        return "it is compressed as " + known.get().title + " (transfer syntax " + uid + "). "
                + (known.get().reading == Reading.PYDICOM
                        ? Conversions.byPydicom(file, known.get())
                        : Conversions.byGdcm(file, known.get()));
    }

    /** How pixel data is decoded: by a built-in decoder, or by an external tool that is recommended to the user. */
    public enum Reading {
        RAW,
        RUN_LENGTHS,
        DEFLATE,
        JPEG,
        GDCM,
        PYDICOM
    }
}
