package org.asyndgan.imaging.scan;

import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One named image channel and its normalisation to [-1, 1], written {@code NAME:RULE}.
 *
 * <p>The rules are {@code percentile}, {@code none}, a window in Hounsfield units such as {@code -160..240}, and a range
 * in any other unit such as {@code fixed:0..20}. Without a rule, a channel named CT gets that soft-tissue window and any
 * other gets {@code percentile}.
 *
 * @param low the lower end of the window or range; 0 for the other rules
 * @param high the upper end of the window or range; 0 for the other rules
 */
public record Modality(String name, Normalization normalization, double low, double high) {

    public static final List<String> GREY = List.of("grey");
    public static final List<String> RGB = List.of("R", "G", "B");

    private static final String NUMBER = "(-?\\d{1,20}(?:\\.\\d{1,20})?)";
    private static final Pattern TEXT = Pattern.compile(
            "([A-Za-z][\\w+.*-]{0,39})(?::(percentile|none|(fixed:)?" + NUMBER + "\\.\\." + NUMBER + "))?");

    /** Names with a word that implies a physical unit other than HU. */
    private static final Pattern QUANTITATIVE = Pattern.compile("(?i)FA|MD|(RT)?dose|(.*[^a-z])?"
            + "((FDG|PSMA)?PET|PT|SU[VL][a-z]*|(ADC|r?CB[FV]|Ktrans|ECV|PDFF|QSM)(map)?|[TR][12].{0,6}map(ping)?|noNorm)"
            + "([^a-z].*)?");

    private static final int SOFT_TISSUE_LOW = -160;
    private static final int SOFT_TISSUE_HIGH = 240;
    static final String SOFT_TISSUE = SOFT_TISSUE_LOW + ".." + SOFT_TISSUE_HIGH;
    private static final int MAX_HOUNSFIELD = 9999;

    /** Cases whose values differ by a larger factor have different units. Real SUVs differ by about 10. */
    private static final int MAX_SPREAD = 100;

    /** Negative values within this fraction of a range are taken for noise. */
    private static final double UNDERSHOOT = 0.05;

    /** How intensities are mapped to [-1, 1], from the least to the most strict. */
    public enum Normalization {
        /** A window from the percentiles of each volume or picture. See {@link IntensityMapping} for colour pictures. */
        PERCENTILE,
        /** The range of a picture's bit depth. */
        NONE,
        /** The run's {@link IntensityMapping} of a unit such as SUV. */
        FIXED,
        /** The run's {@link IntensityMapping} of Hounsfield units. */
        HOUNSFIELD
    }

    /** Parses {@code NAME} or {@code NAME:RULE}; throws {@link IllegalArgumentException} for any other text. */
    public static Modality parse(String text) {
        Matcher parts = TEXT.matcher(text);
        boolean isWindow = parts.matches() && parts.group(4) != null;
        double low = isWindow ? Double.parseDouble(parts.group(4)) : SOFT_TISSUE_LOW;
        double high = isWindow ? Double.parseDouble(parts.group(5)) : SOFT_TISSUE_HIGH;
        boolean isFixed =
                isWindow && (parts.group(3) != null || (isQuantitative(parts.group(1)) && !mentionsCt(parts.group(1))));
        if (!parts.matches() || low >= high || (!isFixed && Math.max(-low, high) > MAX_HOUNSFIELD)) {
            throw new IllegalArgumentException("image.channels must list channel names, each with an optional"
                    + " normalisation, such as grey, R,G,B, T1,T2, grey:none, CT:-160..240 or PET:fixed:0..20");
        }
        if (isFixed) {
            return new Modality(parts.group(1), Normalization.FIXED, low, high);
        }
        if (isWindow || (parts.group(2) == null && parts.group(1).equalsIgnoreCase("CT"))) {
            return new Modality(parts.group(1), Normalization.HOUNSFIELD, low, high);
        }
        return new Modality(
                parts.group(1), "none".equals(parts.group(2)) ? Normalization.NONE : Normalization.PERCENTILE, 0, 0);
    }

    /** Whether the name asks for one scale in all cases. In nnU-Net, CT does so for any unit. */
    static boolean isQuantitative(String name) {
        return name.matches("(?i)CT(_\\d)?") || QUANTITATIVE.matcher(name).matches();
    }

    private static boolean mentionsCt(String name) {
        return name.matches("(?i).*ct.*");
    }

    /** A range that holds 0 and these values. It has one significant digit, because it may leave the site. */
    public static Modality fixed(String name, double low, double high) {
        return new Modality(
                name, Normalization.FIXED, -low > UNDERSHOOT * high ? roundedUp(low) : 0, roundedUp(Math.max(0, high)));
    }

    private static double roundedUp(double value) {
        return new BigDecimal(Float.toString((float) value))
                .round(new MathContext(1, RoundingMode.UP))
                .doubleValue();
    }

    /** The one channel of a run on pictures that each have one, whatever its name. */
    public static Modality grey(Stream<Modality> suggested) {
        Modality all = suggested.reduce(Modality::merged).orElseThrow();
        return all.isCt() ? parse(GREY.get(0)) : new Modality(GREY.get(0), all.normalization, all.low, all.high);
    }

    /** Combines two suggestions for one channel, in any order: the stricter rule, with a range that holds both. */
    public Modality merged(Modality other) {
        if (normalization != other.normalization) {
            return normalization.compareTo(other.normalization) > 0 ? this : other;
        }
        return new Modality(name, normalization, Math.min(low, other.low), Math.max(high, other.high));
    }

    /** Whether both have fixed ranges, and these are too different for one unit, such as SUV and Bq/ml. */
    public boolean differsInUnit(Modality other) {
        double ratio = (high - low) / (other.high - other.low);
        return isFixed() && other.isFixed() && Math.max(ratio, 1 / ratio) > MAX_SPREAD;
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

    public boolean isFixed() {
        return normalization == Normalization.FIXED;
    }

    /** Whether a value means the same in all cases and is exported unchanged. */
    public boolean hasUnit() {
        return isCt() || isFixed();
    }

    /** The ends of the window or range as text. */
    public String range(String separator) {
        return Stream.of(low, high)
                .map(end -> BigDecimal.valueOf(end).stripTrailingZeros().toPlainString())
                .collect(Collectors.joining(separator));
    }

    /** Returns the text that {@link #parse} accepts, always with the rule. */
    @Override
    public String toString() {
        return name + ":" + (isFixed() ? "fixed:" : "")
                + (hasUnit() ? range("..") : normalization.name().toLowerCase(Locale.ROOT));
    }
}
