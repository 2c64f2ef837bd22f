package org.asyndgan.cli.hospital;

import static org.assertj.core.api.Assertions.assertThat;
import static org.asyndgan.cli.TinyTraining.printedBy;
import static org.asyndgan.cli.TinyTraining.refused;
import static org.asyndgan.cli.TinyTraining.succeed;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.asyndgan.cli.TestVolume;
import org.asyndgan.imaging.image.TrainingSample;
import org.asyndgan.imaging.inspect.ClassSums;
import org.asyndgan.imaging.inspect.Conventions;
import org.asyndgan.imaging.inspect.DataProfile;
import org.asyndgan.imaging.inspect.DatasetSummary;
import org.asyndgan.imaging.inspect.Inspection;
import org.asyndgan.imaging.inspect.LabelLegend;
import org.asyndgan.imaging.layout.DatasetFolder;
import org.asyndgan.imaging.layout.SiteFolder;
import org.asyndgan.imaging.prepared.LoadedCase;
import org.asyndgan.imaging.prepared.Preparation;
import org.asyndgan.imaging.problem.Warning;
import org.asyndgan.imaging.problem.WarningCode;
import org.asyndgan.imaging.volume.Plane;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.runs.dataset.SyntheticFolder;
import org.asyndgan.runs.plan.Preset;
import org.asyndgan.runs.plan.RunPlanner;
import org.asyndgan.runtime.checkpoint.NetworkFile;
import org.asyndgan.unet.ModelFiles;
import org.asyndgan.unet.SegmentationData;
import org.asyndgan.unet.SegmentationTraining;
import org.asyndgan.unet.TrainingSet;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A hospital brings its own label values, orientation, scale and exports. Each printed remedy is followed. */
class ConventionsTest {

    private static final Abdomen NEW = Abdomen.of(900);

    @TempDir
    private static Path centre;

    private static RunSettings run;

    @TempDir
    private Path folder;

    /** The images of another site stand in for a generator's. */
    @BeforeAll
    static void makeADataSetAndAModel() throws IOException {
        Path site =
                Abdomen.named(Abdomen.site(centre.resolve("north"), 12, i -> Abdomen.of(100 + i)), "liver", "spleen");
        run = new RunPlanner(
                        Preset.DEFAULT,
                        Map.of(
                                "segmentation.steps",
                                60,
                                "segmentation.width",
                                8,
                                "segmentation.depth",
                                2,
                                "image.body",
                                false))
                .plan(DatasetSummary.of(DatasetFolder.open(site)).profile());
        List<TrainingSample> samples = SegmentationData.windows(
                run,
                Preparation.of(SiteFolder.open(site), run.classTable(), run.dataset())
                        .onHeap());
        new SyntheticFolder(Files.createDirectory(centre.resolve("synthetic"))).writeSamples(samples, run);
        try (var uNet = new SegmentationTraining(run, List.of())) {
            uNet.learnFrom(samples);
            while (!uNet.isFinished()) {
                uNet.step();
            }
            uNet.file(TrainingSet.Kind.FINAL, Map.of()).writeTo(centre.resolve(ModelFiles.FINAL));
        }
    }

    @Test
    void advisesNoLabelMapWhileTheNamesAreInDoubt() throws IOException {
        hospital(8, i -> Abdomen.of(i).numbered(2, 1));

        Abdomen.named(site(), "Milz", "liver");
        assertThat(refused(evaluate())).contains("the run's name").doesNotContain("1=0");

        Abdomen.named(site(), "liver", "spleen");
        assertThat(refused(evaluate())).contains("look like other classes").doesNotContain("--label-map");
    }

    @Test
    void refusesALegendThatMergesClasses() throws IOException {
        NetworkFile.read(centre.resolve(ModelFiles.FINAL))
                .with(LabelLegend.METADATA, new LabelLegend(List.of(0, 1, 1), List.of()))
                .writeTo(folder.resolve(ModelFiles.FINAL));

        assertThat(refused(predict(folder, NEW.image().write(folder.resolve("a.nii")))))
                .contains("legend", "ADG-626");
    }

    @Test
    void aHospitalWithTheRunsConventionsGetsNoWarningAndSeesItsPredictions() throws IOException {
        hospital(15, Abdomen::of);

        assertThat(printed(evaluate())).doesNotContain("differs", "Healthy");

        assertThat(report())
                .containsSubsequence(
                        "Is the model better", "the final model", "Best: Dice 0.9", "Median: Dice", "Worst: Dice");
        assertPredicts(NEW);
    }

