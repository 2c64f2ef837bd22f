package org.asyndgan.nn.layer;

import org.asyndgan.nn.kernel.FeatureMaps;
import org.asyndgan.nn.kernel.ParallelFor;
import org.asyndgan.nn.kernel.Parameter;
import org.asyndgan.nn.kernel.ParameterVector;
import org.asyndgan.nn.kernel.SampleGradientKernel;
import org.asyndgan.nn.kernel.Workspace;

/** The per-sample ∂L/∂w of a convolution; allocates its buffers on first use. */
final class SampleGradient {

    private final Workspace workspace;
    private final Conv2d.Geometry geometry;
    private final ParameterVector parameters;
    private final Parameter weight;
    private final FeatureMaps x;
    private final FeatureMaps dy;
    private Padder border;
    private SampleGradientKernel product;

    /** Binds the input buffer x and the ∂L/∂y buffer, which the forward and backward passes fill. */
    SampleGradient(
            Workspace workspace,
            Conv2d.Geometry geometry,
            ParameterVector parameters,
            Parameter weight,
            FeatureMaps x,
            FeatureMaps dy) {
        this.workspace = workspace;
        this.geometry = geometry;
        this.parameters = parameters;
        this.weight = weight;
        this.x = x;
        this.dy = dy;
    }

    /** Adds one sample's gradient to the network's gradient. */
    void add(int row) {
        if (product == null) {
            allocate();
        }
        int channels = x.channels();
        ParallelFor.share(channels, border.padded().size(), (from, to) -> {
            for (int channel = from; channel < to; channel++) {
                border.pad(x, row * channels + channel, channel);
            }
        });
        product.add(border.padded().values(), dy.values(), row * dy.channels() * dy.plane());
    }

    private void allocate() {
        border = Padder.around(workspace, geometry, x, 1);
        product = new SampleGradientKernel(workspace, geometry.over(border.padded(), 0), parameters, weight);
    }
}
