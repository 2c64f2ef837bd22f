package org.asyndgan.imaging.scan;

import java.util.Arrays;

/** Converts one channel between its exported values and the networks' range of [-1, 1], linearly between knots. Immutable. */
public final class IntensityCurve {

    private final double[] units;
    private final double[] normalized;
    private final boolean exportsIntegers;

    /** Both arrays ascend, and have the same length. */
    IntensityCurve(double[] units, double[] normalized, boolean exportsIntegers) {
        this.units = units;
        this.normalized = normalized;
        this.exportsIntegers = exportsIntegers;
    }

    /** Limits a value to those that the curve tells apart. A missing value (NaN) becomes the lowest. */
    double clipped(double value) {
        return Double.isNaN(value) ? units[0] : Math.clamp(value, units[0], units[units.length - 1]);
    }

    /** Maps a value in the channel's unit to [-1, 1]. Air and missing values (NaN) become -1. */
    public float normalized(double value) {
        return (float) interpolate(clipped(value), units, normalized);
    }

    /** Maps a value in [-1, 1] to that of exported volumes: in the channel's unit, or else from 0 to 1000. */
    public float exported(float value) {
        double exact = interpolate(value, normalized, units);
        return exportsIntegers ? (float) Math.round(exact) : (float) exact;
    }

    private static double interpolate(double value, double[] from, double[] to) {
        int found = Arrays.binarySearch(from, value);
        if (found >= 0) {
            return to[found];
        }
        int i = -found - 1;
        if (i == 0 || i == from.length) {
            return to[Math.min(i, to.length - 1)];
        }
        return to[i - 1] + (value - from[i - 1]) / (from[i] - from[i - 1]) * (to[i] - to[i - 1]);
    }
}
