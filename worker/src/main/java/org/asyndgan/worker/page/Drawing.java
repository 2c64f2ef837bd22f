package org.asyndgan.worker.page;

import java.awt.image.BufferedImage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntUnaryOperator;
import javax.imageio.ImageIO;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.imaging.image.EightBit;
import org.asyndgan.imaging.image.LabelMap;

/** Renders images and masks as PNG files, with one palette for all pages and reports. */
public enum Drawing {
    /** The image alone. */
    IMAGE,
    /** The mask on a black background. */
    MASK,
    /** The mask on a transparent background, for display on top of the image. */
    OVERLAY;

    private static final int OPAQUE = 0xFF000000;
    private static final int ORANGE = 0xE69F00;
    private static final int SKY_BLUE = 0x56B4E9;
    private static final int GREEN = 0x009E73;
    private static final int VERMILION = 0xD55E00;

    /** The colour-blind-safe palette of Okabe and Ito, brightest colours first. */
    private static final int[] COLOURS = {ORANGE, SKY_BLUE, GREEN, 0xF0E442, 0xCC79A7, VERMILION, 0x0072B2};

    /** Returns the 24-bit RGB colour of each class. Class 0, the background, is black. */
    public static int[] colours(int classes) {
        int[] colours = new int[classes];
        for (int label = 1; label < classes; label++) {
            colours[label] = colour(label);
        }
        return colours;
    }

    /** Looks up a constant by name, ignoring case. */
    public static Optional<Drawing> of(String kind) {
        for (Drawing drawing : values()) {
            if (drawing.name().equals(kind.toUpperCase(Locale.ROOT))) {
                return Optional.of(drawing);
            }
        }
        return Optional.empty();
    }

    /**
     * Renders this view of a mask and its image.
     *
     * @param channels 1 for greyscale, 3 for RGB
     * @param pixels [C, H, W] row-major, 8 bits
     */
    public byte[] png(LabelMap labels, int channels, byte[] pixels) {
        return switch (this) {
            case IMAGE -> render(labels.width(), labels.height(), p -> argb(pixels, channels, p));
            case MASK -> mask(labels, OPAQUE);
            case OVERLAY -> mask(labels, 0);
        };
    }

    /** Renders an image with values in [-1, 1] and shape [1, H, W] or [3, H, W]. */
    public static byte[] image(FloatTensor image) {
        byte[] pixels = EightBit.encode(image);
        return render(image.dim(2), image.dim(1), p -> argb(pixels, image.dim(0), p));
    }

    /** Renders a mask on a black background. */
    public static byte[] mask(LabelMap labels) {
        return mask(labels, OPAQUE);
    }

    private static byte[] mask(LabelMap labels, int background) {
        return render(
                labels.width(), labels.height(), p -> labels.at(p) == 0 ? background : OPAQUE | colour(labels.at(p)));
    }

    /** Tints the target classes on the image: true positives green, false negatives orange, false positives blue. */
    public static byte[] segmentation(FloatTensor image, LabelMap truth, LabelMap prediction, Set<Integer> target) {
        byte[] pixels = EightBit.encode(image);
        return render(truth.width(), truth.height(), p -> {
            int pixel = argb(pixels, image.dim(0), p);
            boolean isTarget = target.contains(truth.at(p));
            if (target.contains(prediction.at(p))) {
                return tint(pixel, isTarget ? GREEN : SKY_BLUE);
            }
            return isTarget ? tint(pixel, VERMILION) : pixel;
        });
    }

    private static int colour(int label) {
        return COLOURS[(label - 1) % COLOURS.length];
    }

    private static int argb(byte[] pixels, int channels, int p) {
        int stride = channels == 3 ? pixels.length / 3 : 0;
        return OPAQUE
                | ((pixels[p] & 0xFF) << 16)
                | ((pixels[stride + p] & 0xFF) << 8)
                | (pixels[2 * stride + p] & 0xFF);
    }

    /** Blends a colour over a pixel at 60 % opacity. */
    private static int tint(int pixel, int colour) {
        int blend = OPAQUE;
        for (int shift = 0; shift <= 16; shift += 8) {
            blend |= ((2 * ((pixel >> shift) & 0xFF) + 3 * ((colour >> shift) & 0xFF)) / 5) << shift;
        }
        return blend;
    }

    private static byte[] render(int width, int height, IntUnaryOperator argbAt) {
        BufferedImage image = new BufferedImage(width, height, BufferedImage.TYPE_INT_ARGB);
        for (int p = 0; p < width * height; p++) {
            image.setRGB(p % width, p / width, argbAt.applyAsInt(p));
        }
        try (ByteArrayOutputStream png = new ByteArrayOutputStream()) {
            ImageIO.setUseCache(false);
            ImageIO.write(image, "png", png);
            return png.toByteArray();
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot encode a PNG in memory", e);
        }
    }
}
