/**
 * The {@code asyndgan} command: one class for each subcommand, their shared options, and error reporting.
 *
 * <p>{@code RunFlags} derives flags from the run file, and {@code WorkerFlags} from the workers' properties. {@code
 * demo} and {@code train} run the whole pipeline on this machine (packages {@code plan} and {@code run}).
 */
package org.asyndgan.cli;
