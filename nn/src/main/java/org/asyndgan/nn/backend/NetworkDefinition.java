package org.asyndgan.nn.backend;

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
     * Checks an input shape without running the network.
     *
     * @throws IllegalArgumentException if a layer rejects its input shape
     */
    public void requireFit(int batch, int height, int width) {
        try (var workspace = Workspace.measuring()) {
            layer.bind(workspace, Signal.allocate(workspace, batch, channels, height, width));
        }
    }
}