    @ParameterizedTest
    @CsvSource({"8, false", "8, true", "2, false"})
    void exchangedValuesAreRefusedAndComeBackInTheHospitalsOwn(int cases, boolean areNamed) throws IOException {
        hospital(cases, i -> Abdomen.of(i).numbered(2, 1));
        if (areNamed) {
            Abdomen.named(site(), "spleen", "liver");
        }

        succeed(evaluate(labelMapIn(refused(evaluate()))));

        assertThat(assertPredicts(NEW.numbered(2, 1))).contains("0 background, 1 spleen, 2 liver");
        assertThat(folder.resolve("masks/legend.json")).content().contains("\"1\" : \"spleen\"");
        assertThat(refused(predict(centre, NEW.image().write(folder.resolve("other.nii")))))
                .contains("other label values");
    }

    @Test
    void aSubsetOfTheClassesIsRenumberedAndThenDeclared() throws IOException {
        hospital(8, i -> Abdomen.of(i).numbered(0, 1));

        String renumber = labelMapIn(refused(evaluate()));
        succeed(evaluate(renumber, labelMapIn(refused(evaluate(renumber)))));

        assertThat(assertPredicts(NEW.numbered(2, 1))).contains("lack the class liver");
    }

    @Test
    void aMergeOfValuesIsSaidToBeIrreversible() throws IOException {
        hospital(8, i -> Abdomen.of(i).numbered(5 + i % 2, 9));

        succeed(evaluate("--label-map=5-6=1,9=2"));

        assertThat(assertPredicts(NEW.numbered(5, 9))).contains("merges your values 5, 6");
    }

    @Test
    void aTurnedOrWronglyScaledHospitalIsToldWhatToUndo() throws IOException {
        hospital(8, i -> Abdomen.of(i).turned());
        assertThat(refused(evaluate())).contains("rotated by 180 degrees").doesNotContain("--label-map");

        hospital(8, i -> Abdomen.of(i).turned().numbered(2, 1));
        assertThat(refused(evaluate())).contains("rotated by 180 degrees", "--label-map mercy:1=2,mercy:2=1");

        hospital(8, i -> Abdomen.of(i).halved());
        assertThat(refused(evaluate()))
                .containsPattern("about (1.9|2.0|2.1) times as small")
                .doesNotContain("--label-map");
    }

    @Test
    void healthyPatientsAreCountedApart() throws IOException {
        hospital(9, i -> i < 7 ? Abdomen.of(i) : Abdomen.of(i).numbered(0, 0));
        Files.writeString(
                site().resolve("manifest.csv"),
                IntStream.range(0, 9)
                        .mapToObj(i -> "\nc" + i + (i < 6 ? ",train" : ",test"))
                        .collect(Collectors.joining("", "file,split", "")));

        assertThat(printed(evaluate("--accept=incomplete-cases"))).contains("with a finding: 1. Healthy ones: 2.");

        assertThat(report()).containsPattern("synthetic start</td><td[^>]*>0.9\\d+</td><td[^>]*>2 of 2<");
    }

    @Test
    void twoFaultySitesDoNotHideEachOther() throws IOException {
        Abdomen.site(folder.resolve("right"), 8, Abdomen::of);
        Abdomen.site(folder.resolve("exchanged"), 8, i -> Abdomen.of(10 + i).numbered(2, 1));
        Abdomen.site(folder.resolve("turned"), 8, i -> Abdomen.of(20 + i).turned());

        assertThat(seriousWarnings(folder))
                .contains("exchanged:1=2,exchanged:2=1", "Site turned differs", "180 degrees")
                .doesNotContain("Site right differs");
    }

    @ParameterizedTest
    @ValueSource(strings = {"exchanged label values", "flipped or rotated", "wrong pixel spacing in their headers"})
    void namesTheCasesThatContradictTheSitesOthers(String fault) throws IOException {
        UnaryOperator<Abdomen> change = fault.contains("label")
                ? one -> one.numbered(2, 1)
                : fault.contains("flipped") ? Abdomen::turned : Abdomen::halved;
        hospital(12, i -> i % 4 == 0 ? change.apply(Abdomen.of(i)) : Abdomen.of(i));
        assertThat(seriousWarnings(site())).contains(fault + ": c0, c4, c8.");

        hospital(12, Abdomen::of);
        assertThat(seriousWarnings(site())).isEmpty();
    }

