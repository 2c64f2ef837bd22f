package org.asyndgan.cli.report;

import java.util.Base64;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.imaging.dataset.Modality;
import org.asyndgan.imaging.dataset.TrainingSample;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.runtime.page.ClassColours;
import org.asyndgan.runtime.page.Drawing;

/** Embeds the PNG files that {@link Drawing} renders in HTML {@code img} elements, one per channel unless RGB. */
public final class Picture {

    private Picture() {}

    public static String of(FloatTensor image, boolean isRgb, String altText) {
        int tiles = Drawing.tiles(image.dim(0), isRgb);
        return IntStream.range(0, tiles)
                .mapToObj(tile -> tiles == 1 ? image : image.rows(tile, tile + 1))
                .map(tile -> element(Drawing.image(tile, isRgb), altText))
                .collect(Collectors.joining());
    }

    public static String of(LabelMap labels, RunSettings run) {
        return element(Drawing.mask(labels, run), "mask");
    }

    /** Shows each real sample beside its synthetic one, each above its mask, below a legend. Requires at least one pair. */
    public static String sideBySide(List<Pair> pairs, RunSettings run) {
        return legend(ClassColours.of(run, pairs.get(0).synthetic.labels()), run)
                + pairs.stream()
                        .map(pair -> "<div class=\"pair\">" + figure(pair.real, "real", run)
                                + figure(pair.synthetic, "synthetic", run) + Html.note(pair.caption) + "</div>")
                        .collect(Collectors.joining("\n", "<div class=\"pairs\">", "</div>"));
    }

    private static String figure(TrainingSample sample, String kind, RunSettings run) {
        return Html.figure(kind, of(sample.image(), run.isRgb(), kind) + of(sample.labels(), run));
    }

    /** Names the colours of the masks, and the channels if an image has several pictures. */
    public static String legend(ClassColours classes, RunSettings run) {
        String colours = classes.legend().stream()
                .map(entry -> "<li><span style=\"background:" + entry.colour() + "\"></span>"
                        + Html.escaped(entry.name()) + "</li>")
                .collect(Collectors.joining("", "<ul class=\"legend\"><li>Masks:</li>", "</ul>"));
        String channels = String.join(", ", Modality.names(run.image().modalities()));
        return colours
                + (Drawing.tiles(run.channels(), run.isRgb()) == 1
                        ? ""
                        : Html.note("Channels, from top to bottom: " + channels + "."));
    }

    static String element(byte[] png, String altText) {
        String data = Base64.getEncoder().encodeToString(png);
        return "<img alt=\"" + altText + "\" src=\"data:image/png;base64," + data + "\">";
    }

    /** A real and a synthetic sample, with the caption below them. */
    public record Pair(TrainingSample real, TrainingSample synthetic, String caption) {}
}
