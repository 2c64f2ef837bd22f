package org.asyndgan.runs.report;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.DoubleUnaryOperator;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.imaging.image.IntensityWindow;
import org.asyndgan.imaging.scan.IntensityCurve;
import org.asyndgan.imaging.scan.Modality;
import org.asyndgan.protocol.RunSettings;

/**
 * One way to show a channel in grey. CT is shown as a viewer shows the exported files, because the networks' range would hide
 * errors in bone.
 *
 * @param brightness converts the networks' value to that of the picture, both in [-1, 1]
 */
record ChannelView(String name, int channel, DoubleUnaryOperator brightness) {

    private static final IntensityWindow SOFT_TISSUE = new IntensityWindow(-160, 240);
    private static final IntensityWindow BONE = new IntensityWindow(-500, 1300);

    /** One view of each channel. CT has a soft-tissue and a bone window, after the run's own if that is another. */
    static List<ChannelView> allOf(RunSettings run) {
        List<ChannelView> views = new ArrayList<>();
        for (int c = 0; c < run.channels(); c++) {
            Modality channel = run.image().modalities().get(c);
            if (channel.isCt()) {
                var own = new IntensityWindow(channel.low(), channel.high());
                if (!own.equals(SOFT_TISSUE) && !own.equals(BONE)) {
                    views.add(windowed(run, c, "the run's", own));
                }
                views.add(windowed(run, c, "a soft-tissue", SOFT_TISSUE));
                views.add(windowed(run, c, "a bone", BONE));
            } else {
                views.add(new ChannelView(channel.name(), c, value -> value));
            }
        }
        return views;
    }

    private static ChannelView windowed(RunSettings run, int c, String kind, IntensityWindow window) {
        Modality channel = run.image().modalities().get(c);
        IntensityCurve curve = run.dataset().mapping().of(channel);
        String name = String.format(
                Locale.ROOT, "%s in %s window (%.0f to %.0f HU)", channel.name(), kind, window.low(), window.high());
        return new ChannelView(name, c, value -> window.of(curve.exported((float) value)));
    }

    /** Returns [1, H, W] for an image [C, H, W]. */
    FloatTensor of(FloatTensor image) {
        FloatTensor values = image.rows(channel, channel + 1);
        return FloatTensor.generate(p -> brightness.applyAsDouble(values.at(p)), values.shape());
    }
}
