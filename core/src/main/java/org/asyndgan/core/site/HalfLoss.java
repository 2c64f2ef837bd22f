package org.asyndgan.core.site;

/**
 * D's result on the real or the synthetic half of a step.
 *
 * @param value the mean loss
 * @param realness how real the images looked to D, in [0, 1]
 */
record HalfLoss(double value, double realness) {}
