package org.asyndgan.cli.attack;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.discriminator.algorithm.outgoing.SharedMasks;
import org.asyndgan.discriminator.algorithm.privacy.SimulatedSecret;
import org.asyndgan.generator.algorithm.image.CaseRenderer;
import org.asyndgan.generator.algorithm.image.DraftStyle;
import org.asyndgan.generator.algorithm.image.Style;
import org.asyndgan.imaging.dataset.DatasetSettings;
import org.asyndgan.imaging.dataset.Modality;
import org.asyndgan.imaging.dataset.SiteDataset;
import org.asyndgan.imaging.dataset.TrainingSample;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.nn.architecture.DiscriminatorKind;
import org.asyndgan.nn.graph.NamedTensors;
import org.asyndgan.nn.loss.AdversarialLoss;
import org.asyndgan.nn.loss.PatchLoss;
import org.asyndgan.nn.network.Adam;
import org.asyndgan.nn.network.AdamSettings;
import org.asyndgan.nn.network.Network;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.SiteId;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The attacks must detect a known leak, and find nothing without one. */
class PrivacyAuditTest {

    private static final int SIDE = 16;
    private static final int MEMBERS = 16;
    private static final AdversarialLoss LOSS = AdversarialLoss.LEAST_SQUARES;

    /** Its sites refuse a batch of one image. */
    private static final RunSettings RUN = RunSettings.DEFAULT.with(
            Map.of("batchSize", 2, "image.size", SIDE, "discriminator.kind", "PATCH", "generator.width", 4));

    /** Members and non-members share one distribution, so only training distinguishes them. */
    private static final List<TrainingSample> MEMBER_SAMPLES = samples(1, MEMBERS);

    private static final List<TrainingSample> NON_MEMBER_SAMPLES = samples(2, MEMBERS);

    /** Weights of a discriminator that has memorised the members. */
    private static float[] byHeart;

    private Network network;

    @BeforeAll
    static void overfit() {
        try (Network overfitted = untrained()) {
            train(overfitted);
            byHeart = overfitted.parameters().values();
        }
    }

    @BeforeEach
    void openNetwork() {
        network = untrained();
    }

    private static Network untrained() {
        return DiscriminatorKind.PATCH.architecture(2, 1, 16, 1).open(5);
    }

    @AfterEach
    void closeNetwork() {
        network.close();
    }

    @Test
    void detectsAnOverfittedDiscriminator() {
        network.parameters().assign(byHeart);

        Attack attack = PrivacyAudit.byDiscriminator(site());

        assertThat(attack.auc().value()).isGreaterThan(0.9);
        assertThat(attack.auc().low()).isGreaterThan(0.8);
        assertThat(holdsHalf(attack.controlAuc())).isTrue();
    }

    @Test
    void aCuriousGeneratorDetectsAnOverfittedDiscriminator() {
        network.parameters().assign(byHeart);

        // All masks are equal, so only the images can reveal membership.
        List<Attack> attacks = curious().membership();

        for (Attack attack : List.of(attacks.get(0), attacks.get(2))) {
            assertThat(attack.auc().value()).isGreaterThan(0.8);
            assertThat(attack.auc().low()).isGreaterThan(0.6);
        }
    }

    @Test
    void findsNothingInADiscriminatorThatHasLearntNothing() {
        assertThat(holdsHalf(PrivacyAudit.byDiscriminator(site()).auc())).isTrue();
        assertThat(holdsHalf(curious().membership().get(0).auc())).isTrue();
    }

    @Test
    void queriesLeaveTheDiscriminatorUnchanged() {
        network.parameters().assign(byHeart);

        curious().membership();

        assertThat(network.parameters().values()).containsExactly(byHeart);
    }

    /** Guessing gets one pixel in 256 right; even an overfitted discriminator reveals little more. */
    @Test
    void aSitesAnswersRevealAlmostNoPixels() {
        network.parameters().assign(byHeart);

        Hits pixels = curious().pixels();

        assertThat(pixels.trials()).isEqualTo(4L * SIDE * SIDE);
        assertThat(pixels.share()).isLessThan(0.03);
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

    @Test
    void reportsEveryAttackAndFindsNothingInAnUntrainedGenerator() {
        try (CaseRenderer generator = CaseRenderer.open(RUN.withoutDraft())) {
            PrivacyAudit audit = PrivacyAudit.of(
                    site(),
                    generator,
                    new Style(site().masks().site(), false, DraftStyle.NONE),
                    0,
                    run -> dataset(),
                    attack -> {});

            assertThat(audit.membership()).hasSize(7);
            assertThat(holdsHalf(audit.membership().get(0).auc())).isTrue();
            // All masks are equal, so only the order of the queries could single one out.
            assertThat(audit.other().get(0).share()).isLessThan(0.4);
            assertThat(PrivacyAudit.page(
                            "a<b",
                            List.of(audit),
                            List.of(Attack.of("body", List.of(1, 2, 3, 4), List.of(0, 2), score -> score))))
                    .contains(
                            "run a&lt;b",
                            "<h2>mercy</h2>",
                            "synthetic data, density ratio",
                            "<td>body</td><td>0.813 (",
                            "<svg");
        }
    }

    private static boolean holdsHalf(Roc.Estimate auc) {
        return auc.low() <= 0.5 && auc.high() >= 0.5;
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

    private CuriousGenerator curious() {
        return new CuriousGenerator(site());
    }

    private AuditedSite site() {
        byte[] secret = SimulatedSecret.of(1, new SiteId("mercy"));
        SharedMasks masks = SharedMasks.of(RUN, dataset(), secret);
        return new AuditedSite(RUN, dataset(), NON_MEMBER_SAMPLES, false, masks, network);
    }

    private SiteDataset dataset() {
        return SiteDataset.of("mercy", DatasetSettings.resized(SIDE, Modality.GREY), MEMBER_SAMPLES);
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
