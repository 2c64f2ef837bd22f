package org.asyndgan.runtime.page;

import java.awt.image.BufferedImage;
import java.util.Optional;
import java.util.function.IntBinaryOperator;
import java.util.stream.Stream;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.imaging.image.EightBit;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.imaging.output.PngFile;
import org.asyndgan.protocol.RunSettings;

/** Renders images and masks as PNG files, with the {@link ClassColours} of a run. */
public enum Drawing {
    /** The image alone. Channels that are not RGB are grey tiles side by side. */
    IMAGE,
    /** The mask on a black background. */
    MASK,
    /** The mask on a transparent background, repeated per tile, for display on top of the image. */
    OVERLAY;

    private static final int OPAQUE = 0xFF000000;

    /** Looks up a constant by name, ignoring case. */
    public static Optional<Drawing> of(String kind) {
        return Stream.of(values())
                .filter(drawing -> drawing.name().equalsIgnoreCase(kind))
                .findFirst();
    }

    /** Returns the number of tiles in the picture of an image: one per channel, unless the channels are RGB. */
    public static int tiles(int channels, boolean isRgb) {
        return isRgb && channels == 3 ? 1 : channels;
    }

    /** Renders this view of a mask and its image, [C, H, W] in [-1, 1]. */
    public byte[] png(LabelMap labels, FloatTensor image, RunSettings run) {
        return switch (this) {
            case IMAGE -> image(image, run.isRgb());
            case MASK -> mask(labels, run);
            case OVERLAY -> mask(labels, run, tiles(image.dim(0), run.isRgb()), 0);
        };
    }

    /** Renders an image with values in [-1, 1] and shape [C, H, W]. */
    public static byte[] image(FloatTensor image, boolean isRgb) {
        return render(image.dim(2), image.dim(1), tiles(image.dim(0), isRgb), shown(image, isRgb));
    }

    /** Renders one of the run's masks, with or without the body, on a black background. */
    public static byte[] mask(LabelMap labels, RunSettings run) {
        return mask(labels, run, 1, OPAQUE);
    }

    private static byte[] mask(LabelMap labels, RunSettings run, int tiles, int background) {
        int[] colours = ClassColours.of(run, labels).rgb();
        return render(
                labels.width(),
                labels.height(),
                tiles,
                (tile, p) -> labels.at(p) == 0 ? background : OPAQUE | colours[labels.at(p)]);
    }

    /** Returns the ARGB colour by tile and position. */
    private static IntBinaryOperator shown(FloatTensor image, boolean isRgb) {
        byte[] pixels = EightBit.encode(image);
        int channels = image.dim(0);
        int plane = pixels.length / channels;
        int stride = tiles(channels, isRgb) == channels ? 0 : plane;
        return (tile, p) -> OPAQUE
                | ((pixels[tile * plane + p] & 0xFF) << 16)
                | ((pixels[tile * plane + stride + p] & 0xFF) << 8)
                | (pixels[tile * plane + 2 * stride + p] & 0xFF);
    }

    private static byte[] render(int width, int height, int tiles, IntBinaryOperator argbAt) {
        BufferedImage image = new BufferedImage(tiles * width, height, BufferedImage.TYPE_INT_ARGB);
        for (int p = 0; p < width * height; p++) {
            for (int tile = 0; tile < tiles; tile++) {
                image.setRGB(tile * width + p % width, p / width, argbAt.applyAsInt(tile, p));
            }
        }
        return PngFile.encoded(image);
    }
}
