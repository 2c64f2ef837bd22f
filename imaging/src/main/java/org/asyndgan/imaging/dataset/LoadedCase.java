package org.asyndgan.imaging.dataset;

import org.asyndgan.base.ErrorCode;
import org.asyndgan.imaging.file.ImageHeader;
import org.asyndgan.imaging.file.Orientation;
import org.asyndgan.imaging.file.StoredImage;
import org.asyndgan.imaging.image.RawImage;

/**
 * A decoded image and label at native resolution.
 *
 * @param image 1 or 3 channels
 * @param label 1 channel, the same size as the image; raw label values, not class indices
 */
public record LoadedCase(CaseFiles file, RawImage image, RawImage label, Traits traits) {

    /**
     * File metadata for the inspection report.
     *
     * @param isTurned whether an EXIF orientation was applied to either file
     * @param isFloat whether the image has floating-point samples
     * @param isWhiteZero whether the label is a WhiteIsZero TIFF
     */
    public record Traits(boolean isTurned, boolean isFloat, boolean isWhiteZero) {}

    /** Decodes both files; fails with ADG-205 if their sizes differ, or ADG-206 or 215 to 217 if one is invalid. */
    public static LoadedCase read(CaseFiles file, LabelReader labels) {
        requireSameSize(file);
        StoredImage storedImage = ImageFile.read(file.image());
        Orientation imageTurn = storedImage.orientation();
        boolean isFloat = storedImage.isFloat();
        RawImage image = storedImage.shown();
        StoredImage storedLabel = ImageFile.read(file.label());
        RawImage label = labels.numbers(storedLabel, file.label());
        boolean isTurned = imageTurn != Orientation.UPRIGHT || storedLabel.orientation() != Orientation.UPRIGHT;
        return new LoadedCase(file, image, label, new Traits(isTurned, isFloat, storedLabel.isWhiteZero()));
    }

    /** Compares the sizes in the headers before decoding, because the memory estimate assumes that they match. */
    private static void requireSameSize(CaseFiles file) {
        ImageHeader image = ImageFile.header(file.image());
        ImageHeader label = ImageFile.header(file.label());
        if (image.height() != label.height() || image.width() != label.width()) {
            throw new DatasetException(
                    ErrorCode.SIZE_MISMATCH,
                    "Image " + file.image() + " is " + image.width() + " x " + image.height() + " pixels"
                            + turned(image.orientation()) + ", but its label " + file.label() + " is " + label.width()
                            + " x " + label.height() + turned(label.orientation()) + ". Export both at the same size.");
        }
    }

    private static String turned(Orientation orientation) {
        return orientation == Orientation.UPRIGHT ? "" : " after applying EXIF orientation " + orientation.tag();
    }

    public static String size(RawImage image) {
        return image.width() + " x " + image.height();
    }
}
