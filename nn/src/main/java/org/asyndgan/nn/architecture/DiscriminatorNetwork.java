package org.asyndgan.nn.architecture;

import org.asyndgan.nn.backend.MemoryEstimate;
import org.asyndgan.nn.network.Network;

/** A discriminator architecture with its hyperparameters. */
public sealed interface DiscriminatorNetwork permits PatchSettings, OasisSettings {

    /** Creates the network with weights initialised from the seed; the caller closes it. */
    Network open(long seed);

    /** Estimates the training memory for one input shape. */
    MemoryEstimate memory(int batch, int height, int imageWidth);
}
