/**
 * Folds the sites' gradients into the generator as they arrive.
 *
 * <p>{@code FoldPlanner} decides each step: which sites take part, which gradients are applied with which weight, and
 * which batches are sent next. {@code CentralGenerator} computes that step.
 */
package org.asyndgan.generator.algorithm.folding;
