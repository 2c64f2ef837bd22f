package org.asyndgan.protocol;

/**
 * A run as the generator announces it to all parties.
 *
 * @param finished true once all steps are taken and all samples are published
 */
public record RunStatus(RunSettings settings, boolean finished) {}
