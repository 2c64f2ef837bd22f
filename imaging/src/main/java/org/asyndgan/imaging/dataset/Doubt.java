package org.asyndgan.imaging.dataset;

/**
 * A warning about a data set that is still usable.
 *
 * @param spoilsScores whether scores would be unreliable, so that a run needs {@code --accept-doubts}
 */
public record Doubt(String text, boolean spoilsScores) {

    public static Doubt aside(String text) {
        return new Doubt(text, false);
    }

    public static Doubt serious(String text) {
        return new Doubt(text, true);
    }
}
