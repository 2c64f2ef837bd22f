package org.asyndgan.lab.attack;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.base.method.AdversarialLoss;
import org.asyndgan.base.method.DiscriminatorKind;
import org.asyndgan.discriminator.algorithm.gradient.AugmentedSample;
import org.asyndgan.discriminator.algorithm.gradient.SiteDiscriminator;
import org.asyndgan.discriminator.algorithm.gradient.WarmUp;
import org.asyndgan.discriminator.algorithm.outgoing.SharedMasks;
import org.asyndgan.discriminator.algorithm.secret.SimulatedSecret;
import org.asyndgan.imaging.image.EightBit;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.imaging.image.TrainingSample;
import org.asyndgan.imaging.prepared.SiteDataset;
import org.asyndgan.imaging.scan.DatasetSettings;
import org.asyndgan.imaging.scan.Modality;
import org.asyndgan.nn.architecture.Architectures;
import org.asyndgan.nn.graph.NamedTensors;
import org.asyndgan.nn.loss.PatchLoss;
import org.asyndgan.nn.network.Adam;
import org.asyndgan.nn.network.AdamSettings;
import org.asyndgan.nn.network.Network;
import org.asyndgan.protocol.MaskUse;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.SiteId;
import org.junit.jupiter.api.Test;

/** The signs of a site's gradients must not reveal its pixels, as those of a paired loss would. */
class GradientSignsTest {

    private static final int SIDE = 16;
    private static final int MEMBERS = 16;
    private static final AdversarialLoss LOSS = AdversarialLoss.LEAST_SQUARES;

    /** Its sites refuse a batch of one image. */
    private static final RunSettings RUN = RunSettings.DEFAULT.with(
            Map.of("batchSize", 2, "image.size", SIDE, "discriminator.kind", "PATCH", "generator.width", 4));

    private static final List<TrainingSample> MEMBER_SAMPLES = samples(1, MEMBERS);

    /** Guessing gets one pixel in 256 right; even an overfitted discriminator reveals little more. */
    @Test
    void aSitesAnswersRevealAlmostNoPixels() {
        SiteDataset dataset = SiteDataset.of("mercy", DatasetSettings.resized(SIDE, Modality.GREY), MEMBER_SAMPLES);
        SharedMasks masks = SharedMasks.of(RUN, dataset, SimulatedSecret.of(1, new SiteId("mercy")));
        try (Network network =
                Architectures.of(DiscriminatorKind.PATCH, 2, 1, 16, 1).open(5)) {
            train(network);
            var site = new SiteDiscriminator(
                    RUN.with("steps", 1_000_000_000L),
                    network,
                    QueriedSite.frozenAfter(0, new Adam(network.parameters(), AdamSettings.GAN)),
                    masks,
                    step -> Collections.nCopies(2, AugmentedSample.unchanged(MEMBER_SAMPLES.get(0))),
                    new WarmUp(0, step -> null));

            long revealed = IntStream.range(0, 4)
                    .mapToLong(member -> revealedPixels(site, member))
                    .sum();

            assertThat(revealed / (4.0 * SIDE * SIDE)).isLessThan(0.03);
        }
    }

    private static long revealedPixels(SiteDiscriminator site, int member) {
        var mask = new MaskUse(site.masks().idsOfCases().get(member).get(0), 0);
        byte[] truth = EightBit.encode(MEMBER_SAMPLES.get(member).image());
        byte[] rebuilt = PixelBisection.rebuild(truth.length, guess -> {
            FloatTensor image = EightBit.decode(guess, 1, SIDE, SIDE);
            FloatTensor gradient = QueriedSite.ask(site, List.of(mask, mask), List.of(image, image))
                    .values();
            return p -> gradient.at(p) < 0;
        });
        return IntStream.range(0, truth.length)
                .filter(p -> rebuilt[p] == truth[p])
                .count();
    }

    /** The sign of an L1 loss's gradient is that of synthetic minus real: what the reference code sends. */
    @Test
    void thePairedLossWouldGiveEveryPixelAway() {
        float[] real = MEMBER_SAMPLES.get(0).image().toArray();
        byte[] truth = new byte[real.length];
        for (int i = 0; i < truth.length; i++) {
            truth[i] = (byte) Math.round((real[i] + 1) * 127.5f);
        }

        byte[] rebuilt = PixelBisection.rebuild(truth.length, guess -> i -> {
            int gradientOfL1 = Integer.signum(Byte.toUnsignedInt(guess[i]) - Byte.toUnsignedInt(truth[i]));
            return gradientOfL1 < 0;
        });

        assertThat(rebuilt).isEqualTo(truth);
    }

    /** Trains with the members as real images, and fresh ones from the same distribution as synthetic images. */
    private static void train(Network network) {
        Adam adam = new Adam(network.parameters(), AdamSettings.GAN);
        FloatTensor real = inputs(MEMBER_SAMPLES);
        for (int step = 0; step < 200; step++) {
            FloatTensor fake = inputs(samples(100 + step, MEMBERS));
            network.parameters().zeroGradients();
            FloatTensor logits = network.forward(FloatTensor.concatRows(List.of(real, fake)));
            network.accumulateGradients(FloatTensor.concatRows(List.of(
                    gradient(logits.rows(0, MEMBERS), true), gradient(logits.rows(MEMBERS, 2 * MEMBERS), false))));
            adam.step(3e-3);
        }
    }

    private static FloatTensor gradient(FloatTensor logits, boolean real) {
        return new PatchLoss(LOSS)
                .ofDiscriminator(NamedTensors.of(PatchLoss.PATCHES, logits), FloatTensor.zeros(0), real)
                .gradient()
                .get(PatchLoss.PATCHES);
    }

    private static FloatTensor inputs(List<TrainingSample> samples) {
        List<FloatTensor> rows = new ArrayList<>();
        for (TrainingSample sample : samples) {
            FloatTensor both = FloatTensor.concatChannels(row(sample.labels().oneHot()), row(sample.image()));
            rows.add(both);
        }
        return FloatTensor.concatRows(rows);
    }

    private static FloatTensor row(FloatTensor one) {
        return one.reshape(1, one.dim(0), one.dim(1), one.dim(2));
    }

    /** Noise under one mask. */
    private static List<TrainingSample> samples(long seed, int count) {
        SplittableRandom random = new SplittableRandom(seed);
        byte[] labels = new byte[SIDE * SIDE];
        Arrays.fill(labels, 0, labels.length / 2, (byte) 1);
        List<TrainingSample> samples = new ArrayList<>();
        for (int sample = 0; sample < count; sample++) {
            float[] image = new float[SIDE * SIDE];
            for (int i = 0; i < image.length; i++) {
                image[i] = random.nextInt(256) / 127.5f - 1;
            }
            samples.add(
                    new TrainingSample(FloatTensor.adopt(image, 1, SIDE, SIDE), LabelMap.of(SIDE, SIDE, 2, labels)));
        }
        return samples;
    }
}
