package org.asyndgan.nn.torch;

import org.asyndgan.nn.layer.Layer;
import org.bytedeco.pytorch.BoolOptional;
import org.bytedeco.pytorch.Tensor;
import org.bytedeco.pytorch.TensorVector;
import org.bytedeco.pytorch.global.torch;

/** The autograd graph of one forward pass. It can be backpropagated repeatedly until it is released. */
final class AutogradGraph {

    private final Retained retained = new Retained();
    private final Tensor input;
    private final Tensor output;

    AutogradGraph(ForwardPass pass, Layer layer, Tensor x) {
        Tensor leaf = x.detach().set_requires_grad(true);
        this.output = retained.keep(pass.apply(layer, leaf));
        this.input = retained.keep(leaf);
    }

    Tensor output() {
        return output.detach();
    }

    /** Computes ∂L/∂input from ∂L/∂output, without computing the weight gradients. */
    Tensor inputGradient(Tensor dy) {
        var retainGraph = new BoolOptional(true);
        return torch.grad(list(output), list(input), list(dy), retainGraph, false, false)
                .get(0);
    }

    /** Accumulates ∂L/∂weights into the weights' gradient, without computing the input gradient. */
    void accumulateGradients(Tensor dy, TorchWeights weights) {
        var retainGraph = new BoolOptional(true);
        torch.backward(list(output), list(dy), retainGraph, false, weights.leaves());
    }

    private static TensorVector list(Tensor... tensors) {
        return new TensorVector(tensors);
    }

    /** Frees the activations. */
    void release() {
        retained.release();
    }
}
