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

    /** @throws DatasetException ADG-206 if the file is damaged or its format is unsupported */
    static StoredImage read(Path file) {
        return told(file, ImageDecoder::read);
    }

    /** @throws DatasetException ADG-206 if the file is no image */
    static ImageHeader header(Path file) {
        return told(file, ImageDecoder::header);
    }

    private static <T> T told(Path file, Function<Path, T> reading) {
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
