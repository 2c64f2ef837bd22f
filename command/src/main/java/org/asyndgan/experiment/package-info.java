/**
 * The paper's comparison in one process: the same U-Net is trained on real or synthetic samples and evaluated on
 * held-out real ones.
 *
 * <p>{@link org.asyndgan.experiment.Comparison} runs one seed; it also trains the baselines of {@code train}.
 * {@link org.asyndgan.experiment.Experiment} repeats it over seeds and writes the report. {@code Gaussians} is the
 * paper's toy experiment. The tables, charts and HTML elements here serve all reports.
 */
package org.asyndgan.experiment;
