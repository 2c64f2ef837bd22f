/**
 * Accounting and randomness for differential privacy (DP-SGD).
 *
 * <p>{@code RenyiBudget} computes ε, {@code PrivacyPlan} the noise for a budget, and {@code PrivacyLedger} records on
 * disk what all runs have spent. {@code KeyedRandom} is the keyed random generator for sampling and noise.
 *
 * <p>Adjacency is zero-out: one unit's contribution is replaced by zero, and the number of units is public.
 */
package org.asyndgan.discriminator.algorithm.privacy;
