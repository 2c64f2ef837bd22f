package org.asyndgan.nn.network;

import java.util.Arrays;
import java.util.List;
import org.asyndgan.base.CounterRandom;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.base.method.AdversarialLoss;
import org.asyndgan.base.method.DiscriminatorKind;
import org.asyndgan.base.method.GeneratorKind;
import org.asyndgan.nn.architecture.Architectures;
import org.asyndgan.nn.architecture.UNet;
import org.asyndgan.nn.graph.NamedTensors;
import org.asyndgan.nn.loss.MarginalLoss;
import org.asyndgan.nn.loss.PatchLoss;

/**
 * Twenty steps of everything that trains: a generator with dropout against a discriminator, and a
 * U-Net on the generated images. Prints the hash codes when run as a standalone program.
 */
public final class TrainingRun {

    private static final int STEPS = 20;
    private static final double RATE = 2e-4;

    private TrainingRun() {}

    public static void main(String[] arguments) {
        System.out.println(hashCodes());
    }

    /** Hash codes of the weights of G, D and U-Net, such as {@code 1a2b3c4d-…-…}. */
    static String hashCodes() {
        try (var g = Architectures.of(GeneratorKind.TRANSPOSED, 1, 0, 1, 8, 2, 0.5)
                        .open(1);
                var d = Architectures.of(DiscriminatorKind.PATCH, 1, 1, 16, 2).open(2);
                var u = new UNet(1, 2, 8, 2).open(3)) {
            var adamOfG = new Adam(g.parameters(), AdamSettings.GAN);
            var adamOfD = new Adam(d.parameters(), AdamSettings.GAN);
            var adamOfU = new Adam(u.parameters(), AdamSettings.SUPERVISED);
            for (int step = 0; step < STEPS; step++) {
                FloatTensor masks = randomTensor(2L * step, 1 + step % 3);
                FloatTensor real = randomTensor(2L * step + 1, 1 + step % 3);
                long[] seeds = new long[masks.dim(0)];
                Arrays.setAll(seeds, i -> 31L * i + 7);
                FloatTensor images = g.forward(masks, seeds);
                learn(d, FloatTensor.concatChannels(masks, real), true);
                learn(d, FloatTensor.concatChannels(masks, images), false);
                stepAndClear(adamOfD, d);
                FloatTensor logits = d.forward(FloatTensor.concatChannels(masks, images));
                g.accumulateGradients(d.inputGradient(gradient(logits, true)).channels(1, 2));
                stepAndClear(adamOfG, g);
                segment(u, images, masks);
                stepAndClear(adamOfU, u);
            }
            return String.format(
                    "%08x-%08x-%08x",
                    Arrays.hashCode(g.parameters().values()),
                    Arrays.hashCode(d.parameters().values()),
                    Arrays.hashCode(u.parameters().values()));
        }
    }

    private static void learn(Network d, FloatTensor samples, boolean real) {
        d.accumulateGradients(gradient(d.forward(samples), real));
    }

    private static FloatTensor gradient(FloatTensor logits, boolean real) {
        return new PatchLoss(AdversarialLoss.CROSS_ENTROPY)
                .ofDiscriminator(NamedTensors.of(PatchLoss.PATCHES, logits), FloatTensor.zeros(0), real)
                .gradient()
                .get(PatchLoss.PATCHES);
    }

    private static void segment(Network u, FloatTensor images, FloatTensor masks) {
        int[] classes = new int[masks.size()];
        for (int i = 0; i < classes.length; i++) {
            classes[i] = masks.at(i) > 0 ? 1 : 0;
        }
        u.accumulateGradients(
                MarginalLoss.evaluate(u.forward(images), classes, List.of()).gradient());
    }

    private static void stepAndClear(Adam adam, Network network) {
        adam.step(RATE);
        network.parameters().zeroGradients();
    }

    private static FloatTensor randomTensor(long stream, int rows) {
        var random = new CounterRandom(9, stream);
        float[] values = new float[rows * 32 * 32];
        for (int i = 0; i < values.length; i++) {
            values[i] = (float) Math.tanh(random.gaussian(i));
        }
        return FloatTensor.adopt(values, rows, 1, 32, 32);
    }
}
