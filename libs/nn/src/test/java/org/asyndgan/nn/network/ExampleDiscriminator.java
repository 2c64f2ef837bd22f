package org.asyndgan.nn.network;

import java.util.function.UnaryOperator;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.base.method.AdversarialLoss;
import org.asyndgan.nn.architecture.DiscriminatorArchitecture;
import org.asyndgan.nn.device.DiscriminatorBatch;
import org.asyndgan.nn.graph.Graph;
import org.asyndgan.nn.graph.Value;
import org.asyndgan.nn.layer.Activation;
import org.asyndgan.nn.loss.DiscriminatorLoss;
import org.asyndgan.nn.loss.Loss;

/** A discriminator with two inputs and three heads at different resolutions. */
public record ExampleDiscriminator(DiscriminatorArchitecture.Options options) implements DiscriminatorArchitecture {

    public static final ExampleDiscriminator SMALL = new ExampleDiscriminator(new Options(3, 1, 4, 3));

    @Override
    public void forward(Graph graph) {
        Value half = down(graph.input(DiscriminatorBatch.IMAGE, options.channels()), "down.0");
        Value mask = graph.input(DiscriminatorBatch.MASK, options.classes());
        Value quarter = down(half.concat(mask.averagePool()), "down.1");
        Value eighth = down(quarter, "down.2");
        graph.output("fine", head(half, "head.0"));
        graph.output("medium", head(quarter, "head.1"));
        graph.output("coarse", head(eighth, "head.2"));
    }

    private Value down(Value x, String name) {
        return ExampleRefiner.conv(x, name, options.width(), 3, 2).activate(Activation.LEAKY_RELU);
    }

    private Value head(Value x, String name) {
        return ExampleRefiner.conv(x, name, options.classes(), 1, 1);
    }

    @Override
    public DiscriminatorLoss loss(AdversarialLoss adversarial, long[] pixels) {
        return new MeanOverHeads(adversarial);
    }

    @Override
    public int sizeMultiple() {
        return 8;
    }

    private record MeanOverHeads(AdversarialLoss adversarial) implements DiscriminatorLoss {

        @Override
        public Loss mean(UnaryOperator<Value> ofLogits, boolean isWeighted) {
            return inputs -> inputs.outputs().stream()
                    .map(head ->
                            ofLogits.apply(inputs.get(head)).sum().dividedBy(FloatTensor.elements(inputs.shape(head))))
                    .reduce(Value::plus)
                    .orElseThrow()
                    .dividedBy(inputs.outputs().size());
        }
    }
}
