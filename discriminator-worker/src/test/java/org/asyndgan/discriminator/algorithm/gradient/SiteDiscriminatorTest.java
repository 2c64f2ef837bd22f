package org.asyndgan.discriminator.algorithm.gradient;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.asyndgan.discriminator.algorithm.gradient.TinySite.RUN;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.discriminator.algorithm.LocalSite;
import org.asyndgan.discriminator.algorithm.secret.SimulatedSecret;
import org.asyndgan.fixture.TinySites;
import org.asyndgan.imaging.prepared.SiteDataset;
import org.asyndgan.nn.network.AdamState;
import org.asyndgan.nn.network.Optimizer;
import org.asyndgan.protocol.BatchId;
import org.asyndgan.protocol.GeneratorVersion;
import org.asyndgan.protocol.MaskUse;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.SiteCorrection;
import org.asyndgan.protocol.SiteRefusal;
import org.asyndgan.protocol.SyntheticBatch;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SiteDiscriminatorTest {

    private static final FloatTensor GREY = FloatTensor.zeros(1, 1, 8, 8);

    private TinySite site;
    private SiteDiscriminator discriminator;

    @BeforeEach
    void openSite(@TempDir Path root) {
        site = new TinySite(root);
        discriminator = site.discriminator(RUN);
    }

    @Test
    void refusesAMaskThatItHasNotShared() {
        var batch = new SyntheticBatch(
                site.batch(0).id(), GeneratorVersion.INITIAL, List.of(new MaskUse("foreign", 0)), GREY);

        assertThat(refusal(batch)).isEqualTo("names a mask that this site has not shared");
    }

    @Test
    void refusesImagesOfAnotherSize() {
        assertThat(refusal(site.batch(GeneratorVersion.INITIAL, FloatTensor.zeros(1, 1, 4, 4))))
                .endsWith("but the run's are [1, 1, 8, 8]");
    }

    @Test
    void refusesABatchOfOneIfTheRunHasFour() {
        discriminator = site.discriminator(RUN.with("batchSize", 4));

        assertThat(refusal(site.batch(0))).endsWith("but the run's are [4, 1, 8, 8]");
    }

    @Test
    void refusesImagesThatAreNotFinite() {
        assertThat(refusal(site.batch(GeneratorVersion.INITIAL, GREY.times(Double.NaN))))
                .isEqualTo("has images that are not finite");
    }

    @Test
    void refusesAStepAtWhichItsLearningRateWouldBeZero() {
        assertThat(refusal(site.batch(10))).contains("from step 10", "ends at step 10");
    }

    @Test
    void refusesAStepThatGoesBackAlsoAfterARestart() {
        SiteDiscriminator before = site.discriminator(RUN);
        before.answer(site.batch(9));
        discriminator.restore(before.snapshot());

        assertThat(refusal(site.batch(0))).isEqualTo("goes back from step 9 to step 0");
    }

    @Test
    void theStepThatABatchClaimsChangesNothing() {
        assertThat(afterOneBatchOf(0)).isEqualTo(afterOneBatchOf(9));
    }

    @Test
    void itsLearningRateFollowsItsOwnAnswersDownToTheFloor() {
        RecordedRates rates = new RecordedRates();
        // The site has a quarter of the images, and so expects 10 of the refiner's 40 steps.
        RunSettings shared = RUN.with(Map.of(
                "mode",
                "ASYNC",
                "steps",
                45,
                "draft.steps",
                5,
                "discriminator.totalWeight",
                4 * discriminator.masks().images()));
        discriminator = site.discriminator(shared, network -> rates);

        for (int answer = 0; answer < 12; answer++) {
            discriminator.answer(site.batch(0));
        }

        // 3 steps of warm-up and 5 answers at 0.02; then linearly to 0 at answer 10, were it not for the floor.
        assertThat(rates.rates.stream().mapToDouble(rate -> rate).toArray())
                .containsExactly(
                        new double[] {.02, .02, .02, .02, .02, .02, .02, .02, .02, .016, .012, .008, .004, 1e-4, 1e-4},
                        within(1e-12));
    }

    @Test
    void initialWeightsFollowFromTheSecretAndTheRun(@TempDir Path root) {
        RunSettings run = RunSettings.DEFAULT.with("image.size", 16).with("discriminator.width", 4);
        SiteDataset dataset = TinySites.read(TinySites.in(root, "mercy").get(0), 16);
        byte[] secret = SimulatedSecret.of(99, TinySite.MERCY);
        byte[] simulated = SimulatedSecret.of(run.seed(), TinySite.MERCY);
        RunSettings renamed = run.with("name", "other");

        assertThat(initialWeights(run, dataset, secret))
                .isEqualTo(initialWeights(run, dataset, secret))
                .isNotEqualTo(initialWeights(renamed, dataset, secret))
                .isNotEqualTo(initialWeights(run, dataset, simulated));
        assertThat(initialWeights(run, dataset, simulated)).isEqualTo(initialWeights(renamed, dataset, simulated));
    }

    @ParameterizedTest
    @CsvSource({"128, 120, true", "64, 128, true", "128, 128, false"})
    void theCentreCannotTurnOffTheAugmentationOfSmallImages(
            int nativeSize, int size, boolean isEnforced, @TempDir Path root) throws IOException {
        TinySites.write(root.resolve("mercy/images/a.png"), nativeSize, nativeSize, (y, x) -> x + y);
        TinySites.write(root.resolve("mercy/labels/a.png"), nativeSize, nativeSize, (y, x) -> x < y ? 255 : 0);
        RunSettings run =
                RunSettings.DEFAULT.with(Map.of("image.size", size, "image.patch", 16, "discriminator.width", 4));
        SiteDataset dataset = TinySites.read(root.resolve("mercy"), size);

        SiteCorrection augmented = firstAnswer(run.with("discriminator.augmented", true), dataset);

        assertThat(firstAnswer(run, dataset).equals(augmented)).isEqualTo(isEnforced);
    }

    private static SiteCorrection firstAnswer(RunSettings run, SiteDataset dataset) {
        try (LocalSite local = LocalSite.of(run, dataset)) {
            List<MaskUse> masks = List.of(new MaskUse(local.masks().ids().get(0), 0));
            var batch = new SyntheticBatch(
                    new BatchId(TinySite.MERCY, 0),
                    GeneratorVersion.INITIAL,
                    masks,
                    FloatTensor.zeros(run.geometry().batchShape()));
            return (SiteCorrection) local.discriminator().answer(batch);
        }
    }

    private static float[] initialWeights(RunSettings run, SiteDataset dataset, byte[] secret) {
        try (LocalSite local = LocalSite.of(run, dataset, secret)) {
            return TinySite.weights(local.discriminator());
        }
    }

    /** The loss is quadratic in the images, so central differences are exact; D is not updated. */
    @Test
    void returnsTheGradientOfTheUnaugmentedImages() {
        for (int pixel = 0; pixel < 64; pixel += 9) {
            for (int before = 0; before < 8; before++) {
                double up = answerAfter(before, pixel, 0.5f).report().adversarialLoss();
                double down = answerAfter(before, pixel, -0.5f).report().adversarialLoss();

                assertThat((double) answerAfter(before, pixel, 0).values().at(pixel))
                        .isCloseTo(up - down, within(1e-6));
            }
        }
    }

    @Test
    void learnsFromAugmentedImages() {
        SiteDiscriminator changed = site.discriminator(RUN.with("discriminator.augmented", true));
        for (int step = 0; step < 8; step++) {
            changed.answer(site.batch(step));
            discriminator.answer(site.batch(step));
        }

        assertThat(TinySite.weights(changed)).isNotEqualTo(TinySite.weights(discriminator));
    }

    /** With the default network, which must keep no state of the early pass. */
    @Test
    void givesTheSameBitsWhetherItLearnsAheadOrNot(@TempDir Path root) {
        RunSettings run = RunSettings.DEFAULT.with("image.size", 16).with("discriminator.width", 4);
        SiteDataset dataset = TinySites.read(TinySites.in(root, "mercy").get(0), 16);
        try (LocalSite early = LocalSite.of(run, dataset);
                LocalSite late = LocalSite.of(run, dataset)) {
            List<MaskUse> uses = List.of(new MaskUse(early.masks().ids().get(0), 0));
            var batch = new SyntheticBatch(
                    site.batch(0).id(), GeneratorVersion.INITIAL, uses, FloatTensor.zeros(1, 1, 16, 16));
            for (int step = 0; step < 3; step++) {
                early.discriminator().learnAhead();

                assertThat(TinySite.weights(early.discriminator())).isEqualTo(TinySite.weights(late.discriminator()));
                assertThat(((SiteCorrection) early.discriminator().answer(batch)).values())
                        .isEqualTo(((SiteCorrection) late.discriminator().answer(batch)).values());
            }
        }
    }

    private String refusal(SyntheticBatch batch) {
        float[] before = TinySite.weights(discriminator);
        SiteRefusal refusal = (SiteRefusal) discriminator.answer(batch);
        assertThat(refusal.batch()).isEqualTo(batch.id());
        assertThat(TinySite.weights(discriminator)).isEqualTo(before);
        return refusal.reason();
    }

    private float[] afterOneBatchOf(long step) {
        SiteDiscriminator fresh = site.discriminator(RUN);
        fresh.answer(site.batch(new GeneratorVersion(1, step), GREY));
        return TinySite.weights(fresh);
    }

    /** Each step shows the image in another way. */
    private SiteCorrection answerAfter(int steps, int pixel, float shift) {
        SiteDiscriminator fresh =
                site.discriminator(RUN.with("discriminator.augmented", true), network -> new RecordedRates());
        float[] pixels = new float[64];
        for (int i = 0; i < pixels.length; i++) {
            pixels[i] = (i * 37 % 64) / 32f - 1;
        }
        pixels[pixel] += shift;
        SyntheticBatch batch = site.batch(GeneratorVersion.INITIAL, FloatTensor.adopt(pixels, 1, 1, 8, 8));
        for (int step = 0; step < steps; step++) {
            fresh.answer(batch);
        }
        return (SiteCorrection) fresh.answer(batch);
    }

    /** An optimiser that records its learning rates and changes nothing. */
    private static final class RecordedRates implements Optimizer {

        private final List<Double> rates = new ArrayList<>();

        @Override
        public void step(double learningRate) {
            rates.add(learningRate);
        }

        @Override
        public AdamState state() {
            throw new UnsupportedOperationException();
        }

        @Override
        public void restore(AdamState state) {
            throw new UnsupportedOperationException();
        }
    }
}
