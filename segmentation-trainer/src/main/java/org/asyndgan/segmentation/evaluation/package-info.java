/**
 * Measures what a synthetic data set is worth: {@link org.asyndgan.segmentation.evaluation.Comparison} trains the same U-Net on
 * real and synthetic samples, and scores it on held-out real ones.
 *
 * <p>{@code Utility} turns the scores into differences with intervals.
 */
package org.asyndgan.segmentation.evaluation;
