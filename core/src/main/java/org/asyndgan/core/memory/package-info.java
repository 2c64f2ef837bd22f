/**
 * Runs the generator and all sites in one process, with in-memory topics.
 *
 * <p>Experiments, benchmarks and simulations use it. The loops are the same as on Kafka.
 */
package org.asyndgan.core.memory;
