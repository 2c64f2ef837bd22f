package org.asyndgan.discriminator.algorithm.privacy;

/**
 * One step of DP-SGD: units are sampled independently, their gradients are clipped to norm C and summed, and Gaussian
 * noise with standard deviation σ C is added.
 *
 * @param rate q, sampling probability per unit, in (0, 1]
 * @param noise σ, the noise multiplier (standard deviation divided by C), above 0
 */
public record SubsampledGaussian(double rate, double noise) {

    public SubsampledGaussian {
        if (!(rate > 0 && rate <= 1)) {
            throw new IllegalArgumentException("Sampling rate " + rate
                    + " must be above 0 and at most 1; the batch cannot exceed the number of units");
        }
        if (!(noise > 0 && noise < Double.POSITIVE_INFINITY)) {
            throw new IllegalArgumentException("Noise " + noise + " must be above 0 and finite");
        }
    }
}
