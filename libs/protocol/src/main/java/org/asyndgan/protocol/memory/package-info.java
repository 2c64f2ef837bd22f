/**
 * In-memory topics behind the same ports as Kafka's, for experiments and simulations.
 */
package org.asyndgan.protocol.memory;
