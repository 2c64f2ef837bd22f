package org.asyndgan.nn.network;

import org.asyndgan.base.CounterRandom;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.nn.architecture.GeneratorArchitecture;
import org.asyndgan.nn.graph.Graph;
import org.asyndgan.nn.graph.NamedTensors;
import org.asyndgan.nn.graph.Value;
import org.asyndgan.nn.kernel.Initializer.Normal;
import org.asyndgan.nn.layer.Activation;
import org.asyndgan.nn.layer.Conv2d.Geometry;

/** A generator with three inputs, additive skips and two outputs, one of which is also used inside. */
public record ExampleRefiner(GeneratorArchitecture.Options options) implements GeneratorArchitecture {

    public static final ExampleRefiner SMALL = new ExampleRefiner(new Options(3, 2, 1, 4, 1, 0, 1, false, false));

    @Override
    public NamedTensors inputs(Condition condition) {
        FloatTensor mask = condition.mask();
        var random = new CounterRandom(condition.seed(), 0);
        return NamedTensors.of(
                        "draft", FloatTensor.generate(random::uniform, 1, options.channels(), mask.dim(2), mask.dim(3)))
                .with("mask", mask)
                .with("site", condition.siteCode());
    }

    @Override
    public void forward(Graph graph) {
        int width = options.width();
        Value draft = graph.input("draft", options.channels());
        Value both = draft.concat(graph.input("mask", options.classes()));
        Value site = conv(graph.vectorInput("site", options.siteCode()), "site", width, 1, 1);

        Value half = conv(both, "down.0", width, 3, 2).plus(site).activate(Activation.LEAKY_RELU);
        Value quarter = conv(half, "down.1", width, 3, 2)
                .activate(Activation.LEAKY_RELU)
                .plus(site);
        Value detail = conv(half.plus(quarter.upsample()), "up", width, 3, 1);
        Value residual = conv(both.concat(detail.upsample()), "head", options.channels(), 3, 1);
        graph.output("residual", residual);
        graph.output(IMAGE, residual.plus(draft).activate(Activation.TANH));
    }

    @Override
    public int sizeMultiple() {
        return 4;
    }

    static Value conv(Value x, String name, int outputs, int kernel, int stride) {
        return x.conv(name, Geometry.strided(x.channels(), outputs, kernel, stride, kernel / 2), new Normal(0, 0.1));
    }
}
