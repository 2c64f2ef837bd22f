package org.asyndgan.experiment;

import java.util.Base64;
import java.util.Set;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.worker.page.Drawing;

/** Embeds the PNG files that {@link Drawing} renders in HTML {@code img} elements. */
public final class Picture {

    private Picture() {}

    public static String of(FloatTensor image, String altText) {
        return element(Drawing.image(image), altText);
    }

    public static String of(LabelMap labels) {
        return element(Drawing.mask(labels), "mask");
    }

    static String of(FloatTensor image, LabelMap truth, LabelMap prediction, Set<Integer> target) {
        return element(Drawing.segmentation(image, truth, prediction, target), "segmentation");
    }

    private static String element(byte[] png, String altText) {
        return "<img alt=\"" + altText + "\" src=\"data:image/png;base64,"
                + Base64.getEncoder().encodeToString(png) + "\">";
    }
}
