/**
 * The denoising diffusion model: its network, its training and its sampler.
 *
 * <p>A noisy image is a clean one plus σ times {@link org.asyndgan.nn.diffusion.Diffusion#noise}. Images are
 * [B, C, H, W] with clean values in [−1, 1]; masks are [B, K, H, W] and sum to 1 over K.
 */
package org.asyndgan.nn.diffusion;
