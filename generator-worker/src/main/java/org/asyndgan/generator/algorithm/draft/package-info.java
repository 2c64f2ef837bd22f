/**
 * Learns the draft network from the answers of the sites' denoisers.
 *
 * <p>{@code DraftTraining} keeps a few sampling chains per site. Each answer moves its chains to the next noise level
 * and goes into a buffer, on which the network regresses. The nearest published method is Diffusion Federated Dataset
 * (Hahn and Lee, NeurIPS 2025); the AsynDGAN paper has no draft.
 */
package org.asyndgan.generator.algorithm.draft;
