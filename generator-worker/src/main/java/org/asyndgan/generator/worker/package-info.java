/**
 * The central generator as an application.
 *
 * <p>{@link org.asyndgan.generator.worker.GeneratorWorker} creates a run and connects the core's loop to Kafka. {@link
 * org.asyndgan.generator.worker.GeneratorReplay} computes a run again from its topics.
 */
package org.asyndgan.generator.worker;
