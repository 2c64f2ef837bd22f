/**
 * The output of a running command.
 *
 * <p>{@code TrainingWatch} collects the workers' events, {@code Screen} prints stages and progress, and {@code LogFile}
 * configures logging.
 */
package org.asyndgan.cli.progress;
