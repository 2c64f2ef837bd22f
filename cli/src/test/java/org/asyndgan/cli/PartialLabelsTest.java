package org.asyndgan.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.discriminator.algorithm.LocalSite;
import org.asyndgan.discriminator.algorithm.copycheck.CopyCheck;
import org.asyndgan.discriminator.algorithm.outgoing.SharedMasks;
import org.asyndgan.generator.algorithm.dataset.DatasetPlan;
import org.asyndgan.imaging.image.BodyMask;
import org.asyndgan.imaging.image.CaseMask;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.imaging.image.TrainingSample;
import org.asyndgan.imaging.image.Unlabelled;
import org.asyndgan.imaging.inspect.AnnotationSurvey;
import org.asyndgan.imaging.inspect.DatasetSummary;
import org.asyndgan.imaging.inspect.Inspection;
import org.asyndgan.imaging.labels.ClassTable;
import org.asyndgan.imaging.labels.LabelMapping;
import org.asyndgan.imaging.layout.DatasetFolder;
import org.asyndgan.imaging.layout.SiteFolder;
import org.asyndgan.imaging.prepared.LoadedCase;
import org.asyndgan.imaging.prepared.Preparation;
import org.asyndgan.imaging.prepared.SiteDataset;
import org.asyndgan.imaging.problem.Warning;
import org.asyndgan.imaging.problem.WarningCode;
import org.asyndgan.imaging.scan.ScanReading;
import org.asyndgan.imaging.volume.Plane;
import org.asyndgan.protocol.BatchId;
import org.asyndgan.protocol.GeneratorVersion;
import org.asyndgan.protocol.MaskUse;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.SiteCorrection;
import org.asyndgan.protocol.SiteId;
import org.asyndgan.protocol.SyntheticBatch;
import org.asyndgan.runs.plan.DataSettings;
import org.asyndgan.unet.dice.SegmentationScorer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Follows partial labels from NIfTI files to the discriminator, the synthetic masks and the scores. */
class PartialLabelsTest {

    private static final int SIDE = 32;
    private static final int DEPTH = 13;
    private static final int PATIENTS = 6;
    private static final int LIVER = 1;
    private static final int SPLEEN = 2;
    private static final int IGNORE = 3;
    private static final String ORGANS = "\"liver\": 1, \"spleen\": 2";
    private static final Annotator ALL = (patient, x, z, organ) -> organ;
    private static final Annotator LIVER_ONLY = (patient, x, z, organ) -> organ == LIVER ? organ : 0;

    @TempDir
    Path data;

    private final List<LocalSite> opened = new ArrayList<>();
    private DatasetFolder folder;
    private RunSettings run;
    private int spleenBrightness = 200;

    private interface Annotator {
        int label(int patient, int x, int z, int organ);
    }

    @Test
    void aClassThatOneSiteNeverLabelsIsUnknownThere() throws IOException {
        write("a", ORGANS, ALL);
        write("b", "\"liver\": 1", LIVER_ONLY);

        assertThat(followAdvice(WarningCode.ABSENT_CLASS)).isEqualTo("b:2=unlabelled");

        assertThat(run.generator().siteCode()).isZero();
        assertThat(learntClasses(site(1).masks())).containsOnly(LIVER + BodyMask.BODY);
        DatasetPlan plan = plan();
        assertThat(plan.masks()).isNotEmpty().allMatch(PartialLabelsTest::hasBothOrgans);
        assertThat(plan.cases()).map(DatasetPlan.Case::style).contains(new SiteId("b"));
    }

    @Test
    void sitesWithoutACommonClassStillGiveFullyLabelledMasks() throws IOException {
        write("a", ORGANS, (patient, x, z, organ) -> organ == SPLEEN ? organ : 0);
        write("b", ORGANS, LIVER_ONLY);

        assertThat(open("a:1=unlabelled,b:2=unlabelled")).isEmpty();

        assertThat(learntClasses(site(1).masks())).contains(BodyMask.BODY);
        assertThat(plan().masks()).isNotEmpty().allMatch(PartialLabelsTest::hasBothOrgans);
    }

    @Test
    void aNamedClassThatASiteLacksGetsOneWarningUntilItIsDeclared() throws IOException {
        write("a", ORGANS, (patient, x, z, organ) -> organ == SPLEEN ? organ : 0);
        write("b", ORGANS, LIVER_ONLY);

        open("a:1=unlabelled");
        assertThat(Inspection.of(folder, DatasetSummary.of(folder)).warnings())
                .extracting(Warning::code)
                .containsOnlyOnce(WarningCode.ABSENT_CLASS)
                .doesNotContain(WarningCode.UNUSED_CLASS);
        assertThat(open("")).extracting(Warning::code).containsOnly(WarningCode.ABSENT_CLASS);
    }

