package org.asyndgan.nn.backend;

import org.asyndgan.nn.kernel.FeatureMaps;
import org.asyndgan.nn.kernel.ParameterVector;
import org.asyndgan.nn.kernel.Workspace;
import org.asyndgan.nn.layer.Layer;
import org.asyndgan.nn.layer.Signal;

/**
 * The backend-independent description of a network.
 *
 * @param name for messages, such as "generator"
 * @param channels input channels
 * @param parameters the parameter tensors and their initialisers
 * @param layer the root of the layer tree
 */
public record NetworkDefinition(String name, int channels, ParameterVector parameters, Layer layer) {

    /**
     * Infers the output shape [B', C', H', W'] without running the network.
     *
     * @throws IllegalArgumentException if a layer rejects its input shape
     */
    public int[] outputShape(int batch, int height, int width) {
        try (var workspace = Workspace.measuring()) {
            FeatureMaps output = layer.bind(workspace, Signal.allocate(workspace, batch, channels, height, width))
                    .output()
                    .value();
            return output.shape();
        }
    }
}
