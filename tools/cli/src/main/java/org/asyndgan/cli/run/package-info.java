/**
 * Executes a run on this machine: broker, registry, workers as child processes, and the baselines.
 *
 * <p>Start with {@link org.asyndgan.cli.run.LocalRun}. {@code ManagedWorkers} starts and stops the processes, and
 * {@code RunRecorder} collects the data for the report.
 */
package org.asyndgan.cli.run;
