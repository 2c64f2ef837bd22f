package org.asyndgan.runs.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.awt.image.BufferedImage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import javax.imageio.ImageIO;
import org.asyndgan.base.format.Json;
import org.asyndgan.base.method.GuidanceScope;
import org.asyndgan.imaging.inspect.DataProfile;
import org.asyndgan.imaging.inspect.DatasetSummary;
import org.asyndgan.imaging.inspect.SiteProfile;
import org.asyndgan.imaging.layout.DatasetFolder;
import org.asyndgan.imaging.scan.ScanReading;
import org.asyndgan.imaging.volume.Plane;
import org.asyndgan.networks.RunNetworks;
import org.asyndgan.protocol.CouplingKind;
import org.asyndgan.protocol.DraftLength;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.RunSettings.DraftSettings;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import tools.jackson.databind.node.ObjectNode;

class RunPlannerTest {

    private static DataProfile nuclei;

    @BeforeAll
    static void readsFourSitesOfPictures() {
        nuclei = DatasetSummary.of(DatasetFolder.open(Path.of("../../samples/nuclei")))
                .profile();
    }

    @Test
    void theQuickDraftGrowsBeyondFourSites() {
        Map<String, SiteProfile> eight = new TreeMap<>(nuclei.sites());
        nuclei.sites().forEach((name, site) -> eight.put(name + "-2", site));

        assertThat(plan(Preset.QUICK, Map.of()).draftSteps()).isEqualTo(100);
        assertThat(new RunPlanner(Preset.QUICK, Map.of())
                        .plan(new DataProfile(eight))
                        .draftSteps())
                .isEqualTo(200);
    }

    @Test
    void derivesTheImageSettingsFromTheDataAndTheRestFromThePreset() {
        assertThat(plan(Map.of()).image().classProfiles())
                .singleElement()
                .asString()
                .startsWith("255: size=");
        assertThat(plan(Map.of("image.classProfiles", List.of())))
                .isEqualTo(Preset.DEFAULT
                        .settings()
                        .with("image.classNames", List.of("background", "nucleus"))
                        .with(Map.of("maxStaleness", 18, "draft.steps", answers(), "steps", answers() + 500))
                        .with("draft.minSteps", 800)
                        .with("segmentation.steps", 20 * nuclei.trainingPatients())
                        .with("discriminator.totalWeight", nuclei.trainingImages())
                        .with(Map.of(
                                "image.channels",
                                List.of("R:percentile", "G:percentile", "B:percentile"),
                                "image.sourceSize",
                                128,
                                "image.size",
                                128,
                                "image.patch",
                                64,
                                "image.symmetry",
                                "DIHEDRAL")));
    }

    @Test
    void largeImagesGetTheSameDraftAsSmallOnes() {
        RunSettings run = plan(Map.of("image.size", 512));

        assertThat(run.draft())
                .isEqualTo(new DraftSettings(
                        64,
                        RunSettings.DEFAULT.draft().pretrained(),
                        answers(),
                        800,
                        10_000,
                        false,
                        1.6,
                        GuidanceScope.SPARING_LABELS,
                        CouplingKind.LAYOUT));
        assertThat(run.geometry().patchSize()).isEqualTo(64);
    }

    @ParameterizedTest
    @EnumSource(names = {"QUICK", "DEFAULT", "LARGE", "PAPER"})
    void doublingOneSettingShrinksNoOther(Preset preset) {
        Map<String, Object> before = plan(preset, Map.of()).values();
        List<String> counts = before.keySet().stream()
                // A minimum of 0 makes the draft longer.
                .filter(path -> !path.equals("format") && !path.equals("draft.minSteps"))
                .filter(path -> before.get(path) instanceof Integer || before.get(path) instanceof Long)
                .toList();

        assertThat(counts).contains("steps", "draft.steps", "image.size", "segmentation.steps");
        for (String doubled : counts) {
            if (doubled.equals("discriminator.layers") || doubled.equals("segmentation.depth")) {
                continue; // six layers need larger images, and such a deep U-Net is too large for the rounds
            }
            Map<String, Object> after =
                    plan(preset, Map.of(doubled, 2 * count(before, doubled))).values();

            assertThat(counts)
                    .as("after doubling %s", doubled)
                    .allMatch(path -> count(after, path) >= count(before, path));
        }
    }

