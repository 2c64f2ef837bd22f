/**
 * The losses and their gradients, in Java.
 *
 * <p>A discriminator's architecture chooses its {@code DiscriminatorLoss}. The U-Net uses {@code MarginalLoss}. These
 * classes work with every engine, and are the reference for an engine that computes losses on its device.
 */
package org.asyndgan.nn.loss;
