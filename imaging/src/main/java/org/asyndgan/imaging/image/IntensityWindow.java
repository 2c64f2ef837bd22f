package org.asyndgan.imaging.image;

/**
 * Maps intensities linearly to [-1, 1], with clipping.
 *
 * @param low the value that maps to -1
 * @param high the value that maps to 1; if it is not above {@code low}, the result is binary
 */
public record IntensityWindow(int low, int high) {

    /** Normalises a value to [-1, 1]. */
    public float of(int sample) {
        double value = (sample - low) * (2.0 / Math.max(1, high - low)) - 1;
        return (float) Math.max(-1, Math.min(1, value));
    }
}