    @Test
    void aLongerDraftTakesNothingFromTheRefiner() {
        assertThat(plan(Map.of("draft.steps", 15_000)).steps()).isEqualTo(15_000 + 500);
        assertThat(plan(Map.of("draft.steps", 0)).steps()).isEqualTo(answers() + 500);
    }

    @Test
    void theDraftTakesAtMostHalfOfAGivenTotalAndKeepsItsNetworks() {
        assertThat(plan(Map.of("steps", 12)).draft())
                .isEqualTo(new DraftSettings(
                        64,
                        RunSettings.DEFAULT.draft().pretrained(),
                        6,
                        0,
                        10_000,
                        false,
                        1.6,
                        GuidanceScope.SPARING_LABELS,
                        CouplingKind.LAYOUT));
        assertThat(plan(Preset.LARGE, Map.of("steps", 10_000)).draft())
                .isEqualTo(new DraftSettings(
                        128,
                        RunSettings.DEFAULT.draft().pretrained(),
                        Math.max(4000, answers()),
                        0,
                        50_000,
                        false,
                        1.6,
                        GuidanceScope.SPARING_LABELS,
                        CouplingKind.LAYOUT));
    }

    @Test
    void refusesAGivenDraftThatLeavesNoneOfAGivenTotal() {
        assertThatThrownBy(() -> plan(Map.of("steps", 12, "draft.steps", 12))).hasMessageContaining("leaves none");
    }

    @Test
    void onlyADraftThatFollowsTheDataMayEndEarly() {
        assertThat(DraftLength.of(plan(Map.of()), 4, 400)).isEqualTo(800);
        assertThat(DraftLength.of(plan(Map.of()), 4, 2000)).isEqualTo(1200);
        assertThat(DraftLength.of(plan(Map.of("mode", "SYNC")), 4, 2000)).isEqualTo(300);
        assertThat(DraftLength.of(plan(Map.of("draft.steps", 3000)), 4, 400)).isEqualTo(3000);
        assertThat(DraftLength.of(plan(Map.of("steps", 3000)), 4, 400)).isEqualTo(1500);
    }

    @Test
    void aSiteReportsRoundedStepsAndOnlyIfTheDraftMayEndEarly() {
        assertThat(DraftLength.reported(plan(Map.of()), 650)).isEqualTo(700);
        assertThat(DraftLength.reported(plan(Map.of("draft.steps", 3000)), 650)).isZero();
    }

    @Test
    void aSyncDraftGetsAsManyAnswersAsAnAsyncOne() {
        RunSettings run = plan(Map.of("mode", "SYNC"));

        assertThat(run.draftSteps()).isEqualTo(answers() / 4);
        assertThat(run.steps()).isEqualTo(answers() / 4 + 500);
    }

    @Test
    void theDraftFitsIntoTheImage() {
        assertThat(plan(Map.of("image.size", 56)).geometry().draftSize()).isEqualTo(48);
        assertThat(plan(Preset.LARGE, Map.of("image.size", 96)).geometry().draftSize())
                .isEqualTo(96);
    }

    @Test
    void aLargeFederationGetsEnoughAnswersFromEachSite() {
        Map<String, SiteProfile> sites = new HashMap<>();
        for (int site = 0; site < 300; site++) {
            sites.put("site-" + site, nuclei.sites().get("tissue"));
        }

        RunSettings run = new RunPlanner(Preset.DEFAULT, Map.of()).plan(new DataProfile(sites));

        assertThat(run.draftSteps()).isEqualTo(300 * 50);
        assertThat(run.steps()).isEqualTo(300 * 50 + 500);
        assertThat(run.segmentation().steps()).as("the ceiling").isEqualTo(5000);
    }

    @Test
    void refinesEquallyLongAtEverySize() {
        assertThat(plan(Map.of("image.size", 128)).steps()).isEqualTo(answers() + 500);
        assertThat(plan(Map.of("image.size", 512)).steps()).isEqualTo(answers() + 500);
    }

    /** Each denoiser takes 50 steps per patient, and the draft gets 0.6 answers for each of their steps. */
    @ParameterizedTest
    @CsvSource({"10, 800, 1000", "89, 2670, 1780", "200, 6000, 4000", "1000, 6000, 5000"})
    void theLengthsFollowThePatientsUpToACeiling(int patients, long draftSteps, long uNetSteps) {
        var json = Json.MAPPER;
        ObjectNode site = json.valueToTree(nuclei.sites().get("tissue"));
        site.put("patients", patients)
                .put("completePatients", patients)
                .put("trainingCases", patients)
                .put("trainingImages", patients);

        RunSettings run = new RunPlanner(Preset.DEFAULT, Map.of())
                .plan(new DataProfile(Map.of("tissue", json.convertValue(site, SiteProfile.class))));

        assertThat(run.draftSteps()).isEqualTo(draftSteps);
        assertThat(run.segmentation().steps()).isEqualTo(uNetSteps);
    }

