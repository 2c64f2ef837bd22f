/**
 * Collects the synthetic data set, and takes its U-Net through the rounds at the sites.
 *
 * <p>Read {@code RoundCoordinator} first. The U-Net's own training is in {@code org.asyndgan.unet}.
 */
package org.asyndgan.segmentation.algorithm;
