package org.asyndgan.runs.report;

import java.util.Base64;
import java.util.List;
import java.util.stream.Collectors;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.imaging.image.TrainingSample;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.runtime.page.ClassColours;
import org.asyndgan.runtime.page.Drawing;

/** Embeds the PNG files that {@link Drawing} renders in HTML {@code img} elements, one per {@link ChannelView} unless RGB. */
public final class Picture {

    private Picture() {}

    /** Renders an image of a run, [C, H, W] in [-1, 1]. */
    public static String of(FloatTensor image, RunSettings run, String altText) {
        if (run.isRgb()) {
            return element(Drawing.image(image, /* isRgb= */ true), altText);
        }
        return ChannelView.allOf(run).stream()
                .map(view -> element(Drawing.image(view.of(image), /* isRgb= */ false), altText))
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
        return Html.figure(kind, of(sample.image(), run, kind) + of(sample.labels(), run));
    }

    /** Names the colours of the masks, and the channels if an image has several pictures. */
    public static String legend(ClassColours classes, RunSettings run) {
        String colours = classes.legend().stream()
                .map(entry -> "<li><span style=\"background:" + entry.colour() + "\"></span>"
                        + Html.escaped(entry.name()) + "</li>")
                .collect(Collectors.joining("", "<ul class=\"legend\"><li>Masks:</li>", "</ul>"));
        List<String> views =
                ChannelView.allOf(run).stream().map(ChannelView::name).toList();
        return colours
                + (run.isRgb() || views.size() == 1
                        ? ""
                        : Html.note("From top to bottom: " + String.join(", ", views) + "."));
    }

    static String element(byte[] png, String altText) {
        String data = Base64.getEncoder().encodeToString(png);
        return "<img alt=\"" + altText + "\" src=\"data:image/png;base64," + data + "\">";
    }

    /** A real and a synthetic sample, with the caption below them. */
    public record Pair(TrainingSample real, TrainingSample synthetic, String caption) {}
}
