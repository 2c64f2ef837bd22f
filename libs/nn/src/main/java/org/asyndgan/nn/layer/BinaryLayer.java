package org.asyndgan.nn.layer;

import org.asyndgan.nn.kernel.Workspace;

/** A function of two operands, without parameters. It may read its operands and its result in the backward pass. */
public sealed interface BinaryLayer extends Operator permits ChannelMix, FilmSilu, Multiply {

    /**
     * Prepares the layer for operands of one shape; the stage lives as long as the workspace.
     *
     * @throws IllegalArgumentException if the operands' sizes do not fit
     */
    Stage bind(Workspace workspace, Signal first, Signal second);
}
