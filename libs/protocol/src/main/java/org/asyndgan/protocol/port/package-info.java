/**
 * The interfaces through which the generator's and the sites' algorithms send and receive messages.
 *
 * <p>Module {@code kafka} implements them on a broker, and {@code org.asyndgan.protocol.memory} in memory.
 */
package org.asyndgan.protocol.port;
