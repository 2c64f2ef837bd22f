package org.asyndgan.generator.algorithm.image;

import org.asyndgan.base.FloatTensor;
import org.asyndgan.nn.diffusion.DenoisingNetwork;
import org.asyndgan.nn.diffusion.NoisyBatch;

/** Decides what the sampler takes as the draft network's estimate for a batch of one case. */
@FunctionalInterface
public interface Steering {

    Steering NONE = DenoisingNetwork::denoise;

    /** Returns denoised images [B, C, S, S]. */
    FloatTensor denoise(DenoisingNetwork draft, NoisyBatch batch);
}
