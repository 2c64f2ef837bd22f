/**
 * Trains and scores the segmentation U-Net, on synthetic samples or, for comparison, on real ones.
 *
 * <p>Read {@code SegmentationTraining} first. The other types load its data, augment it, and predict masks.
 */
package org.asyndgan.unet;
