package org.asyndgan.nn.torch;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Function;
import org.asyndgan.nn.graph.Graph;
import org.bytedeco.pytorch.BoolOptional;
import org.bytedeco.pytorch.Tensor;
import org.bytedeco.pytorch.TensorVector;
import org.bytedeco.pytorch.global.torch;

/** The autograd graph of one forward pass. It can be backpropagated repeatedly until it is released. */
final class AutogradGraph {

    private final Retained retained = new Retained();
    private final Map<String, Tensor> inputs = new HashMap<>();
    private final Map<String, Tensor> outputs = new LinkedHashMap<>();

    AutogradGraph(ForwardPass pass, Graph graph, Function<String, Tensor> input) {
        Map<String, Tensor> leaves = new HashMap<>();
        for (String name : graph.inputs().keySet()) {
            leaves.put(name, input.apply(name).detach().set_requires_grad(true));
        }
        pass.run(graph, leaves).forEach((name, output) -> outputs.put(name, retained.keep(output)));
        leaves.forEach((name, leaf) -> inputs.put(name, retained.keep(leaf)));
    }

    Tensor output(String name) {
        return outputs.get(name).detach();
    }

    /** Computes ∂L/∂input from ∂L/∂output, without computing the weight gradients. */
    Tensor inputGradient(String input, Function<String, Tensor> dy) {
        var retainGraph = new BoolOptional(true);
        var leaf = new TensorVector(inputs.get(input));
        return torch.grad(perOutput(outputs::get), leaf, perOutput(dy), retainGraph, false, false)
                .get(0);
    }

    /** Accumulates ∂L/∂weights into the weights' gradient, without computing the input gradient. */
    void accumulateGradients(Function<String, Tensor> dy, TorchWeights weights) {
        var retainGraph = new BoolOptional(true);
        torch.backward(perOutput(outputs::get), perOutput(dy), retainGraph, false, weights.leaves());
    }

    private TensorVector perOutput(Function<String, Tensor> tensor) {
        return new TensorVector(outputs.keySet().stream().map(tensor).toArray(Tensor[]::new));
    }

    /** Frees the activations. */
    void release() {
        retained.release();
    }
}
