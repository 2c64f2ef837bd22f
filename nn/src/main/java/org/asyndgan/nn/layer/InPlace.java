package org.asyndgan.nn.layer;

import java.util.List;
import org.asyndgan.nn.kernel.Workspace;

/** Decides where a layer may overwrite a buffer, and inserts a copy everywhere else. */
final class InPlace {

    private InPlace() {}

    /** Whether the producer's backward pass stays correct if the consumer overwrites the producer's output. */
    static boolean isSafe(Layer producer, Layer consumer) {
        if (producer instanceof Sequential sequence) {
            return isSafe(sequence.layers().get(sequence.layers().size() - 1), consumer);
        }
        if (producer instanceof InstanceNorm norm) {
            // A ReLU needs only the signs of its output, which dropout keeps wherever the gradient is not 0.
            return norm.activation() == Activation.NONE
                    || (norm.activation() == Activation.RELU && consumer instanceof Dropout);
        }
        return producer instanceof Conv2d || producer instanceof ConvTranspose2d || producer instanceof SpectralConv2d;
    }

    /** Binds a layer so that it leaves its input unchanged. */
    static Stage bindPreserving(Layer layer, Workspace workspace, Signal input) {
        if (!(layer instanceof Pointwise || layer instanceof Dropout)) {
            return layer.bind(workspace, input);
        }
        Stage copy = copy(workspace, input);
        return new Sequential.Bound(List.of(copy, layer.bind(workspace, copy.output())));
    }

    static Stage copy(Workspace workspace, Signal input) {
        return new Copy(input, Signal.like(workspace, input.value()));
    }

    private record Copy(Signal input, Signal output) implements Stage {

        @Override
        public void forward(long[] sampleSeeds) {
            input.value().copyChannels(0, output.value(), 0, input.value().channels());
        }

        @Override
        public void backward(Wanted wanted) {
            output.gradient().copyChannels(0, input.gradient(), 0, input.value().channels());
        }
    }
}
