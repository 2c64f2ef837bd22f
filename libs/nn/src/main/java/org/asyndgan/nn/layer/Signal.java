package org.asyndgan.nn.layer;

import org.asyndgan.nn.kernel.FeatureMaps;
import org.asyndgan.nn.kernel.Workspace;

/**
 * The activations between two stages, and their gradient.
 *
 * @param value x
 * @param gradient ∂L/∂x, of the same shape; valid only during a backward pass
 */
public record Signal(FeatureMaps value, FeatureMaps gradient) {

    /** Allocates a dedicated value buffer; the gradient buffer is shared between passes. */
    public static Signal allocate(Workspace workspace, int batch, int channels, int height, int width) {
        return new Signal(
                workspace.maps(batch, channels, height, width), workspace.gradient(batch, channels, height, width));
    }

    public static Signal like(Workspace workspace, FeatureMaps shape) {
        return allocate(workspace, shape.batch(), shape.channels(), shape.height(), shape.width());
    }

    void requireVector(String operator) {
        if (value.plane() != 1) {
            throw new IllegalArgumentException(operator + " takes a vector [B, C, 1, 1], but was given " + value);
        }
    }
}
