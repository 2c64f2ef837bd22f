package org.asyndgan.nn.layer;

import org.asyndgan.base.FloatTensor;
import org.asyndgan.nn.kernel.FeatureMaps;

/** The axes B, H and W of feature maps [B, C, H, W]. The channel count is fixed by the network. */
public record BatchShape(int batch, int height, int width) {

    public static BatchShape of(FloatTensor tensor) {
        return new BatchShape(tensor.dim(0), tensor.dim(2), tensor.dim(3));
    }

    static BatchShape of(FeatureMaps maps) {
        return new BatchShape(maps.batch(), maps.height(), maps.width());
    }
}
