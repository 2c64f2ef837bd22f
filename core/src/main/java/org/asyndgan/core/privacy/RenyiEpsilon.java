package org.asyndgan.core.privacy;

/**
 * The ε that Rényi accounting finds for a δ.
 *
 * @param value ε, at least 0
 * @param order the order α at which it is attained
 */
public record RenyiEpsilon(double value, int order) {}
