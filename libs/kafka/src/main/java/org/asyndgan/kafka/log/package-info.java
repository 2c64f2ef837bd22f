/**
 * Creates topics, reads them by offset, and writes them with or without a transaction. No consumer group is used.
 *
 * <p>This package depends on Kafka's clients but not on the ports of {@code protocol}. Kafka's exceptions are translated
 * into {@link org.asyndgan.kafka.TransportException}.
 */
package org.asyndgan.kafka.log;
