package org.asyndgan.nn.layer;

import org.asyndgan.nn.kernel.Workspace;

/**
 * A function of feature maps with parameters declared in its network's vector.
 *
 * <p>A tree of layers defines a network for all backends. The nd4j backend calls {@link #bind}; other backends walk the
 * tree.
 */
public sealed interface Layer
        permits ChannelBypass,
                Sequential,
                Conv2d,
                ConvTranspose2d,
                Dropout,
                ConcatInput,
                MaxPool,
                Noise,
                InstanceNorm,
                PixelShuffle,
                Pointwise,
                Residual,
                Skip,
                SpectralConv2d,
                Upsample {

    /** Prepares the layer for inputs of one shape; the stage lives as long as the workspace. */
    Stage bind(Workspace workspace, Signal input);
}
