package org.asyndgan.imaging.dataset;

/**
 * A warning about a data set that is still usable.
 *
 * @param spoilsScores whether scores would be unreliable, so that a run needs {@code --ignore-warnings}
 */
public record Warning(String text, boolean spoilsScores) {

    public static Warning minor(String text) {
        return new Warning(text, false);
    }

    public static Warning serious(String text) {
        return new Warning(text, true);
    }
}