    private static long answers() {
        return 30L * nuclei.trainingPatients();
    }

    @Test
    void warnsOfASmallSiteAndDoesNotLetItChooseTheRefinersInputs(@TempDir Path folder) throws IOException {
        SiteProfile stripes = DatasetSummary.of(DatasetFolder.open(Path.of(writeStripes(folder.resolve("mercy")))))
                .profile()
                .sites()
                .get("mercy");
        Map<String, SiteProfile> sites = new HashMap<>(nuclei.sites());
        sites.put("mercy", stripes);
        var data = new DataProfile(sites);

        assertThat(data.relativeWidthOfThinnestClass()).isEqualTo(nuclei.relativeWidthOfThinnestClass());
        assertThat(RunPlanner.draftWarnings(plan(Map.of()), data))
                .singleElement()
                .asString()
                .contains("patients: mercy (" + stripes.patients() + ").", "[small-site]");
        assertThat(RunPlanner.draftWarnings(plan(Map.of()), nuclei)).isEmpty();
        assertThat(RunPlanner.draftWarnings(plan(Preset.PAPER, Map.of()), data)).isEmpty();
    }

    @Test
    void showsTheRefinerTheMaskOnlyIfTheDraftLosesAClass() {
        assertThat(plan(Map.of("image.size", 512)).generator().seesMask()).isTrue();
        assertThat(plan(Map.of("image.size", 1024, "draft.size", 256))
                        .generator()
                        .seesMask())
                .isFalse();
        assertThat(plan(Map.of("image.size", 128)).generator().seesMask()).isFalse();
    }

    @Test
    void aGeneratorWithoutADraftGetsThePapersStepsAlsoInTheDefaultPreset() {
        assertThat(plan(Map.of("generator.kind", "DIRECT")).steps()).isEqualTo(3800);
    }

    @Test
    void aSiteExpectsOnlyItsShareOfAnAsyncRun() {
        int third = (int) nuclei.trainingImages() / 3;

        assertThat(plan(Map.of()).expectedGradients(third)).isBetween(163L, 167L);
        assertThat(plan(Map.of("weighting", "EQUAL")).expectedGradients(third)).isEqualTo(500 / 4);
        assertThat(plan(Map.of("mode", "SYNC")).expectedGradients(third)).isEqualTo(500);
    }

    @Test
    void thePapersPresetsKeepTheirSteps() {
        assertThat(plan(Preset.PAPER_BRAIN, Map.of()).steps()).isEqualTo(226_000);
        assertThat(plan(Preset.PAPER_NUCLEI, Map.of()).steps()).isEqualTo(6400);
    }

    @ParameterizedTest
    @EnumSource
    void aPlannedRunFileIsPlannedAsItself(Preset preset) {
        RunSettings run = plan(preset, Map.of());

        assertThat(plan(RunSettings.valuesIn(run.toJson()))).isEqualTo(run);
    }

    @Test
    void augmentsIfTheDiscriminatorsSeeEachPixelFortyTimes() {
        int patchesPerSide = plan(Map.of()).image().size() / 64;
        long steps = answers() + 40L * nuclei.trainingImages() * patchesPerSide * patchesPerSide / 4;

        assertThat(augments(Map.of("steps", steps))).isTrue();
        assertThat(augments(Map.of("steps", steps - 1))).isFalse();
        assertThat(augments(Map.of("steps", steps, "discriminator.augmented", false)))
                .isFalse();
    }

    @Test
    void sendsFourPatchesUnlessThePapersGeneratorWillComputeWholeImages() {
        assertThat(plan(Map.of()).batchSize()).isEqualTo(4);
        assertThat(plan(Preset.PAPER, Map.of()).batchSize()).isEqualTo(4);
        assertThat(plan(Preset.PAPER_NUCLEI, Map.of()).batchSize()).isEqualTo(2);
    }

