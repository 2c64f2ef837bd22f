/**
 * Kafka implementations of the ports of {@code protocol}, one link per worker, and the federation's run catalog.
 *
 * <p>Links are not thread-safe unless stated otherwise. Their constructors and methods throw {@link
 * org.asyndgan.kafka.TransportException} if the broker or registry is unreachable or rejects a request. The link is
 * then unusable: close it, open a new one, and recover from the snapshot.
 */
package org.asyndgan.kafka.link;
