/**
 * Membership inference and reconstruction attacks that a hospital can run on its own data.
 *
 * <p>{@code audit linkage} runs {@code MaskMembership}, and {@code audit memorisation} runs {@code DenoiserAttacks}.
 */
package org.asyndgan.cli.attack;
