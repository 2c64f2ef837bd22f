/**
 * The network architectures, their hyperparameters and their losses.
 *
 * <p>{@code GeneratorKind} selects a generator. {@code DiscriminatorKind} selects a discriminator and its loss.
 * {@code UNet} with {@code DiceCeLoss} is the downstream segmentation model. {@code Perceptron} is a small MLP.
 */
package org.asyndgan.nn.architecture;
