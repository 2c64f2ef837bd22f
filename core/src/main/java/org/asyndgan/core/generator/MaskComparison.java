package org.asyndgan.core.generator;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.IntFunction;
import org.asyndgan.imaging.image.LabelMap;

/** Compares new masks with their templates: how many contain each class, and how many pixels it covers in total. */
final class MaskComparison {

    private static final double MAX_RATIO = 1.5;

    /** A class in fewer masks often differs by chance, and is only reported if it is lost. */
    private static final int MIN_MASKS = 20;

    private final Totals real = new Totals();
    private final Totals mixed = new Totals();

    void add(LabelMap template, LabelMap newMask) {
        real.add(template);
        mixed.add(newMask);
    }

    /** Returns one message for each foreground class that differs much. */
    List<String> warnings(IntFunction<String> className) {
        List<String> warnings = new ArrayList<>();
        for (int k = 1; k < real.masks.length; k++) {
            boolean isLost = real.masks[k] > 0 && mixed.masks[k] == 0;
            boolean differs = differ(real.masks[k], mixed.masks[k]) || differ(real.pixels[k], mixed.pixels[k]);
            if (isLost || (differs && Math.max(real.masks[k], mixed.masks[k]) >= MIN_MASKS)) {
                warnings.add(String.format(
                        Locale.ROOT,
                        "Warning: class %s covers %,d pixels in %,d new masks, but %,d pixels in %,d of their real templates."
                                + " Look at the masks before you use the data set; see “New masks” in docs/data.md.",
                        className.apply(k),
                        mixed.pixels[k],
                        mixed.masks[k],
                        real.pixels[k],
                        real.masks[k]));
            }
        }
        return warnings;
    }

    private static boolean differ(long one, long other) {
        return Math.max(one, other) > MAX_RATIO * Math.min(one, other);
    }

    private static final class Totals {
        private final long[] masks = new long[LabelMap.MAX_CLASSES];
        private final long[] pixels = new long[LabelMap.MAX_CLASSES];

        void add(LabelMap mask) {
            int[] areas = mask.histogram();
            for (int k = 0; k < areas.length; k++) {
                masks[k] += Math.min(1, areas[k]);
                pixels[k] += areas[k];
            }
        }
    }
}
