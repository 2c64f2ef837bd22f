/**
 * The options that several commands share. {@code RunFlags} derives flags from the run file, and {@code WorkerFlags}
 * from the workers' properties.
 */
package org.asyndgan.cli.option;
