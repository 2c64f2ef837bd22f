/**
 * The synthetic data set.
 *
 * <p>{@code DatasetPlanner} selects the {@code RealMasks}, and makes {@code CheckedMasks} that follow them. It does so
 * before the training. Afterwards {@code SyntheticDataset} generates the images of its {@code DatasetPlan}.
 * {@code GeneratorFile} stores what {@code FurtherCases} needs to generate more cases after the run.
 */
package org.asyndgan.generator.algorithm.dataset;
