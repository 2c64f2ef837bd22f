/**
 * The worker that runs the central generator.
 *
 * <p>{@link org.asyndgan.generator.worker.GeneratorWorker} creates a run and connects the training loop to Kafka.
 * {@link org.asyndgan.generator.worker.GeneratorReplay} replays a run from its topics.
 */
package org.asyndgan.generator.worker;
