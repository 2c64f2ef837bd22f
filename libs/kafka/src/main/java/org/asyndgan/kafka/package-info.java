/**
 * Connection settings and errors shared by the three packages that implement the ports of {@code protocol} on Kafka.
 *
 * <p>{@code codec} names the topics and converts values to bytes, {@code log} reads and writes topics, and {@code link}
 * implements the ports. A broker or registry failure throws a {@link org.asyndgan.kafka.TransportException}. An
 * invalid record is reported as a value; see {@link org.asyndgan.kafka.Decoded}.
 */
package org.asyndgan.kafka;
