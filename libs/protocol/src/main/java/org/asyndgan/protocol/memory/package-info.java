/**
 * In-memory topics behind the same ports as Kafka's, for experiments, benchmarks and simulations.
 */
package org.asyndgan.protocol.memory;
