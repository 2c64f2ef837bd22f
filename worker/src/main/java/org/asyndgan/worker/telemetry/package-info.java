/**
 * What a worker shows of itself: log lines, {@code /prometheus}, {@code /health} and events on Kafka.
 *
 * <p>Each worker has a table of {@link org.asyndgan.worker.telemetry.EventType}s, from which {@link
 * org.asyndgan.worker.telemetry.Telemetry} makes all four. No decision of a run depends on them.
 */
package org.asyndgan.worker.telemetry;
