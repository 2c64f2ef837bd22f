package org.asyndgan.discriminator.attack;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.discriminator.algorithm.LocalSite;
import org.asyndgan.discriminator.algorithm.denoiser.DenoiserGuard;
import org.asyndgan.discriminator.algorithm.denoiser.DenoiserPlan;
import org.asyndgan.discriminator.algorithm.denoiser.DenoiserTraining;
import org.asyndgan.discriminator.algorithm.denoiser.DraftSlice;
import org.asyndgan.discriminator.algorithm.denoiser.SiteDenoiser;
import org.asyndgan.discriminator.algorithm.denoiser.SliceDenoiser;
import org.asyndgan.discriminator.algorithm.outgoing.SharedMasks;
import org.asyndgan.imaging.image.EightBit;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.imaging.image.TrainingSample;
import org.asyndgan.imaging.prepared.SiteDataset;
import org.asyndgan.nn.diffusion.Diffusion;
import org.asyndgan.protocol.BatchId;
import org.asyndgan.protocol.EightBitGradient;
import org.asyndgan.protocol.GeneratorVersion;
import org.asyndgan.protocol.MaskUse;
import org.asyndgan.protocol.NoiseLevel;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.SiteCorrection;
import org.asyndgan.protocol.SyntheticBatch;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The attacks get what a real centre gets, detect a denoiser that has memorised, and find nothing in another. */
@Tag("long")
@Tag("workers")
class DenoiserAttacksTest {

    private static final int SIDE = 16;

    /** Allows 2 * 10 + 64 = 84 answers. */
    private static final RunSettings RUN = RunSettings.DEFAULT.with(
            Map.of("image.size", SIDE, "image.symmetry", "NONE", "draft.unchecked", true, "draft.steps", 10));

    private static final SharedMasks UNSEEN =
            SharedMasks.of(RUN, SiteDataset.of("north", RUN.dataset(), patients(100, 10)), new byte[16]);

    @Test
    void detectsADenoiserThatHasMemorised() {
        DenoiserAttacks attacks = attack(plan(400).with(new DenoiserGuard(5, false)));

        assertThat(attacks.membership())
                .hasSize(3)
                .allSatisfy(attack ->
                        assertThat(attack.auc().value()).as(attack.name()).isGreaterThan(0.9));
        List<DenoiserReconstruction> results = attacks.reconstructions();
        assertThat(results)
                .hasSize(9)
                .allSatisfy(result -> assertThat(gap(result)).isGreaterThan(0.2));
        assertThat(results)
                .map(DenoiserAttacksTest::gap)
                .as("each strength has an effect")
                .doesNotHaveDuplicates();
        // The last three have the strongest guidance, which overshoots an image that is already memorised.
        assertThat(results.subList(0, 6)).allSatisfy(result -> {
            assertThat(gap(result)).isGreaterThan(0.4);
            assertThat(result.errorRatio()).isGreaterThan(1.5);
        });
    }

    @Test
    void findsNothingInADenoiserThatHasLearntNothing() {
        DenoiserAttacks attacks = attack(plan(1));

        assertThat(attacks.membership())
                .allSatisfy(attack -> assertThat(0.5)
                        .isBetween(attack.auc().low(), attack.auc().high()));
        assertThat(attacks.reconstructions())
                .allSatisfy(result -> assertThat(gap(result)).isBetween(-0.1, 0.1));
    }

    @Test
    void reconstructsOnlyAsManySlicesAsTheAnswersAllow() {
        // Four images take 52 answers per batch of 8 slices, so 84 answers cover one batch of the 10 unseen slices.
        assertThat(attack(plan(1)).reconstructions().get(0).correlations().heldOut())
                .hasSize(8);
    }

    @Test
    void getsTheSameBitsAsFromARealSiteUpToTheSameLimit() {
        DenoiserPlan plan = plan(5);
        DenoiserTraining training = DenoiserTraining.completed(plan);
        List<String> ids = plan.masks().ids().subList(0, 8);
        var level = new NoiseLevel(6);
        FloatTensor noisy =
                Diffusion.noise(new SplittableRandom(1), RUN.geometry().draftBatchShape());
        var batch = new SyntheticBatch(
                new BatchId(plan.masks().site(), 0),
                GeneratorVersion.INITIAL,
                ids.stream().map(id -> new MaskUse(id, 0)).toList(),
                EightBit.rounded(noisy.times(1.0 / level.range())),
                Collections.nCopies(ids.size(), level));

        try (var site = new SiteDenoiser();
                SliceDenoiser denoiser = plan.open(training.passed().orElseThrow())) {
            site.load(training);
            List<DraftSlice> slices = denoiser.slices().real(ids);
            var queried = new QueriedDenoiser(RUN, denoiser);

            assertThat(queried.ask(slices, noisy, level))
                    .isEqualTo(EightBitGradient.rounded((SiteCorrection) site.answer(batch))
                            .values());
            for (int answers = 1; answers < 84; answers++) {
                queried.ask(slices, noisy, level);
            }
            assertThatIllegalStateException().isThrownBy(() -> queried.ask(slices, noisy, level));
        }
    }

    private static double gap(DenoiserReconstruction result) {
        return result.correlations().gap();
    }

    private static DenoiserAttacks attack(DenoiserPlan plan) {
        return DenoiserAttacks.of(
                plan, DenoiserTraining.completed(plan).result().orElseThrow(), UNSEEN);
    }

    private static DenoiserPlan plan(int steps) {
        RunSettings run = RUN.with("draft.siteSteps", steps);
        byte[] secret = new byte[16];
        SiteDataset dataset = SiteDataset.of("mercy", run.dataset(), patients(0, 10));
        return LocalSite.denoiserPlan(run, SharedMasks.of(run, dataset, secret), secret);
    }

    private static List<TrainingSample> patients(int first, int count) {
        return IntStream.range(first, first + count)
                .mapToObj(DenoiserAttacksTest::patient)
                .toList();
    }

    /** A rectangle of its own, and a texture that the mask does not explain. */
    private static TrainingSample patient(int number) {
        var random = new SplittableRandom(number);
        int top = random.nextInt(8);
        int left = random.nextInt(8);
        LabelMap labels = LabelMap.generate(SIDE, SIDE, 2, p -> {
            int y = p / SIDE - top;
            int x = p % SIDE - left;
            return y >= 0 && y < 7 && x >= 0 && x < 7 ? 1 : 0;
        });
        double[] cells = random.doubles(8 * 8, -0.4, 0.4).toArray();
        FloatTensor image = FloatTensor.generate(
                p -> 0.8 * labels.at(p) - 0.4 + cells[p / SIDE / 2 * 8 + p % SIDE / 2], 1, SIDE, SIDE);
        return new TrainingSample(image, labels).inEightBits();
    }
}
