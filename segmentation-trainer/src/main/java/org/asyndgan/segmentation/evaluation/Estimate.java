package org.asyndgan.segmentation.evaluation;

/** A value with its 95 % interval. The value is NaN if it was not measured, and the bounds if there is no interval. */
public record Estimate(double value, double low, double high) {

    public boolean exists() {
        return !Double.isNaN(value);
    }

    public boolean hasInterval() {
        return !Double.isNaN(low);
    }

    /** Formats it like {@code 0.76 (0.71 to 0.80)}. */
    public String text(int places) {
        String text = TextTable.decimal(value, places);
        return Double.isNaN(low)
                ? text
                : text + " (" + TextTable.decimal(low, places) + " to " + TextTable.decimal(high, places) + ")";
    }
}