    @ParameterizedTest
    @CsvSource({"96, 0, 96, 4", "104, 1, 112, 4", "256, 2, 256, 4", "512, 3, 512, 2"})
    void plansAUNetForWholeImages(int size, int outerLevels, int paddedSize, int batchSize) {
        RunSettings run = plan(Map.of("image.size", size));

        assertThat(new RunNetworks(run).uNet().outerLevels()).isEqualTo(outerLevels);
        assertThat(new RunNetworks(run).uNetFrame().rows()).isEqualTo(paddedSize);
        assertThat(run.segmentation().batchSize()).isEqualTo(batchSize);
    }

    @Test
    void keepsSixBatchesOpenForTheRefiner() {
        assertThat(plan(Map.of()).allowedStaleness(4)).isEqualTo(3 * 6);
        assertThat(plan(Map.of("maxStaleness", 60)).allowedStaleness(4)).isEqualTo(60);
        assertThat(plan(Preset.PAPER, Map.of()).allowedStaleness(4)).isEqualTo(3 * 6);
        assertThat(plan(Preset.PAPER_NUCLEI, Map.of()).maxStaleness()).isZero();
    }

    @Test
    void theEstimateNamesAFlagForEachPartThatTheRunHas() {
        RunSettings withoutRounds = plan(Preset.PAPER, Map.of("segmentation.rounds", 0));

        assertThat(String.join("\n", new RunCost(plan(Map.of()), nuclei).describe(1)))
                .contains("--draft-site-steps", "--draft-steps", "--no-baselines", "--segmentation-rounds 0");
        assertThat(String.join("\n", new RunCost(withoutRounds, nuclei).describe(0)))
                .contains("--steps", "--generator-samples", "--segmentation-steps")
                .doesNotContain("--draft", "--no-baselines", "--segmentation-rounds");
    }

    @Test
    void refusesARunWhoseDataSetCannotFitOnTheDisk(@TempDir Path runs) {
        RunSettings huge = plan(Map.of()).with(Map.of("generator.samples", 10_000_000, "image.size", 2048));

        new RunCost(plan(Preset.QUICK, Map.of()), nuclei).requireDisk(runs.resolve("run"));
        assertThatThrownBy(() -> new RunCost(huge, nuclei).requireDisk(runs.resolve("run")))
                .hasMessageContainingAll("The run needs about", "--runs", "--generator-samples", "ADG-624");
    }

    @Test
    void saysBeforehandIfNoSiteCanHaveADenoiser() {
        assertThatThrownBy(() -> RunPlanner.requireDenoiser(plan(Map.of()), 0))
                .hasMessageContainingAll("--preset paper", "ADG-313");
        RunPlanner.requireDenoiser(plan(Preset.PAPER, Map.of()), 0);
    }

    @Test
    void warnsIfTheBodyMasksMissMostOfTheImages(@TempDir Path runs) throws IOException {
        var local = new LocalSettings(writeStripes(runs.resolve("mercy")), List.of(), Scoring.ALL_REAL, Map.of());
        LocalData data = LocalData.of(local, RunFolder.create(runs, "run"), ScanReading.in(Plane.NONE));

        assertThat(data.warnings(RunSettings.DEFAULT.with("image.body", true), local))
                .anyMatch(note -> note.contains("body masks of site mercy"));
    }

    /** Writes pictures of stripes that are as narrow as the strokes of letters. */
    private static String writeStripes(Path site) throws IOException {
        for (int i = 0; i < 5; i++) {
            var picture = new BufferedImage(64, 64, BufferedImage.TYPE_BYTE_GRAY);
            for (int p = i; p < 64 * 64; p += 8 + i) {
                picture.getRaster().setSample(p % 64, p / 64, 0, 255);
            }
            for (String kind : List.of("images", "labels")) {
                Path file = Files.createDirectories(site.resolve(kind)).resolve(i + ".png");
                ImageIO.write(picture, "png", file.toFile());
            }
        }
        return site.toString();
    }

    private static long count(Map<String, Object> values, String path) {
        return ((Number) values.get(path)).longValue();
    }

    private static boolean augments(Map<String, Object> overrides) {
        return new RunPlanner(Preset.DEFAULT, overrides)
                .plan(nuclei)
                .discriminator()
                .augmented();
    }

    private static RunSettings plan(Map<String, Object> overrides) {
        return plan(Preset.DEFAULT, overrides);
    }

    private static RunSettings plan(Preset preset, Map<String, Object> overrides) {
        return new RunPlanner(preset, overrides).plan(nuclei);
    }
}
