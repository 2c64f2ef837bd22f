/**
 * The losses. Each is a {@code Loss}, written once as a graph, from which the engines derive its gradient.
 *
 * <p>A discriminator's architecture chooses its {@code DiscriminatorLoss}. The U-Net uses {@code MarginalLoss}.
 */
package org.asyndgan.nn.loss;
