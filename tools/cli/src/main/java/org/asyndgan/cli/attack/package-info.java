/**
 * Membership inference, linkage and reconstruction attacks on a finished run.
 *
 * <p>{@code privacy audit} runs {@code MaskMembership}, {@code DenoiserAttacks} and {@code ReconstructionAttacks}.
 */
package org.asyndgan.cli.attack;
