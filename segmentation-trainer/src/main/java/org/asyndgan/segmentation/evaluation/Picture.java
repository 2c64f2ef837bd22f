package org.asyndgan.segmentation.evaluation;

import java.util.Base64;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.imaging.dataset.TrainingSample;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.runtime.page.Drawing;

/** Embeds the PNG files that {@link Drawing} renders in HTML {@code img} elements, one per channel unless RGB. */
public final class Picture {

    private Picture() {}

    public static String of(FloatTensor image, boolean isRgb, String altText) {
        return elements(image, isRgb, tile -> Drawing.image(tile, isRgb), altText);
    }

    public static String of(LabelMap labels, RunSettings run) {
        return element(Drawing.mask(labels, run), "mask");
    }

    static String of(FloatTensor image, boolean isRgb, LabelMap truth, LabelMap prediction, Set<Integer> target) {
        return elements(
                image, isRgb, tile -> Drawing.segmentation(tile, isRgb, truth, prediction, target), "segmentation");
    }

    public static List<String> masksOf(List<TrainingSample> samples, RunSettings run) {
        return samples.stream().map(sample -> of(sample.labels(), run)).toList();
    }

    public static List<String> imagesOf(List<TrainingSample> samples, boolean isRgb, String altText) {
        return samples.stream()
                .map(sample -> of(sample.image(), isRgb, altText))
                .toList();
    }

    private static String elements(
            FloatTensor image, boolean isRgb, Function<FloatTensor, byte[]> png, String altText) {
        int tiles = Drawing.tiles(image.dim(0), isRgb);
        return IntStream.range(0, tiles)
                .mapToObj(tile -> element(png.apply(tiles == 1 ? image : image.rows(tile, tile + 1)), altText))
                .collect(Collectors.joining());
    }

    private static String element(byte[] png, String altText) {
        String data = Base64.getEncoder().encodeToString(png);
        return "<img alt=\"" + altText + "\" src=\"data:image/png;base64," + data + "\">";
    }
}
