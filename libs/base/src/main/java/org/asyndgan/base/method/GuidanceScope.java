package org.asyndgan.base.method;

/**
 * Where guidance applies. Above σ = 0.5 the sampler chooses the layout and the contrasts. Guidance there gives the
 * anatomy its shape, but makes the labelled structures typical and easy to segment (guidance interval; Kynkäänniemi et al. 2024).
 */
public enum GuidanceScope {
    ALL_LEVELS,

    /** Up to that level everywhere, and above it only away from the labels. */
    SPARING_LABELS;

    /** The limit of the guidance's strength, in any scope. */
    public static final int MAX_STRENGTH = 4;
}
