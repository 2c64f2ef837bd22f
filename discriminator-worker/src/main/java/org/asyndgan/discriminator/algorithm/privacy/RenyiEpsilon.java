package org.asyndgan.discriminator.algorithm.privacy;

/**
 * The ε computed by Rényi accounting for a given δ.
 *
 * @param value ε, at least 0
 * @param order the order α at which it is attained
 */
public record RenyiEpsilon(double value, int order) {}