    @Test
    void namesACaseWhoseOnlyClassHasTheValueOfAnother() throws IOException {
        hospital(12, i -> i == 4 ? Abdomen.of(i).numbered(2, 0) : Abdomen.of(i));
        assertThat(seriousWarnings(site())).contains("exchanged label values: c4.");

        hospital(12, i -> i == 4 ? Abdomen.of(i).numbered(1, 0) : Abdomen.of(i));
        assertThat(seriousWarnings(site())).doesNotContain("exchanged");
    }

    @ParameterizedTest
    @EnumSource(names = {"SWAPPED_LABELS", "FLIPPED_SITE", "SPACING_UNITS"})
    void aRunThatWasPlannedDespiteAFaultySiteStillStopsIt(WarningCode fault) throws IOException {
        UnaryOperator<Abdomen> change = switch (fault) {
            case SWAPPED_LABELS -> one -> one.numbered(2, 1);
            case FLIPPED_SITE -> Abdomen::turned;
            default -> Abdomen::halved;
        };
        Abdomen.site(folder.resolve("faulty"), 8, i -> change.apply(Abdomen.of(20 + i)));
        Abdomen.site(folder.resolve("right"), 10, Abdomen::of);
        DataProfile both = DatasetSummary.of(DatasetFolder.open(folder)).profile();

        RunSettings planned = new RunPlanner(Preset.DEFAULT, Map.of()).plan(both);

        assertThat(new Conventions(planned.profile()).compare(both))
                .singleElement()
                .satisfies(warning -> {
                    assertThat(warning.code()).isEqualTo(fault);
                    assertThat(warning.text()).startsWith("Site faulty differs");
                });
    }

    @Test
    void holdsOutAFifthOfRareFindingsAndSaysThatTheyAreTooFew() throws IOException {
        for (int first = 0; first < 3; first++) {
            int offset = first;
            DatasetFolder data = DatasetFolder.open(Abdomen.site(
                    folder.resolve("s" + first),
                    30,
                    i -> i % 6 == offset ? Abdomen.of(i) : Abdomen.of(i).numbered(0, 0)));

            assertThat(Inspection.of(data, DatasetSummary.of(data)).findings())
                    .anyMatch(line -> line.contains("a finding in only 1 of its 6 test patients"));
        }
    }

    @Test
    void onlyAClassThatNearlyAllPatientsHaveCanBeMissing() throws IOException {
        hospital(20, i -> i % 2 == 0 ? Abdomen.of(i) : Abdomen.of(i).numbered(1, 0));
        RunSettings half = new RunPlanner(Preset.DEFAULT, Map.of())
                .plan(DatasetSummary.of(DatasetFolder.open(site())).profile());

        assertThat(new Conventions(run.profile()).unusualOrgans(Map.of(), 2)).containsExactly("liver", "spleen");
        assertThat(half.profile().usual().get(2).variesLittle()).isTrue();
        assertThat(new Conventions(half.profile()).unusualOrgans(Map.of(), 2)).containsExactly("1");
        // Nor does one stray voxel of the other class suggest a wrong header.
        var stray = new ClassSums(1, 1, 100, 40, 0, 0, Map.of());
        assertThat(new Conventions(half.profile()).unusualOrgans(Map.of(2, stray), 2))
                .containsExactly("1");
    }

    @Test
    void predictionSaysThatAScanIsTooLongAndDoesNotBlameItsHeader() throws IOException {
        Abdomen.site(folder, 1, i -> NEW);
        List<Integer> turned = NEW.turned().image().voxels();
        TestVolume.of(
                        List.of(Abdomen.SIDE, Abdomen.SIDE, 14),
                        NEW.image().spacing(),
                        (x, y, z) -> turned.get(y * Abdomen.SIDE + x))
                .write(folder.resolve("images/whole.nii"));

        assertThat(printedBy(predict(centre, folder.resolve("images"))))
                .filteredOn(line -> line.contains("Warning"))
                .singleElement()
                .asString()
                .contains("7 times as long as the 20 mm", "Crop", "1 of the masks: whole.nii");
    }

