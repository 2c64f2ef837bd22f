package org.asyndgan.generator.algorithm.image;

import java.util.Optional;
import org.asyndgan.nn.diffusion.DenoisingNetwork;
import org.asyndgan.nn.diffusion.PretrainedWeights;
import org.asyndgan.nn.network.Network;
import org.asyndgan.protocol.RunSettings;

/** The draft network with the weights that sample, and the pre-trained network that enlarges its images. */
public record DraftNetworks(DenoisingNetwork denoiser, Network upscaler) implements AutoCloseable {

    /** Opens both with the pre-trained weights; empty in a run without a draft. The caller closes them. */
    public static Optional<DraftNetworks> open(RunSettings run) {
        return DraftStyle.network(run)
                .map(denoiser ->
                        new DraftNetworks(denoiser, PretrainedWeights.builtIn().openUpscaler()));
    }

    @Override
    public void close() {
        denoiser.close();
        upscaler.close();
    }
}
