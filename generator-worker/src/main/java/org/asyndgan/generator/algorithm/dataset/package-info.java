/**
 * The synthetic data set.
 *
 * <p>{@code DatasetPlan} chooses the mask and the style of each case, and {@code SyntheticDataset} generates its images.
 * {@code GeneratorFile} stores what {@code FurtherCases} needs to generate more cases after the run.
 */
package org.asyndgan.generator.algorithm.dataset;
