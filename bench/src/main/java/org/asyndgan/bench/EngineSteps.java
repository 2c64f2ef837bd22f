package org.asyndgan.bench;

import java.util.Arrays;
import java.util.List;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.bench.Setting.Size;
import org.asyndgan.nn.architecture.AdversarialLoss;
import org.asyndgan.nn.architecture.PatchDiscriminator;
import org.asyndgan.nn.architecture.PatchSettings;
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

    private static final AdversarialLoss LOSS = AdversarialLoss.CROSS_ENTROPY;
    private static final double RATE = 2e-4;
    private static final int CLASSES = 2;

    private Runnable step;

    @Setup
    public void open(NetworkBenchmark chosen) {
        Engine.useThreads(chosen.setting.threads());
        System.out.println(Engine.describe());
        Size size = chosen.setting.of(chosen.network);
        step = switch (chosen.network) {
            case GENERATOR -> generator(size);
            case DISCRIMINATOR -> discriminator(size);
            case UNET -> unet(size);
        };
    }

    void step() {
        step.run();
    }

    private static Runnable generator(Size size) {
        Network network = new ResnetGenerator(
                new ResnetSettings(size.channels(), size.channels(), size.width(), size.depth(), 0.5), 1);
        Adam adam = new Adam(network.parameters(), AdamSettings.GAN);
        FloatTensor masks = randomTensor(1, size, size.channels());
        FloatTensor gradient = randomTensor(2, size, size.channels());
        long[] seeds = new long[size.batch()];
        return () -> {
            Arrays.setAll(seeds, i -> seeds[i] + 1);
            network.parameters().zeroGradients();
            network.forward(masks, seeds);
            network.accumulateGradients(gradient);
            adam.step(RATE);
        };
    }

    private static Runnable discriminator(Size size) {
        int channels = size.channels();
        int batch = size.batch();
        Network network = new PatchDiscriminator(new PatchSettings(2 * channels, size.width(), size.depth()), 1);
        Adam adam = new Adam(network.parameters(), AdamSettings.GAN);
        FloatTensor real = randomTensor(1, size, 2 * channels);
        FloatTensor synthetic = randomTensor(2, size, 2 * channels);
        return () -> {
            network.parameters().zeroGradients();
            FloatTensor logits = network.forward(FloatTensor.concatRows(List.of(real, synthetic)));
            network.accumulateGradients(FloatTensor.concatRows(List.of(
                    LOSS.gradient(logits.rows(0, batch), true).times(0.5),
                    LOSS.gradient(logits.rows(batch, 2 * batch), false).times(0.5))));
            adam.step(RATE);
            FloatTensor scores = network.forward(synthetic);
            network.inputGradient(LOSS.generatorGradient(scores)).channels(channels, 2 * channels);
        };
    }

    private static Runnable unet(Size size) {
        Network network = new UNet(new UNetSettings(size.channels(), CLASSES, size.width(), size.depth()), 1);
        Adam adam = new Adam(network.parameters(), AdamSettings.SUPERVISED);
        FloatTensor images = randomTensor(1, size, size.channels());
        FloatTensor gradient = randomTensor(2, size, CLASSES);
        return () -> {
            network.parameters().zeroGradients();
            network.forward(images);
            network.accumulateGradients(gradient);
            adam.step(RATE);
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
