/**
 * A whole run in one process: the topics in memory, generator and sites taking turns.
 *
 * <p>Experiments, benchmarks and simulations use it. The loops are the same as on Kafka.
 */
package org.asyndgan.core.memory;