    @Test
    void aHospitalsModelFindsItsRegionInAWholeScanAndRefusesAScanWithoutIt() throws IOException {
        hospital(8, Abdomen::of);
        printed(evaluate());
        int plane = Abdomen.SIDE * Abdomen.SIDE;
        List<Integer> turned = NEW.turned().image().voxels();
        List<Integer> size = List.of(Abdomen.SIDE, Abdomen.SIDE, 14);
        // Slices 8 and 9 are the abdomen. The first two have a liver on the wrong side, and the others only fat.
        TestVolume.Values elsewhere = (x, y, z) -> Math.min(z < 2 ? 80 : -60, turned.get(y * Abdomen.SIDE + x));
        TestVolume.of(size, NEW.image().spacing(), elsewhere).write(folder.resolve("images/leg.nii"));
        TestVolume.of(
                        size,
                        NEW.image().spacing(),
                        (x, y, z) -> z / 2 == 4
                                ? NEW.image().voxels().get(z % 2 * plane + y * Abdomen.SIDE + x)
                                : elsewhere.at(x, y, z))
                .write(folder.resolve("images/whole.nii"));

        assertThat(refused(predict(folder.resolve("out"), folder.resolve("images"))))
                .contains("leg.nii does not seem to show the region", "320 x 320 mm, and 20 mm", "1 of 2");

        assertThat(folder.resolve("masks/leg.nii.gz")).doesNotExist();
        List<Integer> found = mask("whole").voxels();
        assertThat(found.subList(0, 8 * plane)).containsOnly(0);
        assertThat(NEW.labels().dice(new TestVolume(size, size, found.subList(8 * plane, 10 * plane))))
                .isGreaterThan(0.8);
    }

    @Test
    void scoresAModelOnTestCasesAloneButNeverAgainstItsOwnMasks() throws IOException {
        hospital(7, Abdomen::of);
        String[] score = {"evaluate", "--weights=" + centre, "--data=" + site(), "--out=" + folder.resolve("out")};
        assertThat(printed(score))
                .containsPattern("Dice on 7 real test patients: 0.9")
                .contains("HD95 in mm")
                .containsPattern("spleen +0\\.");

        printed(predict(centre, site().resolve("images/c0.nii")));
        Files.delete(site().resolve("labels/c0.nii"));
        Files.copy(folder.resolve("masks/c0.nii.gz"), site().resolve("labels/c0.nii.gz"));
        Files.writeString(site().resolve("manifest.csv"), "file,split\nc0,test\nc1,test\nc2,test\nc3,validation\n");

        assertThat(printed(evaluate()))
                .contains("1 cases are skipped (c0)", "Dice on 2 real test patients", "another role: 1 cases (c3)");
        assertThat(folder.resolve("out/results").toFile().list())
                .contains("scores.json", "patients.csv")
                .doesNotContain("unets");
    }

    @Test
    void predictionWarnsOfATurnedOrWronglyScaledScan() throws IOException {
        Abdomen.site(folder, 3, List.of(NEW, NEW.turned(), NEW.halved())::get);

        assertThat(printedBy(predict(centre, folder.resolve("images"))))
                .filteredOn(line -> line.contains("size or place"))
                .anyMatch(line -> line.contains("c1.nii"))
                .anyMatch(line -> line.contains("c2.nii"))
                .noneMatch(line -> line.contains("c0.nii"));
    }

    @Test
    void aFailedCaseDoesNotKeepItsEarlierMask() throws IOException {
        Path scan = NEW.image().write(folder.resolve("scans/a.nii"));
        succeed(predict(centre, scan));
        Files.writeString(scan, "damaged");

        refused(with(predict(centre, scan), "--overwrite"));

        assertThat(folder.resolve("masks").toFile().list()).containsOnly("a.nii.gz.old", "legend.json");
    }

    @Test
    void eachScanOfAnExportGetsAMaskAndItsDoseNone() throws IOException {
        Path export = folder.resolve("study");
        NEW.image().writeDicom(export, "1", "CT");
        NEW.labels().writeDicom(export, "3", "RTDOSE");
        succeed(predict(centre, export));
        Abdomen.of(901).image().writeDicom(export, "2", "CT");
        succeed(predict(centre, export));

        assertThat(folder.resolve("masks").toFile().list())
                .containsOnly("legend.json", "study.nii.gz", "study-10.nii.gz", "study-20.nii.gz");
        assertThat(mask("study-10")).isEqualTo(mask("study")).isNotEqualTo(mask("study-20"));
        assertThat(mask("study-20").dice(Abdomen.of(901).labels())).isGreaterThan(0.85);
    }

