/**
 * The entry point of {@code asyndgan}, with its help and its error reporting.
 *
 * <p>The commands are grouped by who uses them: {@code local}, {@code hospital} and {@code centre}. They draw on
 * {@code plan}, {@code run}, {@code dataset} and {@code report}.
 */
package org.asyndgan.cli;
