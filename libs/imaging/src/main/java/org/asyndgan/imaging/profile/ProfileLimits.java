package org.asyndgan.imaging.profile;

/** Checks the numbers of a profile, which may come from another party. The methods throw {@link IllegalArgumentException}. */
public final class ProfileLimits {

    public static final int MAX_COUNT = 10_000_000;

    private ProfileLimits() {}

    public static void requireRange(String what, double value, long min, long max) {
        if (!(value >= (double) min && value <= (double) max)) {
            throw new IllegalArgumentException(what + " must be " + min + " to " + max);
        }
    }

    public static void requireLength(String what, double value) {
        if (!(value > 0 && Double.isFinite(value))) {
            throw new IllegalArgumentException(what + " must be a length above 0");
        }
    }
}
