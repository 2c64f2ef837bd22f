package org.asyndgan.lab.bench;

import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.asyndgan.base.CounterRandom;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.base.method.AdversarialLoss;
import org.asyndgan.base.method.DiscriminatorKind;
import org.asyndgan.base.method.GeneratorKind;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.lab.bench.Setting.Size;
import org.asyndgan.nn.architecture.Architectures;
import org.asyndgan.nn.architecture.DiscriminatorArchitecture;
import org.asyndgan.nn.architecture.GeneratorArchitecture;
import org.asyndgan.nn.architecture.UNet;
import org.asyndgan.nn.backend.Engine;
import org.asyndgan.nn.graph.NamedTensors;
import org.asyndgan.nn.loss.DiscriminatorLoss;
import org.asyndgan.nn.network.Architecture;
import org.asyndgan.nn.network.Network;
import org.asyndgan.nn.network.Optimizer;
import org.asyndgan.protocol.RunSettings;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;

/** Training steps on the selected engine, using the same calls as the workers. */
@State(Scope.Benchmark)
public class EngineSteps {

    private static final double RATE = 2e-4;
    private static final int CLASSES = 2;

    private Runnable step;

    @Setup
    public void open(NetworkBenchmark chosen) {
        Engine.useThreads(chosen.setting.threads());
        System.out.println(Engine.describe());
        Size size = chosen.setting.of(chosen.network);
        step = switch (chosen.network) {
            case GENERATOR -> refiner(size);
            case RESNET -> resnet(size);
            case DISCRIMINATOR -> discriminator(size, DiscriminatorKind.MULTI_SCALE);
            case PATCH_GAN -> discriminator(size, DiscriminatorKind.PATCH);
            case UNET -> uNet(size);
            case DENOISER -> new DenoiserSteps(size)::train;
            case SAMPLER -> new DenoiserSteps(size)::sample;
        };
    }

    void step() {
        step.run();
    }

    private static Runnable refiner(Size size) {
        int code = RunSettings.DEFAULT.generator().siteCode();
        GeneratorArchitecture architecture = Architectures.of(
                GeneratorKind.REFINER,
                new GeneratorArchitecture.Options(
                        CLASSES,
                        code,
                        size.channels(),
                        size.width(),
                        size.depth(),
                        0,
                        4,
                        /* seesMask= */ true,
                        /* isRgb= */ false));
        var condition = new GeneratorArchitecture.Condition(
                masks(size, CLASSES).rows(0, 1),
                randomTensor(1, size, size.channels()).rows(0, 1),
                FloatTensor.generate(i -> 1, 1, code, 1, 1),
                1);
        NamedTensors inputs =
                NamedTensors.concatRows(Collections.nCopies(size.batch(), architecture.inputs(condition)));
        var gradient = NamedTensors.of(GeneratorArchitecture.IMAGE, randomTensor(2, size, size.channels()));
        return trainOn(architecture, inputs, gradient);
    }

    /** One-hot masks with stripes of 5 pixels. */
    static FloatTensor masks(Size size, int classes) {
        LabelMap stripes = LabelMap.generate(size.side(), size.side(), classes, p -> p % size.side() / 5 % classes);
        return FloatTensor.stack(Collections.nCopies(size.batch(), stripes.oneHot()));
    }

    private static Runnable resnet(Size size) {
        GeneratorArchitecture architecture = Architectures.of(
                GeneratorKind.TRANSPOSED, size.channels(), 0, size.channels(), size.width(), size.depth(), 0.5);
        FloatTensor masks = randomTensor(1, size, size.channels());
        FloatTensor noSiteCode = FloatTensor.zeros(1, 0, 1, 1);
        List<NamedTensors> rows = IntStream.range(0, size.batch())
                .mapToObj(row -> new GeneratorArchitecture.Condition(masks.rows(row, row + 1), noSiteCode, row))
                .map(architecture::inputs)
                .toList();
        var gradient = NamedTensors.of(GeneratorArchitecture.IMAGE, randomTensor(2, size, size.channels()));
        return trainOn(architecture, NamedTensors.concatRows(rows), gradient);
    }

    private static Runnable uNet(Size size) {
        UNet architecture = new UNet(size.channels(), CLASSES, size.width(), size.depth()).forImageSize(size.side());
        var input = NamedTensors.of("image", randomTensor(1, size, size.channels()));
        return trainOn(architecture, input, NamedTensors.of("logits", randomTensor(2, size, CLASSES)));
    }

    /** Returns a training step that backpropagates a fixed gradient. */
    private static Runnable trainOn(Architecture architecture, NamedTensors input, NamedTensors gradient) {
        Network network = architecture.open(1);
        Optimizer optimizer = architecture.optimizer(network.parameters());
        long[] seeds = new long[input.batch()];
        return () -> {
            Arrays.setAll(seeds, i -> seeds[i] + 1);
            network.parameters().zeroGradients();
            network.forward(input, seeds);
            network.accumulateGradients(gradient);
            optimizer.step(RATE);
        };
    }

    private static Runnable discriminator(Size size, DiscriminatorKind kind) {
        DiscriminatorArchitecture architecture =
                Architectures.of(kind, CLASSES, size.channels(), size.width(), size.depth());
        Network network = architecture.open(1);
        DiscriminatorLoss loss = architecture.loss(AdversarialLoss.CROSS_ENTROPY, new long[] {1, 1});
        Optimizer optimizer = architecture.optimizer(network.parameters());
        FloatTensor masks = masks(size, CLASSES);
        NamedTensors real = architecture.inputs().of(masks, randomTensor(1, size, size.channels()));
        NamedTensors synthetic = architecture.inputs().of(masks, randomTensor(2, size, size.channels()));
        return () -> {
            network.parameters().zeroGradients();
            network.accumulateGradients(loss.ofDiscriminator(network.forward(real), masks, true)
                    .gradient()
                    .times(0.5));
            network.accumulateGradients(loss.ofDiscriminator(network.forward(synthetic), masks, false)
                    .gradient()
                    .times(0.5));
            optimizer.step(RATE);
            architecture
                    .inputs()
                    .imageGradient(
                            network,
                            loss.ofGenerator(network.forward(synthetic), masks).gradient(),
                            CLASSES);
        };
    }

    private static FloatTensor randomTensor(int stream, Size size, int channels) {
        CounterRandom random = new CounterRandom(1, stream);
        float[] values = new float[size.batch() * channels * size.side() * size.side()];
        for (int i = 0; i < values.length; i++) {
            values[i] = (float) Math.tanh(random.gaussian(i));
        }
        return FloatTensor.adopt(values, size.batch(), channels, size.side(), size.side());
    }
}
