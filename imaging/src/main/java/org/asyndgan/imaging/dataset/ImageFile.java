package org.asyndgan.imaging.dataset;

import java.nio.file.Path;
import java.util.function.Function;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.imaging.file.ImageDecoder;
import org.asyndgan.imaging.file.ImageHeader;
import org.asyndgan.imaging.file.StoredImage;
import org.asyndgan.imaging.file.UnreadableException;

/** Reads image files and adds the file name and an error code to decoder failures. */
final class ImageFile {

    private ImageFile() {}

    /** Decodes a file; fails with ADG-206 if it is damaged or its format is unsupported. */
    static StoredImage read(Path file) {
        return decode(file, ImageDecoder::read);
    }

    /** Reads only the header; fails with ADG-206 if the file is not a valid image. */
    static ImageHeader header(Path file) {
        return decode(file, ImageDecoder::header);
    }

    private static <T> T decode(Path file, Function<Path, T> reading) {
        try {
            return reading.apply(file);
        } catch (UnreadableException e) {
            throw new DatasetException(
                    ErrorCode.IMAGE_UNREADABLE,
                    "File " + file + " cannot be read: " + e.getMessage() + ". " + e.remedy(),
                    e);
        }
    }
}
