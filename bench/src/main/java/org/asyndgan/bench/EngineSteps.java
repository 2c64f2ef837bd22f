package org.asyndgan.bench;

import java.util.Arrays;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.bench.Setting.Size;
import org.asyndgan.nn.architecture.AdversarialLoss;
import org.asyndgan.nn.architecture.DiscriminatorKind;
import org.asyndgan.nn.architecture.DiscriminatorLoss;
import org.asyndgan.nn.architecture.ResnetGenerator;
import org.asyndgan.nn.architecture.ResnetSettings;
import org.asyndgan.nn.architecture.UNet;
import org.asyndgan.nn.architecture.UNetSettings;
import org.asyndgan.nn.backend.Engine;
import org.asyndgan.nn.kernel.CounterRandom;
import org.asyndgan.nn.network.Adam;
import org.asyndgan.nn.network.AdamSettings;
import org.asyndgan.nn.network.Network;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;

/** Training steps on AsynDGAN's engine, using the same calls as the workers. */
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
            case GENERATOR -> {
                var settings = new ResnetSettings(size.channels(), size.channels(), size.width(), size.depth(), 0.5);
                yield trainOn(new ResnetGenerator(settings, 1), AdamSettings.GAN, size, size.channels());
            }
            case DISCRIMINATOR -> discriminator(size, DiscriminatorKind.CLASSWISE_PATCH);
            case PATCH_GAN -> discriminator(size, DiscriminatorKind.PATCH);
            case UNET -> {
                var settings = new UNetSettings(size.channels(), CLASSES, size.width(), size.depth());
                yield trainOn(new UNet(settings, 1), AdamSettings.SUPERVISED, size, CLASSES);
            }
        };
    }

    void step() {
        step.run();
    }

    /** Returns a training step that backpropagates a fixed gradient with this many channels. */
    private static Runnable trainOn(Network network, AdamSettings settings, Size size, int outputs) {
        Adam adam = new Adam(network.parameters(), settings);
        FloatTensor input = randomTensor(1, size, size.channels());
        FloatTensor gradient = randomTensor(2, size, outputs);
        long[] seeds = new long[size.batch()];
        return () -> {
            Arrays.setAll(seeds, i -> seeds[i] + 1);
            network.parameters().zeroGradients();
            network.forward(input, seeds);
            network.accumulateGradients(gradient);
            adam.step(RATE);
        };
    }

    private static Runnable discriminator(Size size, DiscriminatorKind kind) {
        Network network = kind.network(CLASSES, size.channels(), size.width(), size.depth())
                .open(1);
        DiscriminatorLoss loss = kind.loss(AdversarialLoss.LEAST_SQUARES, new long[] {1, 1});
        Adam adam = new Adam(network.parameters(), AdamSettings.GAN);
        int channels = size.channels() + (kind.segments() ? 0 : CLASSES);
        FloatTensor real = randomTensor(1, size, channels);
        FloatTensor synthetic = randomTensor(2, size, channels);
        FloatTensor masks = randomTensor(3, size, CLASSES);
        return () -> {
            network.parameters().zeroGradients();
            network.accumulateGradients(loss.ofDiscriminator(network.forward(real), masks, true)
                    .gradient()
                    .times(0.5));
            network.accumulateGradients(loss.ofDiscriminator(network.forward(synthetic), masks, false)
                    .gradient()
                    .times(0.5));
            adam.step(RATE);
            network.inputGradient(
                    loss.ofGenerator(network.forward(synthetic), masks).gradient());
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
