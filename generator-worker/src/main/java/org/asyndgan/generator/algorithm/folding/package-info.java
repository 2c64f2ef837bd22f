/**
 * Folds the sites' gradients into the generator as they arrive.
 *
 * <p>{@code FoldPlanner} decides each step: which sites take part, which gradients are applied with which weight, and
 * which batches are sent next. {@code CentralGenerator} computes that step: in package {@code draft} for the
 * answers of denoisers, and in {@code AdversarialTraining} for the gradients of discriminators.
 */
package org.asyndgan.generator.algorithm.folding;
