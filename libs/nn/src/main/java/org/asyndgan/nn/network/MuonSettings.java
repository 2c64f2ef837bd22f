package org.asyndgan.nn.network;

/**
 * Hyperparameters of Muon (Jordan et al. 2024), which orthogonalises the momentum of each weight matrix.
 *
 * @param tensors a regular expression for the names of the convolution weights that Muon trains
 * @param relativeRate Muon's learning rate divided by that of Adam, which trains all other tensors
 * @param momentum β, in [0, 1)
 * @param isNesterov whether the momentum looks one step ahead
 * @param weightDecay λ; each step multiplies the weights by 1 − λ · Muon's rate
 */
public record MuonSettings(
        String tensors, double relativeRate, double momentum, boolean isNesterov, double weightDecay) {}
