/**
 * Computes Dice and the other scores of a segmentation, such as surface distances. Lengths are in
 * pixels unless a spacing is given.
 *
 * <p>{@code SegmentationScorer} collects predictions, and {@code PatientScore} holds the result for one patient.
 */
package org.asyndgan.unet.dice;
