/**
 * Measures what a synthetic data set is worth: {@link org.asyndgan.segmentation.evaluation.Comparison} trains the same U-Net on
 * real and synthetic samples, and scores it on held-out real ones.
 *
 * <p>The tables, charts and HTML elements here serve all reports.
 */
package org.asyndgan.segmentation.evaluation;
