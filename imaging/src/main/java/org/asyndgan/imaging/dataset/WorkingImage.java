package org.asyndgan.imaging.dataset;

import java.nio.file.Path;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.imaging.image.IntensityWindow;
import org.asyndgan.imaging.image.RawImage;
import org.asyndgan.imaging.image.Resize;

/**
 * An unlabelled image, normalised and resized like training images, but not cropped.
 *
 * @param height the native height
 * @param width the native width
 * @param image in [-1, 1], shape [C, H, W], H and W at least the settings' image size
 */
public record WorkingImage(Path file, int height, int width, FloatTensor image) {

    /**
     * Reads a PNG, TIFF or JPEG file.
     *
     * @param settings the settings, with an explicit number of channels
     * @throws DatasetException ADG-206 if the file is not a valid image, ADG-209 if it is smaller than the image size,
     *     ADG-210 if it has too many channels
     */
    public static WorkingImage read(Path file, DatasetSettings settings) {
        return of(file, ImageFile.read(file).shown(), settings);
    }

    /**
     * Preprocesses a decoded image.
     *
     * @param file the source file, for error messages
     * @param settings the settings, with an explicit number of channels
     * @throws DatasetException ADG-209 if it is smaller than the image size, ADG-210 if it has too many channels
     */
    public static WorkingImage of(Path file, RawImage raw, DatasetSettings settings) {
        if (raw.channels() > settings.channels()) {
            throw new DatasetException(
                    ErrorCode.CHANNEL_MISMATCH,
                    "Image " + file + " is in colour, but the network takes images of 1 channel. Convert it to grey, or"
                            + " use a network trained in colour.");
        }
        IntensityWindow window = settings.intensityScaling().window(raw);
        Resize size = settings.shorterSide() > 0
                ? Resize.shorterSide(raw.height(), raw.width(), settings.shorterSide())
                : new Resize(raw.height(), raw.width());
        FloatTensor image = size.of(raw, window, settings.channels());
        if (Math.min(image.dim(1), image.dim(2)) < settings.imageSize()) {
            throw new DatasetException(
                    ErrorCode.IMAGE_TOO_SMALL,
                    "Image " + file + " is " + LoadedCase.size(raw) + " pixels, too small for a crop of "
                            + settings.imageSize() + " x " + settings.imageSize()
                            + ", which the network was trained on. Enlarge it, or use a network trained with"
                            + " --image-fit resize.");
        }
        return new WorkingImage(file, raw.height(), raw.width(), image);
    }
}
