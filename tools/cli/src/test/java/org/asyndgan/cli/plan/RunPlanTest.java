package org.asyndgan.cli.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import java.awt.image.BufferedImage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.Set;
import javax.imageio.ImageIO;
import org.asyndgan.imaging.volume.Plane;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.RunSettings.DraftSettings;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RunPlanTest {

    private static final double PIXELS = 64 * 64;

    /** At 64 x 64 pixels the generator takes 0.09 s per step with overhead, a discriminator 0.03 s, a U-Net nothing. */
    private static final StepTimes TIMES = new StepTimes(0, 0.06 / PIXELS, 0.02 / 1.5 / PIXELS, 0, 0, 0);

    private static final Overheads ONLY_START = new Overheads(60, 0, 0, 0, 0, 0, 0);
    private static final RunForecast.Images NO_IMAGES = new RunForecast.Images(0, 0, 0);

    private static final RunForecast TWO_CORES = forecast(TIMES, 0, 5, 1, 2);

    /** As {@link #TIMES}, and at 64 x 64 pixels a denoiser of width 32 takes 0.08 s to answer and 0.24 s to train on 8 images. */
    private static final RunForecast WITH_DRAFT = forecast(
            new StepTimes(0, 0.06 / PIXELS, 0.02 / 1.5 / PIXELS, 0, 0.01 / 1.4 / PIXELS, 0.03 / 1.4 / PIXELS),
            3,
            5,
            1,
            2);

    private static final RunSettings ASYNC = RunSettings.DEFAULT;
    private static final RunSettings SYNC = ASYNC.with("mode", "SYNC");
    private static final LocalSettings PLAIN = new LocalSettings("data", List.of(), true, Map.of());
    private static final LocalSettings PRIVATE =
            new LocalSettings("data", List.of(), true, Map.of(LocalSettings.EPSILON, "8"));

    @Test
    void choosesTheLargestPatchThatAllowsTheDefaultStepsAndKeepsTheGeometry() {
        RunForecast freeDraft = forecast(TIMES, 3, 5, 1, 2);
        RunSettings large = ASYNC.with("image.size", 512);

        // 9200 refiner steps of 0.09 s take 14 minutes at 64 x 64 pixels, 31 at 96 x 96 and 55 at 128 x 128.
        assertThat(List.of(0.001, 0.5, 0.7, 1.1))
                .map(hours -> plan(hours).withSchedule(large, 512, freeDraft, any -> true))
                .allMatch(run -> run.dataset().equals(large.dataset()))
                .map(RunSettings::patchSize)
                .containsExactly(64, 64, 96, 128);
    }

    @Test
    void takesFewerStepsIfTheSmallestPatchesTakeTooLong() {
        assertThat(chosen(plan(0.066666), ASYNC, 64)).isEqualTo("64, 1999");
        assertThat(chosen(plan(0.001), ASYNC, 64)).isEqualTo("64, 1000");
    }

    @Test
    void takesNoLargerPatchThanImagesOrNetworksNeed() {
        assertThat(chosen(plan(100), ASYNC, 100)).startsWith("96,");
        assertThat(chosen(plan(100), ASYNC, 55)).startsWith("48,");
        assertThat(chosen(plan(100), ASYNC, 16)).startsWith("16,");
    }

    @Test
    void keepsExplicitSettings() {
        assertThat(chosen(plan(100, "image.patch"), ASYNC.with("image.patch", 256), 512))
                .startsWith("256,");
        assertThat(chosen(plan(0.7, "steps"), ASYNC.with("steps", 20_000), 128)).isEqualTo("64, 20000");
    }

    @Test
    void estimatesEveryStageOfARunWithADraft() {
        RunSettings run = ASYNC.with(
                Map.of("steps", 3800, "draft.steps", 800, "draft.siteSteps", 1000, "generator.samples", 100));

        // Three sites share two cores.
        assertThat(WITH_DRAFT.siteTraining(run)).isCloseTo(1000 * 0.24 * 1.5, within(1e-6));
        assertThat(WITH_DRAFT.draftStep(run)).isCloseTo(2 * 0.24, within(1e-9));
        assertThat(WITH_DRAFT.draftStep(run.with("mode", "SYNC"))).isCloseTo(3 * 2 * 0.24 + 2 * 0.08, within(1e-9));
        // A refiner step needs two passes of the draft network, and a sample twelve.
        assertThat(WITH_DRAFT.generator(run)).isCloseTo(360 + 800 * 0.48 + 3000 * 0.11 + 100 * 0.12, within(1e-6));
    }

    @Test
    void countsTheWorkOutsideTheTrainingSteps() {
        RunSettings run = ASYNC.with(Map.of("steps", 3800, "draft.steps", 800, "generator.samples", 100));
        var overheads = new Overheads(60, 0.1 / PIXELS, 0.2 / PIXELS, 0.01, 0.001 / PIXELS, 100, 1000);
        var images = new RunForecast.Images(400, 0, 100);
        var forecast = new RunForecast(WITH_DRAFT.times(), overheads, 3, 3, 5, 1, 2, images);

        double loading = 500 * 0.1;
        double warmUpAndCheck = 1.5 * (100 * 0.03 + 1000 * 0.01);
        double answers = 800 * (0.01 + 8 * 0.001) + 3000 * (0.01 + 0.001);
        double masks = 100 * 0.2;
        assertThat(forecast.seconds(run) - WITH_DRAFT.seconds(run))
                .isCloseTo(loading + warmUpAndCheck + answers + masks, within(1e-6));
    }

    @Test
    void countsTheValidationAndTheScoringOfLargePictures() {
        RunSettings run = ASYNC.with(Map.of("image.size", 512, "image.patch", 64, "image.symmetry", "DIHEDRAL"));
        var times = new StepTimes(0, 0, 0, 0.1 / (128 * 128), 0, 0);
        var forecast = new RunForecast(times, ONLY_START, 3, 0, 1, 1, 2, new RunForecast.Images(0, 5, 10));

        // A window takes 0.045 s. There are 20 validations on 2 tiles per image, and 7 x 7 windows in 4 flips per test
        // image.
        assertThat(forecast.uNet(run)).isCloseTo(1000 * 16 * 0.12 + (20 * 2 * 5 + 10 * 49 * 4) * 0.045, within(1e-6));
    }

    @Test
    void saysAtTheStartWhetherTheBudgetCanBeKept() {
        assertThat(time(plan(0.5), WITH_DRAFT)).isEqualTo("This run will take about 30 minutes on 2 cores");
        assertThat(time(plan(0.02), WITH_DRAFT)).contains("cannot keep to --hours 0.02", "4 minutes", "--no-baselines");
        assertThat(time(plan(100), WITH_DRAFT)).contains("will not use all of --hours 100");
    }

    @Test
    void givesUpTheCombinedUNetsShortlyAfterTheBudget() {
        assertThat(plan(1).deadline(Instant.EPOCH)).contains(Instant.EPOCH.plusSeconds(3960));
        assertThat(new RunPlan(Set.of(), OptionalDouble.empty(), PLAIN).deadline(Instant.EPOCH))
                .isEmpty();
    }

    @Test
    void aLargerBudgetBuysLongerTrainingAndAWiderLargerDraft() {
        assertThat(draft(plan(0.01), ASYNC, 128)).isEqualTo(new DraftSettings(32, 16, 240, 300));
        // 60 s and 1.074 s per site step: 0.36 at the sites, 0.384 for the draft and 0.33 for the refiner.
        assertThat(draft(plan(0.32), ASYNC, 128)).isEqualTo(new DraftSettings(64, 32, 800, 1000));
        assertThat(draft(plan(0.3), ASYNC, 128)).isEqualTo(new DraftSettings(64, 16, 960, 1200));
        assertThat(draft(plan(0.15), ASYNC, 128)).isEqualTo(new DraftSettings(32, 16, 800, 1000));
        assertThat(draft(plan(100), ASYNC, 128)).isEqualTo(new DraftSettings(128, 64, 8000, 10_000));
    }

    @Test
    void timeThatIsTooShortForALargerDraftLengthensTheSmallerOne() {
        for (double hours : new double[] {0.08, 0.1, 0.15, 0.25, 0.8, 1.5}) {
            RunSettings run = plan(hours).withSchedule(ASYNC.with("image.size", 128), 64, WITH_DRAFT, any -> true);

            // The refiner has 3 steps for each of a site's, and what was too little for 100 more of those.
            double perSiteStep = (double) (run.steps() - run.draftSteps()) / run.denoiserSteps();
            assertThat(perSiteStep).as("--hours %s", hours).isBetween(3.0, 5.0);
        }
    }

    @Test
    void aDraftThatTakesASixthOfAllStepsKeepsToTheBudget() {
        RunSettings run =
                plan(0.17, "draft.steps").withSchedule(ASYNC.with("image.size", 128), 64, WITH_DRAFT, any -> true);

        assertThat(WITH_DRAFT.seconds(run)).isLessThanOrEqualTo(0.17 * 3600);
    }

    @Test
    void withoutABudgetTheDraftKeepsTheStandardShape() {
        RunPlan plan = new RunPlan(Set.of(), OptionalDouble.empty(), PLAIN);

        assertThat(draft(plan, ASYNC, 64)).isEqualTo(new DraftSettings(64, 32, 1200, 1500));
        assertThat(draft(plan, SYNC, 64)).isEqualTo(new DraftSettings(64, 32, 400, 1500));
    }

    @Test
    void theStagesFillTheBudget() {
        for (RunSettings requested : List.of(ASYNC, SYNC)) {
            for (double hours : new double[] {0.2, 0.5, 1, 3}) {
                RunSettings run = plan(hours).withSchedule(requested, 128, WITH_DRAFT, any -> true);

                assertThat(WITH_DRAFT.seconds(run)).isBetween(hours * 3600 - 2, hours * 3600);
            }
        }
    }

    @Test
    void theDraftFitsTheImageTheMemoryAndInitialWeights() {
        var pretrained = new LocalSettings("data", List.of(), true, Map.of(LocalSettings.INITIAL_WEIGHTS, "weights"));

        assertThat(draft(plan(100), ASYNC, 56).size()).isEqualTo(48);
        assertThat(plan(100)
                        .withSchedule(ASYNC.with("image.size", 128), 128, WITH_DRAFT, run -> run.draftSize() <= 64)
                        .draft())
                .isEqualTo(new DraftSettings(64, 48, 8000, 10_000));
        assertThat(draft(new RunPlan(Set.of(), OptionalDouble.of(100), pretrained), ASYNC, 128))
                .isEqualTo(new DraftSettings(64, 32, 8000, 10_000));
    }

    @Test
    void keepsExplicitDraftSettings() {
        RunSettings longDraft = plan(0.01, "draft.steps", "draft.width")
                .withSchedule(SYNC.with(Map.of("draft.steps", 9000, "draft.width", 40)), 64, WITH_DRAFT, any -> true);
        RunSettings fewSteps = plan(1, "steps").withSchedule(SYNC.with("steps", 12), 64, WITH_DRAFT, any -> true);

        assertThat(longDraft.draft()).isEqualTo(new DraftSettings(32, 40, 9000, 300));
        assertThat(longDraft.steps()).isEqualTo(9000 + 360);
        assertThat(fewSteps.draftSteps()).isEqualTo(2);
        assertThat(fewSteps.steps()).isEqualTo(12);
    }

    @Test
    void aLargeFederationGetsEnoughAnswersFromEachSite() {
        RunSettings run = DraftSchedule.DEFAULT.applyTo(ASYNC, path -> false, 300);

        assertThat(run.draftSteps()).isEqualTo(300 * 48);
        assertThat(run.steps()).isEqualTo(300 * 48 + 4500);
    }

    @Test
    void saysBeforehandIfNoSiteCanHaveADenoiser(@TempDir Path runs) {
        var local = new LocalSettings("../../samples/nuclei", List.of(), true, PRIVATE.properties());
        LocalData data = LocalData.of(local, RunFolder.create(runs, "run"), Plane.NONE);
        List<String> notes = new ArrayList<>();

        new RunPlan(Set.of("image.size", "steps"), OptionalDouble.empty(), local).settle(SYNC, data, notes::add);

        assertThat(notes).anyMatch(note -> note.startsWith("No site can have a denoiser"));
    }

    @Test
    void refusesHoursThatCanChangeNothing() {
        assertThatThrownBy(() -> plan(0.25, "steps", "image.size")).hasMessageContainingAll("--hours", "--run-file");
    }

    @Test
    void usesGivenHoursForMoreStepsUnlessTheyCostPrivacy() {
        // At 128 x 128 pixels a step of three sites takes 1.32 s: (36000 - 60) / 1.32.
        assertThat(chosen(plan(10), SYNC, 128)).isEqualTo("128, 27227");
        assertThat(chosen(plan(100), SYNC, 128)).isEqualTo("128, 40000");
        assertThat(chosen(new RunPlan(Set.of(), OptionalDouble.empty(), PLAIN), SYNC, 96))
                .isEqualTo("96, 4000");
        assertThat(chosen(new RunPlan(Set.of(), OptionalDouble.of(100), PRIVATE), SYNC, 128))
                .isEqualTo("128, 4000");
    }

    @Test
    void shortensTheUNetsUntilTheGanHasMoreThanHalfOfTheTime() {
        RunForecast slowUNets = forecast(new StepTimes(0, 0.015 / PIXELS, 0, 0.02 / PIXELS, 0, 0), 0, 5, 1, 2);

        // 3 turns x 1.2 x 0.02 s x 16 = 1.152 s per step, in 0.45 x 900 s.
        assertThat(plan(0.25)
                        .withSchedule(SYNC, 64, slowUNets, any -> true)
                        .segmentation()
                        .steps())
                .isEqualTo(351);
        assertThat(plan(1).withSchedule(SYNC, 64, slowUNets, any -> true)
                        .segmentation()
                        .steps())
                .isEqualTo(1000);
        assertThat(plan(0.25, "segmentation.steps")
                        .withSchedule(SYNC, 64, slowUNets, any -> true)
                        .segmentation()
                        .steps())
                .isEqualTo(1000);
    }

    @Test
    void theCombinedUNetsDoNotLowerThePatchSize() {
        RunForecast forecast = forecast(new StepTimes(0, 0.0015 / PIXELS, 0, 0.006 / PIXELS, 0, 0), 0, 8, 4, 2);

        RunSettings run = plan(1).withSchedule(SYNC.with("image.size", 128), 128, forecast, any -> true);

        // A U-Net takes 461 s at 128 x 128 pixels. Three turns fit into 0.45 x 3600 s; four must be shortened.
        assertThat(run.patchSize()).isEqualTo(128);
        assertThat(run.segmentation().steps()).isEqualTo(878);
    }

    @Test
    void augmentsIfDiscriminatorsSeeEachImageOften() {
        assertThat(augments(plan(1), 10)).isTrue();
        assertThat(augments(plan(1), 100)).isFalse();
        assertThat(augments(plan(1, "discriminator.augmented"), 10)).isFalse();
        assertThat(augments(new RunPlan(Set.of(), OptionalDouble.empty(), PRIVATE), 10))
                .isFalse();
    }

    @Test
    void estimatesStepsByModeAndUNetsByAvailableCores() {
        RunForecast withUNets = forecast(new StepTimes(0, 0.06 / PIXELS, 0, 0.02 / PIXELS, 0, 0), 0, 5, 1, 2);

        assertThat(TWO_CORES.step(ASYNC)).isCloseTo(1.5 * 0.06, within(1e-9));
        assertThat(TWO_CORES.step(SYNC)).isCloseTo(1.5 * (3 * 0.06 + 2 * 0.02), within(1e-9));
        assertThat(forecast(TIMES, 0, 5, 1, 1).step(ASYNC)).isCloseTo(1.5 * 0.08, within(1e-9));
        // Each U-Net takes 1.2 x 0.02 x 1000 x 16 = 384 s, so five leave 10 of the 2 x 965 processor seconds.
        assertThat(withUNets.stepsWithin(60 + 965, ASYNC)).isEqualTo(111);
        assertThat(RunForecast.time(withUNets.seconds(ASYNC))).isEqualTo("25 minutes");
    }

    @Test
    void waitsForAllUNetsThatNeedTheSyntheticImages() {
        RunForecast forecast = forecast(new StepTimes(0, 0.06 / PIXELS, 0, 0.02 / PIXELS, 0, 0), 0, 8, 4, 2);

        // After the GAN, two turns of 384 s. That leaves 3,000 s for steps of 0.09 s.
        assertThat(forecast.stepsWithin(60 + 768 + 3000, ASYNC)).isEqualTo(33_333);
        assertThat(RunForecast.time(forecast.seconds(ASYNC.with("steps", 33_333))))
                .isEqualTo("64 minutes");
    }

    @Test
    void derivesUnsetSettingsFromTheImages(@TempDir Path runs) {
        LocalSettings nuclei = new LocalSettings("../../samples/nuclei", List.of(), true, Map.of());
        LocalData data = LocalData.of(nuclei, RunFolder.create(runs, "run"), Plane.NONE);
        RunSettings small = SYNC.with(Map.of("generator.width", 2, "discriminator.width", 2, "segmentation.width", 2));

        RunSettings run = plan(1e-6).settle(small, data, note -> {});

        assertThat(run)
                .isEqualTo(small.with(Map.of(
                                "image.channels",
                                List.of("R:percentile", "G:percentile", "B:percentile"),
                                "image.sourceSize",
                                128,
                                "image.symmetry",
                                "DIHEDRAL",
                                "draft.width",
                                16,
                                "draft.size",
                                32,
                                "draft.siteSteps",
                                300,
                                // 240 answers of four sites, and 360 steps of the refiner.
                                "draft.steps",
                                60,
                                "steps",
                                420,
                                "segmentation.steps",
                                200))
                        .with(Map.of("image.size", 128, "image.patch", 64, "segmentation.batchSize", 4)));
    }

    @Test
    void warnsIfTheBodyMasksMissMostOfTheImages(@TempDir Path runs) throws IOException {
        var local = new LocalSettings(writeStripes(runs.resolve("mercy")), List.of(), true, Map.of());
        LocalData data = LocalData.of(local, RunFolder.create(runs, "run"), Plane.NONE);
        List<String> notes = new ArrayList<>();

        new RunPlan(Set.of("image.body", "image.size", "steps", "segmentation.steps"), OptionalDouble.empty(), local)
                .settle(SYNC.with("image.body", true), data, notes::add);

        assertThat(notes).anyMatch(note -> note.contains("body masks of site mercy"));
    }

    /** Writes pictures of stripes that are as narrow as the strokes of letters. */
    private static String writeStripes(Path site) throws IOException {
        for (int i = 0; i < 5; i++) {
            var picture = new BufferedImage(64, 64, BufferedImage.TYPE_BYTE_GRAY);
            for (int p = i; p < 64 * 64; p += 8) {
                picture.getRaster().setSample(p % 64, p / 64, 0, 255);
            }
            for (String kind : List.of("images", "labels")) {
                Path file = Files.createDirectories(site.resolve(kind)).resolve(i + ".png");
                ImageIO.write(picture, "png", file.toFile());
            }
        }
        return site.toString();
    }

    private static RunForecast forecast(StepTimes times, int denoisers, int uNets, int laterUNets, int cores) {
        return new RunForecast(times, ONLY_START, 3, denoisers, uNets, laterUNets, cores, NO_IMAGES);
    }

    private static String time(RunPlan plan, RunForecast forecast) {
        return plan.describeTime(plan.withSchedule(ASYNC, 64, forecast, any -> true), forecast);
    }

    private static DraftSettings draft(RunPlan plan, RunSettings requested, int size) {
        return plan.withSchedule(requested.with("image.size", size), size, WITH_DRAFT, any -> true)
                .draft();
    }

    private static boolean augments(RunPlan plan, int images) {
        return plan.withAugmentation(ASYNC.with("steps", 800), 3, 0, images)
                .discriminator()
                .augmented();
    }

    private static RunPlan plan(double hours, String... given) {
        return new RunPlan(Set.of(given), OptionalDouble.of(hours), PLAIN);
    }

    private static String chosen(RunPlan plan, RunSettings asked, int size) {
        RunSettings run = plan.withSchedule(asked.with("image.size", size), size, TWO_CORES, any -> true);
        assertThat(run.image().size()).isEqualTo(size);
        return run.patchSize() + ", " + run.steps();
    }
}
