/**
 * The ports of {@code core} on Kafka, one link a worker, and the federation's list of runs.
 *
 * <p>A link is for one thread unless it says otherwise. Its constructor and its methods throw a {@link
 * org.asyndgan.transport.TransportException} if broker or registry is away or refuses. That ends the link: close it, open
 * another one, and recover from the snapshot.
 */
package org.asyndgan.transport.link;
