/**
 * The generator's side of the algorithm.
 *
 * <p>Read {@link org.asyndgan.core.generator.GeneratorLoop} first, then {@code FoldPlanner}, which decides each step,
 * then {@link org.asyndgan.core.generator.CentralGenerator}, which computes it. Kafka is accessed only through the
 * ports {@code GeneratorInbox}, {@code GeneratorOutbox} and {@code RunLog}.
 */
package org.asyndgan.core.generator;
