package org.asyndgan.imaging.scan;

import java.util.Arrays;
import java.util.function.DoubleUnaryOperator;
import java.util.stream.IntStream;

/**
 * How real intensities reach the networks' range of [-1, 1]. A run stores its name, so a mapping never changes once it is
 * released; another curve is another constant.
 */
public enum IntensityMapping {
    /** Linear within the channel's window or range, and with a far lower slope outside it. Every picture gets its own window. */
    PIECEWISE_LINEAR,

    /**
     * A value v with a unit becomes asinh((v − centre) / scale), stretched to [-1, 1]. The scale is a quarter of the width of
     * the channel's window or range, so the curve is about linear there, and logarithmic beyond. An error of the generator is
     * then a small fraction of the value, also in hot lesions.
     *
     * <p>CT adds asinh((v + 1000) / 200) / 3 for the lungs, and max(v, 0) / 700 for bone. Bone's values spread evenly around
     * their median, so on a logarithmic scale the generator's errors would make its brightest parts far too bright.
     *
     * <p>Colour pictures get no window of their own, which would strengthen their colours.
     */
    SMOOTH;

    private static final int AIR = -1000;
    private static final int DENSE_BONE = 3000;
    /** The value that 1 is exported as for a channel without a physical unit. */
    private static final double BRIGHTEST = 1000;

    /** {@link #PIECEWISE_LINEAR} maps the CT window to ±this. */
    private static final double WINDOW_END = 0.75;
    /** It tells values above a fixed range apart up to this multiple of the range's width. */
    private static final int LINEAR_HEADROOM = 5;

    private static final int SMOOTH_HEADROOM = 10;
    private static final int SEGMENTS = 512;
    private static final double LUNG_SCALE = 200;
    private static final double LUNG_WEIGHT = 1.0 / 3;
    private static final double BONE_SCALE = 700;

    /** Computes a channel's curve, so keep the result for all its pixels. */
    public IntensityCurve of(Modality channel) {
        if (!channel.hasUnit()) {
            return new IntensityCurve(new double[] {0, BRIGHTEST}, new double[] {-1, 1}, true);
        }
        return switch (this) {
            case PIECEWISE_LINEAR -> piecewiseLinear(channel, channel.low(), channel.high());
            case SMOOTH -> smooth(channel, channel.low(), channel.high());
        };
    }

    private static IntensityCurve piecewiseLinear(Modality channel, double low, double high) {
        return channel.isFixed()
                ? new IntensityCurve(
                        new double[] {low, high, low + LINEAR_HEADROOM * (high - low)},
                        new double[] {-1, WINDOW_END, 1},
                        false)
                : new IntensityCurve(
                        new double[] {Math.min(AIR, low), low, high, Math.max(DENSE_BONE, high)},
                        new double[] {-1, low > AIR ? -WINDOW_END : -1, high < DENSE_BONE ? WINDOW_END : 1, 1},
                        true);
    }

    private static IntensityCurve smooth(Modality channel, double low, double high) {
        boolean isCt = channel.isCt();
        double centre = isCt ? (low + high) / 2 : Math.clamp(0.0, low, high);
        double scale = (high - low) / 4;
        double lowest = isCt ? Math.min(AIR, low) : low;
        double highest = isCt ? Math.max(DENSE_BONE, high) : low + SMOOTH_HEADROOM * (high - low);

        double first = asinh((lowest - centre) / scale);
        double last = asinh((highest - centre) / scale);
        double[] units = IntStream.rangeClosed(0, SEGMENTS)
                .mapToDouble(i -> centre + scale * StrictMath.sinh(first + (last - first) * i / SEGMENTS))
                .toArray();
        units[0] = lowest;
        units[SEGMENTS] = highest;

        DoubleUnaryOperator curve = value -> asinh((value - centre) / scale) + (isCt ? lungAndBone(value) : 0);
        double bottom = curve.applyAsDouble(lowest);
        double top = curve.applyAsDouble(highest);
        return new IntensityCurve(
                units,
                Arrays.stream(units)
                        .map(curve)
                        .map(value -> 2 * (value - bottom) / (top - bottom) - 1)
                        .toArray(),
                isCt);
    }

    private static double lungAndBone(double hounsfield) {
        return LUNG_WEIGHT * asinh((hounsfield - AIR) / LUNG_SCALE) + Math.max(0, hounsfield) / BONE_SCALE;
    }

    private static double asinh(double value) {
        return Math.copySign(StrictMath.log(Math.abs(value) + StrictMath.hypot(value, 1)), value);
    }
}
