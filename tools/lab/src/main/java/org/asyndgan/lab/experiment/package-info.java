/**
 * The paper's comparisons in one process, without Kafka. Not part of the distribution.
 *
 * <p>{@link org.asyndgan.lab.experiment.Experiment} repeats a comparison over seeds and folds, and writes the report.
 * {@code Gaussians} is the paper's toy problem.
 */
package org.asyndgan.lab.experiment;