    @Test
    void emptyLabelsAmongCasesWithSeveralOrgansAreNotHealthyPatients() throws IOException {
        write("a", ORGANS, (patient, x, z, organ) -> patient < 1 ? 0 : organ);

        assertThat(followAdvice(WarningCode.INCOMPLETE_CASES)).isEqualTo("a:1=unlabelled,a:2=unlabelled");
    }

    @Test
    void aValueThatMarksWhatWasSkippedIsNotAClass() throws IOException {
        write("a", ORGANS + ", \"todo\": 3", (patient, x, z, organ) -> z % 4 == 0 ? organ : IGNORE);
        assertThat(followAdvice(WarningCode.SPARSE_SLICES)).isEqualTo("a:3=ignore");

        write("a", ORGANS + ", \"todo\": 3", (patient, x, z, organ) -> z < 7 ? organ : IGNORE);
        assertThat(followAdvice(WarningCode.VOID_LABEL)).isEqualTo("a:3=ignore");

        write("a", ORGANS + ", \"Unlabeled\": 3", (patient, x, z, organ) -> x < 28 ? organ : IGNORE);
        assertThat(followAdvice(WarningCode.VOID_LABEL)).isEqualTo("a:3=ignore");
    }

    @ParameterizedTest
    @ValueSource(ints = {4, 255, -1})
    void aValueAroundScribblesIsNotAClass(int marker) throws IOException {
        write("a", ORGANS, (patient, x, z, organ) -> x % 7 == 2 ? organ : marker);
        Files.delete(data.resolve("a/dataset.json"));

        assertThat(open(""))
                .extracting(Warning::text)
                .singleElement()
                .asString()
                .contains("a:" + (marker & 0xFFFF) + "=ignore");
        assertThat(open(marker + "=ignore")).extracting(Warning::code).containsOnly(WarningCode.SCRIBBLES);
        assertThat(run.image().labels()).containsExactly(0, LIVER, SPLEEN);
    }

    @Test
    void minusOneIsNotAClassEvenInAFewVoxels() throws IOException {
        Annotator annotator = (patient, x, z, organ) -> x == 9 && z == 3 ? -1 : organ;
        write("a", ORGANS, annotator);
        assertThat(open("")).extracting(Warning::text).anyMatch(text -> text.contains("a:65535=ignore"));

        write("a", ORGANS + ", \"ignore\": -1", annotator);
        assertThat(open("")).isEmpty();
    }

    @Test
    void patientsWithoutALesionAreHealthy() throws IOException {
        Map<String, Annotator> lesions = Map.of(
                "named as a tumour", (patient, x, z, organ) -> organ == SPLEEN && patient % 2 > 0 ? 0 : organ,
                "tiny",
                        (patient, x, z, organ) ->
                                organ == SPLEEN && (patient % 2 > 0 || x != 23 || z % 4 > 0) ? 0 : organ,
                "enclosed", (patient, x, z, organ) -> organ != LIVER ? 0 : patient % 2 == 0 && x / 2 == 4 ? 2 : LIVER);
        for (var lesion : lesions.entrySet()) {
            write("a", "\"liver\": 1, \"" + lesion.getKey() + "\": 2", lesion.getValue());

            assertThat(open("")).as(lesion.getKey()).isEmpty();
            assertThat(Inspection.of(folder, DatasetSummary.of(folder)).warnings())
                    .extracting(Warning::code)
                    .contains(WarningCode.HEALTHY_CASES);
        }
    }

    @Test
    void listsTheClassesThatOnlyRegionsName() throws IOException {
        write("a", "\"organs\": [1, 2], \"spleen\": 2", ALL);
        open("");

        assertThat(Inspection.of(folder, DatasetSummary.of(folder)).remarks())
                .contains("Classes: 0 background, 1 (part of organs), 2 spleen");
    }