    @Test
    void readsWhatTheAdvisedConvertersWrite() throws IOException {
        NEW.image().writeDicom(site().resolve("images/seg/STUDY/CT"), "1", "CT");
        NEW.labels().writeDicom(site().resolve("images/seg/STUDY/DOSE"), "2", "RTDOSE");
        NEW.numbered(2, 1).labels().write(site().resolve("labels/seg/1.nrrd"));
        Files.writeString(site().resolve("labels/seg/meta.json"), """
            {"segmentAttributes": [[{"labelID": 1, "SegmentLabel": "spleen"}, {"labelID": 2, "SegmentLabel": "liver"}]]}""");
        NEW.image().write(site().resolve("images/contours.nii"));
        Files.writeString(site().resolve("images/contours.json"), "{}");
        Files.writeString(site().resolve("images/contours.nii:Zone.Identifier"), "[ZoneTransfer]");
        NEW.image().write(site().resolve("labels/contours/image.nii"));
        NEW.numbered(255, 0).labels().write(site().resolve("labels/contours/mask_Liver.nii"));
        NEW.numbered(0, 255).labels().write(site().resolve("labels/contours/mask_Spleen.nii"));
        NEW.image().write(site().resolve("images/plain.nrrd"));
        NEW.labels().write(site().resolve("labels/plain.nrrd"));

        SiteFolder site = SiteFolder.open(site());

        assertThat(site.skipped().warnings("mercy")).isEmpty();
        assertThat(site.cases())
                .hasSize(3)
                .allSatisfy(files -> assertThat(run.classTable()
                                .valuesOf(LoadedCase.read(site, files, site.labelReader(), Plane.AXIAL)
                                        .classes(run.classTable())))
                        .containsExactly(NEW.labels().voxels().toArray(Integer[]::new)));
    }

    @Test
    void aChangeOfTheSecondChannelChangesTheKeyOfCachedResults() throws IOException {
        NEW.labels().write(site().resolve("labels/a.nii"));
        NEW.image().write(site().resolve("images/a_0000.nii"));
        Set<Integer> hashes = new HashSet<>();

        for (int seed : List.of(1, 2, 1)) {
            Abdomen.of(seed).image().write(site().resolve("images/a_0001.nii"));
            hashes.add(
                    DatasetSummary.of(DatasetFolder.open(site())).sites().get(0).contentHash());
        }

        assertThat(hashes).hasSize(2);
    }

    /** Checks each class of the hospital's model on a new patient, and returns what the prediction has printed. */
    private String assertPredicts(Abdomen expected) throws IOException {
        String output = printed(predict(folder.resolve("out"), expected.image().write(folder.resolve("new.nii"))));
        List<Integer> found = mask("new").voxels();
        List<Integer> truth = expected.labels().voxels();
        for (int value : Set.copyOf(truth)) {
            long both = IntStream.range(0, truth.size())
                    .filter(p -> truth.get(p) == value && found.get(p) == value)
                    .count();
            assertThat(2.0 * both / (Collections.frequency(truth, value) + Collections.frequency(found, value)))
                    .as("Dice of " + value)
                    .isGreaterThan(0.8);
        }
        return output;
    }

    private TestVolume mask(String name) throws IOException {
        return TestVolume.readLabels(folder.resolve("masks/" + name + ".nii.gz"));
    }

    private String report() throws IOException {
        return Files.readString(folder.resolve("out/report.html")).replaceAll("base64,[^\"]*", "");
    }

    private static String seriousWarnings(Path data) {
        DatasetFolder sites = DatasetFolder.open(data);
        return Inspection.of(sites, DatasetSummary.of(sites)).seriousWarnings().stream()
                .map(Warning::text)
                .collect(Collectors.joining("\n"));
    }

    private static String labelMapIn(String refusal) {
        Matcher rules = Pattern.compile("--label-map (\\S*\\w)").matcher(refusal);
        assertThat(rules.find()).as(refusal).isTrue();
        return "--label-map=" + rules.group(1);
    }

    private Path site() {
        return folder.resolve("mercy");
    }

    private void hospital(int count, IntFunction<Abdomen> cases) throws IOException {
        Abdomen.site(site(), count, cases);
    }

    private String[] evaluate(String... flags) {
        return with(
                new String[] {
                    "evaluate",
                    "--synthetic=" + centre.resolve("synthetic"),
                    "--weights=" + centre,
                    "--data=" + site(),
                    "--out=" + folder.resolve("out"),
                    "--segmentation-steps=3"
                },
                flags);
    }

    private String[] predict(Path weights, Path scans) {
        return new String[] {"segment", "--weights=" + weights, "--predict=" + scans, "--out=" + folder.resolve("masks")
        };
    }

    private static String[] with(String[] command, String... flags) {
        return Stream.concat(Stream.of(command), Stream.of(flags)).toArray(String[]::new);
    }

    private static String printed(String... command) {
        return String.join("\n", printedBy(command));
    }
}
