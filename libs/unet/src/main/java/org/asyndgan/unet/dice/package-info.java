/**
 * Computes Dice, surface Dice, HD95 and the other scores of a segmentation.
 *
 * <p>{@code SegmentationScorer} collects predictions, and {@code PatientScore} holds the result for one patient.
 */
package org.asyndgan.unet.dice;
