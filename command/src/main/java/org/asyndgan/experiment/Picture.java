package org.asyndgan.experiment;

import java.util.Base64;
import java.util.Set;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.worker.page.Drawing;

/** Embeds the PNG files that {@link Drawing} renders in HTML {@code img} elements. */
public final class Picture {

    private Picture() {}

    public static String of(FloatTensor image, boolean isRgb, String altText) {
        return element(Drawing.image(image, isRgb), Drawing.tiles(image.dim(0), isRgb), altText);
    }

    public static String of(LabelMap labels) {
        return element(Drawing.mask(labels), 1, "mask");
    }

    static String of(FloatTensor image, boolean isRgb, LabelMap truth, LabelMap prediction, Set<Integer> target) {
        return element(
                Drawing.segmentation(image, isRgb, truth, prediction, target),
                Drawing.tiles(image.dim(0), isRgb),
                "segmentation");
    }

    private static String element(byte[] png, int tiles, String altText) {
        return "<img alt=\"" + altText + (tiles == 1 ? "" : "\" style=\"--tiles: " + tiles)
                + "\" src=\"data:image/png;base64," + Base64.getEncoder().encodeToString(png) + "\">";
    }
}
