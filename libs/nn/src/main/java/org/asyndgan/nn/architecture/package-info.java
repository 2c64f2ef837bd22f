/**
 * The network architectures and their hyperparameters.
 *
 * <p>{@code GeneratorKind} selects a generator. {@code DiscriminatorKind} selects a discriminator and its loss.
 * {@code UNet} is the downstream segmentation model. {@code Perceptron} is a small MLP.
 */
package org.asyndgan.nn.architecture;
