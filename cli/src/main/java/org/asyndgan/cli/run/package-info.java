/**
 * Executes a run on this machine: broker, registry, workers, and the baselines.
 *
 * <p>Start with {@link org.asyndgan.cli.run.LocalRun}. {@code LocalWorkers} starts and stops the workers, and
 * {@code RunRecorder} collects the data for the report.
 */
package org.asyndgan.cli.run;
