package org.asyndgan.imaging.intensity;

/** The outcome of an {@link IntensityComparison}, which is all of it that may leave a site. */
public enum IntensityVerdict {
    /** No class could be judged. */
    UNCHECKED,
    /** No class differs clearly. */
    MATCH,
    /** At least one class differs clearly, in at least one channel. */
    MISMATCH
}
