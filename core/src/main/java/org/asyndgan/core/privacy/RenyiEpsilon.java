package org.asyndgan.core.privacy;

/**
 * The ε that Rényi accounting finds for a δ.
 *
 * @param value ε, at least 0
 * @param order α that gave it
 */
public record RenyiEpsilon(double value, int order) {}
