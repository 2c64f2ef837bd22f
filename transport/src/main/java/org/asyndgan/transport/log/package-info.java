/**
 * Creates topics, reads them by offset, and writes them with or without a transaction. No consumer group is used.
 *
 * <p>This package knows Kafka's clients and no port of core. What Kafka throws leaves it as a {@link
 * org.asyndgan.transport.TransportException}.
 */
package org.asyndgan.transport.log;