    @Test
    void aClassCanBeUnlabelledInSomeCases() throws IOException {
        write("a", ORGANS, (patient, x, z, organ) -> patient < 2 && organ == SPLEEN ? 0 : organ);

        followAdvice(WarningCode.INCOMPLETE_CASES);

        assertThat(site(0).masks().all())
                .filteredOn(mask -> !mask.incomplete().isEmpty())
                .hasSize(2 * DEPTH);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, IGNORE})
    void onlyAnnotatedSlicesTrainAndTheSyntheticVolumesHaveNoGaps(int skipped) throws IOException {
        write("a", ORGANS + ", \"ignore\": 3", (patient, x, z, organ) -> z % 4 == 0 ? organ : skipped);

        if (skipped == 0) {
            followAdvice(WarningCode.SPARSE_SLICES);
        } else {
            assertThat(open("")).isEmpty();
        }

        assertThat(run.image().labels()).containsExactly(0, LIVER, SPLEEN);
        assertThat(site(0).masks().images()).isEqualTo(4 * PATIENTS);
        run = run.with("generator.realMasks", true);
        assertThat(plan().masks())
                .isNotEmpty()
                .allSatisfy(mask -> assertThat(mask.packed())
                        .hasSize(DEPTH)
                        .allMatch(slice -> slice.contains(LIVER + BodyMask.BODY)));
    }

    @Test
    void slicesAnnotatedInAnotherPlaneAreFound() throws IOException {
        write("a", ORGANS, (patient, x, z, organ) -> x % 2 == 0 ? organ : 0);

        assertThat(open("")).extracting(Warning::code).containsExactly(WarningCode.SPARSE_SLICES);
        assertThat(open("gaps=ignore")).extracting(Warning::code).doesNotContain(WarningCode.SPARSE_SLICES);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void unknownPixelsHaveNoInfluenceOnWhatASiteSends(boolean isIgnored) throws IOException {
        write("a", ORGANS, ALL);
        List<Object> sent = new ArrayList<>();
        for (int brightness : List.of(200, -100)) {
            spleenBrightness = brightness;
            write("b", ORGANS, isIgnored ? (patient, x, z, organ) -> organ == SPLEEN ? IGNORE : organ : LIVER_ONLY);
            open(isIgnored ? "3=ignore" : "2=unlabelled");
            LocalSite site = site(1);
            var use = new MaskUse(site.masks().ids().get(0), 5);
            var batch = new SyntheticBatch(
                    new BatchId(new SiteId("b"), 0),
                    GeneratorVersion.INITIAL,
                    List.of(use),
                    FloatTensor.generate(i -> i % 7 / 7f, 1, 1, SIDE, SIDE));

            FloatTensor gradient = ((SiteCorrection) site.discriminator().answer(batch)).values();

            Unlabelled unknown = site.masks().sample(use).unlabelled();
            assertThat(IntStream.range(0, gradient.size()))
                    .allMatch(p -> (gradient.at(p) == 0) == unknown.isUnknown(p));
            sent.add(List.of(gradient));
        }
        assertThat(sent.get(0)).isEqualTo(sent.get(1));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, LIVER})
    void theTrueSegmentationIsPerfectOnPartialLabels(int host) throws IOException {
        write("a", ORGANS, ALL);
        open("");
        LabelMap truth = firstCase().classes(run.classTable());
        ClassTable classes = run.classTable();
        write("a", ORGANS, (patient, x, z, organ) -> z > 5 ? IGNORE : organ == SPLEEN ? host : organ);
        open("3=ignore,2=unlabelled-in-" + host);
        var scorer = new SegmentationScorer(Map.of("liver", Set.of(LIVER), "spleen", Set.of(SPLEEN)), 2);

        scorer.add("p", firstCase().classes(classes), firstCase().unlabelled(classes), truth);

        assertThat(scorer.score().dice()).isEqualTo(1);
        assertThat(scorer.score().classes().get("spleen").dice()).isNaN();
    }

    @Test
    void declaringGapsLeavesCompleteVolumesWhole() throws IOException {
        write("a", ORGANS, (patient, x, z, organ) -> (patient < 2 ? z % 4 == 0 : z < 5) ? organ : 0);

        followAdvice(WarningCode.SPARSE_SLICES);
        assertThat(site(0).masks().images()).isEqualTo(2 * 4 + 4 * DEPTH);
        open("empty=ignore");
        assertThat(site(0).masks().images()).isEqualTo(2 * 4 + 4 * 5);
    }

    @Test
    void aSiteOnItsOwnIsCheckedAgainstTheClassesOfTheRun() throws IOException {
        write("b", "\"liver\": 1", LIVER_ONLY);
        assertThat(open("")).isEmpty();

        assertThatThrownBy(() -> AnnotationSurvey.requireDeclared(
                        folder.sites().get(0),
                        new ClassTable(List.of(0, LIVER, SPLEEN)),
                        ScanReading.in(Plane.NONE),
                        Set.of()))
                .hasMessageContaining("b:2=unlabelled");
    }

    @Test
    void noiseInUnknownPixelsDoesNotHideACopy() throws IOException {
        write("a", ORGANS, ALL);
        write("b", ORGANS, LIVER_ONLY);
        open("2=unlabelled");
        SharedMasks masks = site(1).masks();
        var use = new MaskUse(masks.ids().get(0), 0);
        TrainingSample real = masks.sample(use);
        CopyCheck check = CopyCheck.of(CopyCheck.Mode.PAUSE, run, masks).orElseThrow();
        var random = new SplittableRandom(1);

        for (boolean isCopy : List.of(false, true)) {
            FloatTensor image = FloatTensor.generate(
                    p -> isCopy && !real.unlabelled().isUnknown(p)
                            ? real.image().at(p)
                            : random.nextFloat(),
                    1,
                    1,
                    SIDE,
                    SIDE);
            var batch = new SyntheticBatch(new BatchId(masks.site(), 0), GeneratorVersion.INITIAL, List.of(use), image);
            assertThat(check.check(batch).isPresent()).isEqualTo(isCopy);
        }
    }

    @Test
    void slicesAnnotatedInPairsAreFound() throws IOException {
        write("a", ORGANS, (patient, x, z, organ) -> z % 5 < 2 ? organ : 0);

        followAdvice(WarningCode.SPARSE_SLICES);

        assertThat(site(0).masks().images()).isEqualTo(6 * PATIENTS);
    }

    @Test
    void aSiteRefusesARuleForAnotherSite() throws IOException {
        write("a", ORGANS, ALL);

        assertThat(TinyTraining.refused(
                        "site",
                        "--name=mercy",
                        "--data=" + data.resolve("a"),
                        "--label-map=a:2=ignore",
                        "--state=" + data.resolve("state"),
                        "--dry-run=" + data.resolve("review")))
                .contains("a:2=ignore", "mercy");
    }

    private LoadedCase firstCase() {
        SiteFolder site = folder.sites().get(0);
        return LoadedCase.read(site, site.cases().get(0), site.labelReader(), Plane.NONE);
    }

    /** The classes of the pixels that a site's networks learn from. */
    private static List<Integer> learntClasses(SharedMasks masks) {
        return masks.ids().stream()
                .map(id -> masks.sample(new MaskUse(id, 0)))
                .flatMap(sample -> IntStream.range(0, sample.labels().size())
                        .filter(p -> !sample.unlabelled().isUnknown(p))
                        .mapToObj(sample.labels()::at))
                .distinct()
                .toList();
    }

    private static boolean hasBothOrgans(CaseMask mask) {
        return mask.contains(LIVER + BodyMask.BODY) && mask.contains(SPLEEN + BodyMask.BODY);
    }

    /** Expects one serious warning, and none after applying the rule that it gives. */
    private String followAdvice(WarningCode code) {
        List<Warning> warnings = open("");
        assertThat(warnings).extracting(Warning::code).containsExactly(code);
        String rule = warnings.get(0).text().replaceFirst(".*--label-map ([^ ;]+).*", "$1");
        assertThat(open(rule)).isEmpty();
        return rule;
    }

    private List<Warning> open(String rules) {
        folder = DatasetFolder.open(data)
                .with(LabelMapping.parse(rules.isEmpty() ? List.of() : List.of(rules.split(",", -1))));
        DatasetSummary summary = DatasetSummary.of(folder);
        run = DataSettings.apply(RunSettings.DEFAULT, Set.of(), summary.profile())
                .with(Map.of(
                        "discriminator.width", 4, "discriminator.augmented", true, "generator.samples", 4 * DEPTH));
        return Inspection.of(folder, summary).seriousWarnings();
    }

    private LocalSite site(int index) {
        SiteDataset images = Preparation.of(folder.sites().get(index), run.classTable(), run.dataset())
                .onHeap();
        LocalSite site = LocalSite.of(run, images, new byte[32]);
        opened.add(site);
        return site;
    }

    @AfterEach
    void closeSites() {
        opened.forEach(LocalSite::close);
    }

    private DatasetPlan plan() {
        return DatasetPlan.of(
                run,
                IntStream.range(0, folder.sites().size())
                        .mapToObj(i -> site(i).masks())
                        .collect(Collectors.toMap(SharedMasks::site, SharedMasks::all)));
    }

    private void write(String site, String labels, Annotator annotator) throws IOException {
        for (int i = 0; i <= PATIENTS; i++) {
            int patient = i;
            String file = (i < PATIENTS ? "Tr/" : "Ts/") + site + i;
            List<Integer> size = List.of(SIDE, SIDE, DEPTH);
            TestVolume.of(
                            size,
                            List.of(1, 1, 5),
                            (x, y, z) -> y < 3
                                    ? -1000
                                    : List.of(0, 100, spleenBrightness).get(organ(patient, x, y))
                                            + (x * y + site.charAt(0)) % 5 * 20)
                    .write(data.resolve(site + "/images" + file + "_0000.nii"));
            TestVolume.of(size, List.of(1, 1, 5), (x, y, z) -> annotator.label(patient, x, z, organ(patient, x, y)))
                    .write(data.resolve(site + "/labels" + file + ".nii"));
        }
        Files.writeString(
                data.resolve(site + "/dataset.json"),
                "{\"channel_names\": {\"0\": \"CT\"}, \"labels\": {\"background\": 0, " + labels + "}}");
    }

    private static int organ(int patient, int x, int y) {
        if (Math.abs(y - 13 - patient) > 4) {
            return 0;
        }
        return Math.abs(x - 9) < 5 ? LIVER : Math.abs(x - 23) < 4 ? SPLEEN : 0;
    }
}
