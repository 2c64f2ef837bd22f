package org.asyndgan.imaging.volume;

import java.nio.file.Path;
import java.util.Locale;

/** The units of length that the header of a volume may name. */
final class LengthUnit {

    private LengthUnit() {}

    /** Returns the unit in mm, which is also the default; fails with ADG-206 for an unknown one. */
    static double millimetres(String name, Path file) {
        String unit = name.strip().toLowerCase(Locale.ROOT).replaceFirst("met(er|re)s?$", "m");
        return switch (unit) {
            case "", "?", "???", "unknown", "mm", "millim" -> 1;
            case "m" -> 1e3;
            case "cm", "centim" -> 10;
            // The micro sign and the Greek letter look alike.
            case "um", "\u00b5m", "\u03bcm", "microm", "micron", "microns" -> 1e-3;
            case "nm", "nanom" -> 1e-6;
            default ->
                throw VolumeFormat.invalid(file, "its lengths are in the unit \"" + name + "\"; save them in mm");
        };
    }
}
