package org.asyndgan.nn.diffusion;

/** The noise levels at which {@link Guidance} applies. */
public enum GuidanceScope {
    ALL_LEVELS,

    /**
     * Up to σ = 0.5. Above it the sampler chooses the layout and the contrasts, and guidance would make every case typical and
     * easy to segment (guidance interval; Kynkäänniemi et al. 2024).
     */
    LOW_NOISE;

    private static final float MAX_LOW_SIGMA = 0.5f;

    boolean includes(float sigma) {
        return this == ALL_LEVELS || sigma <= MAX_LOW_SIGMA;
    }
}
