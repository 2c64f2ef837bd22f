package org.asyndgan.imaging.scan;

import java.util.List;
import org.asyndgan.imaging.image.OutlineDetail;
import org.asyndgan.imaging.image.Resampling;
import org.asyndgan.imaging.image.Resize;
import org.asyndgan.imaging.volume.Plane;

/**
 * What the networks see of a case. The run file states it, and every site and every prediction follows it.
 *
 * @param imageSize N: the network input is N x N pixels; at least 8
 * @param fit how an image is scaled if there is no spacing
 * @param loadSize with {@link Fit#CROP}, the shorter side is scaled to this length in pixels before cropping; 0 keeps
 *     the native resolution. Always 0 with {@link Fit#RESIZE}
 * @param channels 1 to 8 channels with their normalisations
 * @param spacing the side of one network pixel, in mm for volumes and in pixels for pictures; 0 if {@code fit} decides
 * @param plane the plane in which volumes are sliced; {@link Plane#NONE} for a run on pictures
 * @param body whether training masks have the {@link org.asyndgan.imaging.image.BodyMask} as an additional class
 * @param outline how closely that class follows the skin
 * @param bodyCrop whether the networks see only the box around the body, if there is one
 * @param mapping how the channels that have a unit, and colours, are normalised
 */
public record DatasetSettings(
        int imageSize,
        Fit fit,
        int loadSize,
        List<Modality> channels,
        double spacing,
        Plane plane,
        boolean body,
        OutlineDetail outline,
        boolean bodyCrop,
        IntensityMapping mapping,
        Resampling resampling,
        DicomUnits dicomUnits) {

    /** A picture that almost fills the input is padded instead, because resampling would only blur it. */
    private static final double MIN_ENLARGEMENT = 1.1;

    public DatasetSettings {
        channels = List.copyOf(channels);
        if (imageSize < 8) {
            throw new IllegalArgumentException("An image size of " + imageSize
                    + " pixels is too small for the networks; set --image-size to 8 or more");
        }
        if (loadSize != 0 && (fit == Fit.RESIZE || spacing > 0)) {
            throw new IllegalArgumentException(
                    "A load size of " + loadSize + " needs image.fit CROP, and has no effect with image.spacing");
        }
        if (loadSize != 0 && loadSize < imageSize) {
            throw new IllegalArgumentException("Images scaled to a load size of " + loadSize
                    + " pixels are smaller than the image size, " + imageSize + "; set image.loadSize to "
                    + imageSize + " or more, or to 0 for the native resolution");
        }
        if (plane != Plane.NONE && spacing == 0) {
            throw new IllegalArgumentException("A run on volumes needs --image-spacing, the pixel size in mm;"
                    + " `asyndgan inspect` suggests one");
        }
    }

    /** Returns settings that resize pictures with these channels to {@code imageSize}. */
    public static DatasetSettings resized(int imageSize, List<String> channels) {
        return of(
                imageSize, Fit.RESIZE, 0, channels.stream().map(Modality::parse).toList(), 0, Plane.NONE);
    }

    /** Returns settings without body masks. */
    public static DatasetSettings of(
            int imageSize, Fit fit, int loadSize, List<Modality> channels, double spacing, Plane plane) {
        return new DatasetSettings(
                imageSize,
                fit,
                loadSize,
                channels,
                spacing,
                plane,
                false,
                OutlineDetail.COARSE,
                false,
                IntensityMapping.PIECEWISE_LINEAR,
                Resampling.LINEAR,
                DicomUnits.DECLARED);
    }

    public ScanReading reading() {
        return new ScanReading(plane, dicomUnits);
    }

    public boolean isRgb() {
        return Modality.names(channels).equals(Modality.RGB);
    }

    /** Whether the run is on volumes, whose pixels have a size in mm. */
    public boolean hasVolumes() {
        return plane != Plane.NONE;
    }

    /** Whether the U-Nets take dark surroundings for air. In a fixed range, such as that of PET, tissue can be as dark. */
    public boolean skipsAir() {
        return body && bodyCrop && channels.stream().noneMatch(Modality::isFixed);
    }

    /** The size of an image after resampling and before padding, given its size and the distances of its pixels. */
    public Resize scaled(int height, int width, double rowSpacing, double columnSpacing) {
        double high = height * rowSpacing;
        double wide = width * columnSpacing;
        double own = Math.min(rowSpacing, columnSpacing);
        double pixel;
        if (spacing > 0) {
            pixel = hasVolumes() ? spacing : spacing * own;
        } else if (fit == Fit.RESIZE) {
            double fitting = Math.max(high, wide) / imageSize;
            pixel = fitting < own && fitting * MIN_ENLARGEMENT > own ? own : fitting;
        } else {
            pixel = loadSize > 0 ? Math.min(high, wide) / loadSize : own;
        }
        return new Resize((int) Math.max(1, Math.round(high / pixel)), (int) Math.max(1, Math.round(wide / pixel)));
    }
}
