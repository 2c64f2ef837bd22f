package org.asyndgan.nn.loss;

/**
 * A discriminator's result on the real or the synthetic half of a step.
 *
 * @param value the mean loss
 * @param realness how real the images looked, in [0, 1]
 */
public record HalfLoss(double value, double realness) {}
