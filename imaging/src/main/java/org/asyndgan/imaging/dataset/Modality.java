package org.asyndgan.imaging.dataset;

import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * One named image channel and its normalisation to [-1, 1], written {@code NAME:RULE}.
 *
 * <p>The rules are {@code percentile}, {@code none} and a window in Hounsfield units such as {@code -160..240}. Without
 * a rule, a channel named CT gets that soft-tissue window and any other gets {@code percentile}.
 *
 * @param low the lower end of the CT window in HU; 0 for the other rules
 * @param high the upper end of the CT window in HU; 0 for the other rules
 */
public record Modality(String name, Normalization normalization, int low, int high) {

    public static final int MAX_CHANNELS = 8;
    public static final List<String> GREY = List.of("grey");
    public static final List<String> RGB = List.of("R", "G", "B");

    private static final Pattern TEXT =
            Pattern.compile("([A-Za-z][\\w+.*-]{0,39})(?::(percentile|none|(-?\\d{1,4})\\.\\.(-?\\d{1,4})))?");
    private static final int SOFT_TISSUE_LOW = -160;
    private static final int SOFT_TISSUE_HIGH = 240;
    static final String SOFT_TISSUE = SOFT_TISSUE_LOW + ".." + SOFT_TISSUE_HIGH;
    private static final int AIR = -1000;
    private static final int DENSE_BONE = 3000;

    /** The CT window is mapped to ±this. Values outside it are compressed into the rest instead of being clipped. */
    private static final double WINDOW_END = 0.75;

    /** The value that 1 is exported as for a channel without a physical unit. */
    private static final double BRIGHTEST = 1000;

    /** How intensities are mapped to [-1, 1]. */
    public enum Normalization {
        /** A window from the percentiles of each volume or picture. The channels of an RGB picture share it. */
        PERCENTILE,
        /** The range of a picture's bit depth. */
        NONE,
        /** A fixed, invertible mapping of Hounsfield units. */
        HOUNSFIELD
    }

    /** Parses {@code NAME} or {@code NAME:RULE}; throws {@link IllegalArgumentException} for any other text. */
    public static Modality parse(String text) {
        Matcher parts = TEXT.matcher(text);
        boolean isWindow = parts.matches() && parts.group(3) != null;
        int low = isWindow ? Integer.parseInt(parts.group(3)) : SOFT_TISSUE_LOW;
        int high = isWindow ? Integer.parseInt(parts.group(4)) : SOFT_TISSUE_HIGH;
        if (!parts.matches() || low >= high) {
            throw new IllegalArgumentException("image.channels must list channel names, each with an optional"
                    + " normalisation, such as grey, R,G,B, T1,T2, grey:none or CT:-160..240");
        }
        if (isWindow || (parts.group(2) == null && parts.group(1).equalsIgnoreCase("CT"))) {
            return new Modality(parts.group(1), Normalization.HOUNSFIELD, low, high);
        }
        return new Modality(
                parts.group(1), "none".equals(parts.group(2)) ? Normalization.NONE : Normalization.PERCENTILE, 0, 0);
    }

    /** Converts a channel name from a {@code dataset.json} to a valid one. */
    static String nameOf(String given) {
        String name = given.strip().replaceAll("[^\\w+.*-]", "_").replaceFirst("^(?![A-Za-z])", "channel");
        return name.substring(0, Math.min(name.length(), 40));
    }

    public static List<String> names(List<Modality> channels) {
        return channels.stream().map(Modality::name).toList();
    }

    public boolean isCt() {
        return normalization == Normalization.HOUNSFIELD;
    }

    /** Maps Hounsfield units to [-1, 1], piecewise linearly. Air and missing values (NaN) become -1. */
    float fromHounsfield(double units) {
        return Double.isNaN(units) ? -1 : (float) interpolate(units, hounsfieldKnots(), normalizedKnots());
    }

    /** Maps a value in [-1, 1] to the unit of exported volumes: HU for CT, otherwise 0 to 1000. */
    public int exported(float value) {
        return (int) Math.round(
                isCt() ? interpolate(value, normalizedKnots(), hounsfieldKnots()) : (value + 1) / 2 * BRIGHTEST);
    }

    private double[] hounsfieldKnots() {
        return new double[] {Math.min(AIR, low), low, high, Math.max(DENSE_BONE, high)};
    }

    private double[] normalizedKnots() {
        return new double[] {-1, low > AIR ? -WINDOW_END : -1, high < DENSE_BONE ? WINDOW_END : 1, 1};
    }

    private static double interpolate(double value, double[] from, double[] to) {
        if (value <= from[0]) {
            return to[0];
        }
        for (int i = 1; i < from.length; i++) {
            if (value <= from[i]) {
                return to[i - 1] + (value - from[i - 1]) / (from[i] - from[i - 1]) * (to[i] - to[i - 1]);
            }
        }
        return to[to.length - 1];
    }

    /** Returns the text that {@link #parse} accepts, always with the rule. */
    @Override
    public String toString() {
        return name + ":" + (isCt() ? low + ".." + high : normalization.name().toLowerCase(Locale.ROOT));
    }
}
