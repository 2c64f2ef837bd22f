/**
 * Worker observability: log lines, {@code /prometheus}, {@code /health} and the progress that a local run shows.
 *
 * <p>Each worker has a table of {@link org.asyndgan.runtime.telemetry.EventType}s, from which {@link
 * org.asyndgan.runtime.telemetry.Telemetry} produces all four. Training never depends on them.
 */
package org.asyndgan.runtime.telemetry;
