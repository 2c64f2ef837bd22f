/**
 * Attacks on a finished local run, which need the state of the centre and of all sites.
 *
 * <p>{@code AttackCommand} runs {@code ReconstructionAttacks} on the generator and the discriminators, and the attacks
 * of {@code org.asyndgan.cli.attack} on the masks and the denoisers.
 */
package org.asyndgan.lab.attack;
