/**
 * Pre-trains the denoiser on drawn images, which show no patient.
 *
 * <p>A {@link org.asyndgan.lab.pretrain.DrawnImage} is painted from random shapes and textures. {@link
 * org.asyndgan.lab.pretrain.Pretraining} learns from new ones in every step, and its result ships with the product as
 * {@link org.asyndgan.nn.diffusion.PretrainedWeights}.
 */
package org.asyndgan.lab.pretrain;
