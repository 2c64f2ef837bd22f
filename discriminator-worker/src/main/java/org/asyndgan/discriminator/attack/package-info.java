/**
 * Membership inference and reconstruction attacks that a hospital can run on its own data.
 *
 * <p>{@code audit} runs {@code DenoiserAttacks}.
 */
package org.asyndgan.discriminator.attack;
