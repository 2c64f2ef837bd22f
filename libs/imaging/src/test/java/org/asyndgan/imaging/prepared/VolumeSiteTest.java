package org.asyndgan.imaging.prepared;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.entry;
import static org.assertj.core.api.Assertions.within;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.imaging.image.Augmentation;
import org.asyndgan.imaging.image.OutlineDetail;
import org.asyndgan.imaging.image.Resampling;
import org.asyndgan.imaging.image.TrainingSample;
import org.asyndgan.imaging.inspect.DataProfile;
import org.asyndgan.imaging.inspect.DatasetSummary;
import org.asyndgan.imaging.inspect.Inspection;
import org.asyndgan.imaging.labels.ClassTable;
import org.asyndgan.imaging.layout.DatasetFolder;
import org.asyndgan.imaging.layout.SiteFolder;
import org.asyndgan.imaging.output.CaseWriter;
import org.asyndgan.imaging.patients.CaseFiles;
import org.asyndgan.imaging.patients.Split;
import org.asyndgan.imaging.problem.Warning;
import org.asyndgan.imaging.problem.WarningCode;
import org.asyndgan.imaging.scan.DatasetSettings;
import org.asyndgan.imaging.scan.DicomUnits;
import org.asyndgan.imaging.scan.Fit;
import org.asyndgan.imaging.scan.IntensityMapping;
import org.asyndgan.imaging.scan.Modality;
import org.asyndgan.imaging.volume.NiftiWriter;
import org.asyndgan.imaging.volume.Plane;
import org.asyndgan.imaging.volume.Slices;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Reads sites with volumes, from their folders to training samples and suggested settings. */
class VolumeSiteTest {

    private static final int SIDE = 16;
    private static final int SLICES = 3;
    private static final int AREA = SIDE * SIDE;

    /** A pixel of soft tissue, outside the lesion and the bright structure. */
    private static final int TISSUE = 8 * SIDE + 8;

    private static final ClassTable CLASSES = new ClassTable(List.of(0, 1));
    private static final String LESION = "\"background\": 0, \"lesion\": 1";
    private static final Voxels CT = phantom(-1000, 40, 900);
    private static final Voxels MR = phantom(0, 300, 900);
    private static final Voxels LABEL = (x, y, z) -> z == 1 && x / 2 == 2 && y / 2 == 2 ? 1 : 0;

    @TempDir
    Path root;

    private Path site;

    private interface Voxels {
        double at(int x, int y, int z);
    }

    @BeforeEach
    void nameTheSite() {
        site = root.resolve("mercy");
    }

    @Test
    void aHounsfieldValueIsTheSameInAllSlicesAndPatients() throws IOException {
        write(site, "p1", CT);
        write(site, "p2", phantom(-1000, 40, 40));

        SiteDataset data = load(settings(1, "CT"));

        assertThat(tissue(data, 0))
                .hasSize(6)
                .allSatisfy(value -> assertThat(value).isCloseTo(0, within(1e-4f)));
    }

    @Test
    void anMrTissueHasOneValueInAllSlicesWhateverTheScannersGain() throws IOException {
        write(site, "p1", MR);
        write(site, "p2", phantom(0, 3000, 9000));

        assertThat(tissue(load(settings(1, "T1")), 0))
                .hasSize(6)
                .allSatisfy(value -> assertThat(value).isCloseTo(-1 / 3f, within(1e-4f)));
    }

    @ParameterizedTest
    @CsvSource({"CT, 1", "PET, 1", "FDG-PET, 3000", "SUVbw, 1", "noNorm, 1", "ADC, 0.0002", "T1 map, 100"})
    void aQuantitativeValueIsTheSameInAllPatientsAndIsExportedInItsUnit(String name, double unit) throws IOException {
        describe(site, LESION, "CT", name);
        write(site, "p1", CT, phantom(0, 2.5 * unit, 3 * unit));
        write(site, "p2", CT, phantom(0, 2.5 * unit, 12 * unit));

        DatasetSettings settings = suggestedChannels();
        SiteDataset data = load(settings);
        new CaseWriter(root, "").stack("out", List.of(data.sample(SLICES, 0)), settings, 3);

        assertThat(Set.copyOf(tissue(data, 1))).hasSize(1);
        float[] exported = Slices.read(List.of(root.resolve("images/out_0001.nii.gz")), Optional.empty())
                .channels()
                .get(0)[0];
        assertThat(exported[TISSUE] / unit).isCloseTo(2.5, within(0.01));
        assertThat(exported[3 * SIDE + 8] / unit).isCloseTo(12, within(0.01));
    }

    @ParameterizedTest
    @CsvSource({"PET:0..20, 3000", "PET:0..60000, 1"})
    void refusesAnotherUnitThanThatOfAFixedRange(String channel, double unit) throws IOException {
        write(site, "p1", phantom(0, 3 * unit, 12 * unit));

        assertThatThrownBy(() -> load(settings(1, channel)))
                .hasMessageContainingAll("p1", "another unit", "PET:percentile", "ADG-210");
        assertThat(tissue(load(settings(1, "PET:percentile")), 0).get(0)).isCloseTo(-0.5f, within(1e-4f));
    }

    @ParameterizedTest
    @CsvSource({"0, 0, true", "1, 0, true", "1, -1024, false", "0, NaN, false"})
    void aConstantChannelIsMissing(int channel, double value, boolean isNamed) throws IOException {
        Voxels[] channels = {MR, MR};
        channels[channel] = (x, y, z) -> value;
        write(site, "p1", channels);
        write(root.resolve("north"), "p2", phantom(0, 600, 900), MR);
        if (isNamed) {
            describe(site, LESION, "T1", "T2");
            describe(root.resolve("north"), LESION, "T1", "T2");
        }

        String name = isNamed ? "T" + (channel + 1) : "channel" + channel;
        assertThat(load(suggestedChannels()).missingChannels()).containsExactly(name);
        assertThat(profile().lacksChannels()).isTrue();
        assertThat(inspection().seriousWarnings()).isEmpty();
        assertThat(inspection().findings()).anyMatch(line -> line.contains(name + " is constant in 1 of 1"));
    }

    @Test
    void anUnnamedChannelThatIsConstantEverywhereIsLeftOut() throws IOException {
        write(site, "p1", MR, (x, y, z) -> 0, phantom(0, 600, 900));

        assertThat(tissue(load(suggestedChannels()), 1).get(0)).isCloseTo(1 / 3f, within(1e-4f));
        assertThat(inspection().findings()).anyMatch(line -> line.contains("channel1 is constant"));
    }

    @Test
    void aChannelThatIsConstantInSomeCasesIsMissingInThose() throws IOException {
        describe(site, LESION, "T1", "T2");
        write(site, "p1", MR, MR);
        write(site, "p2", phantom(0, 600, 900), (x, y, z) -> 0);
        TestImages.text(site.resolve("manifest.csv"), "file,split", "p1,train", "p2,train");

        assertThat(inspection().findings())
                .anyMatch(line -> line.contains("T2 is constant in 1 of 2")
                        && line.contains("p2")
                        && line.contains("of their own"));
        assertThatThrownBy(() -> load(suggestedChannels()))
                .hasMessageContainingAll("p2", "constant", "two sites", "ADG-210");

        TestImages.text(site.resolve("manifest.csv"), "file,split", "p1,train");
        assertThat(load(suggestedChannels()).missingChannels()).isEmpty();
        site = root.resolve("mercy-t1");
        describe(site, LESION, "T1", "T2");
        write(site, "p2", phantom(0, 600, 900), (x, y, z) -> 0);
        assertThat(load(suggestedChannels()).missingChannels()).containsExactly("T2");
    }

    @ParameterizedTest
    @CsvSource({"1, -141, true, p1.nii", "-1, 0, true, p1.nii", "2, 0, true, p1/lesion.nii", "1, 0, false, p1.nii"})
    void labelsWithAWrongHeaderAreMatchedByIndexAsTheErrorAdvises(double dx, double x, boolean isPlaced, String file)
            throws IOException {
        write(site, "p1", CT);
        int[] expected = labelValues("p1");
        Files.delete(site.resolve("labels/p1.nii"));
        NiftiWriter label = volume(LABEL).affine(dx, 0, 0, x, 0, 1, 0, 0, 0, 0, 3, 0);
        (isPlaced ? label : label.unplaced()).write(site.resolve("labels/" + file));
        String advice = "\"match_labels_by_index\": true";

        assertThatThrownBy(this::inspection).hasMessageContainingAll(advice, "ADG-205");
        TestImages.text(site.resolve("dataset.json"), "{" + advice + "}");
        assertThat(labelValues("p1")).isEqualTo(expected);

        // A run folder has a rewritten copy.
        SiteFolder.open(site).description().writeTo(site, 1, "", List.of());
        assertThat(labelValues("p1")).isEqualTo(expected);
    }

    @Test
    void labelsOfAnotherSizeAreNeverMatchedByIndex() throws IOException {
        write(site, "p1", CT);
        volume(8, 8, LABEL).affine(2, 0, 0, 0, 0, 2, 0, 0, 0, 0, 3, 0).write(site.resolve("labels/p1.nii"));
        TestImages.text(site.resolve("dataset.json"), "{\"match_labels_by_index\": true}");

        assertThatThrownBy(this::inspection).hasMessageContaining("ADG-205").hasMessageNotContaining("by_index");
    }

    @ParameterizedTest
    @CsvSource({"42, false", "90, true"})
    void inspectionAndTrainingCutEveryStackAsAcquired(double degrees, boolean isAnotherPlane) throws IOException {
        for (int i = 0; i < 3; i++) {
            double angle = Math.toRadians(i == 0 ? 90 - degrees : degrees);
            double[] affine = {
                Math.cos(angle), 0, -3 * Math.sin(angle), 0, Math.sin(angle), 0, 3 * Math.cos(angle), 0, 0, 1, 0, 0
            };
            volume(phantom(0, 300 + 50 * i, 900)).affine(affine).write(site.resolve("images/p" + i + ".nii"));
            volume(LABEL).affine(affine).write(site.resolve("labels/p" + i + ".nii"));
        }

        Plane plane = profile().grid().plane();
        SiteDataset data = load(DatasetSettings.of(SIDE, Fit.CROP, 0, List.of(Modality.parse("MR")), 1, plane));

        assertThat(data.trainSize()).isEqualTo(3 * SLICES);
        assertThat(data.imagesByVolume()).hasSize(3).allMatch(slices -> slices.size() == SLICES);
        assertThat(data.sample(1, 0).labels())
                .isEqualTo(data.sample(1 + SLICES, 0).labels());
        assertThat(inspection().findings().stream().anyMatch(line -> line.contains("cut as acquired")))
                .isEqualTo(isAnotherPlane);
    }

    @Test
    void aQuantitativePictureKeepsItsScale() throws IOException {
        describe(site, LESION, "noNorm");
        TestImages.grey(site.resolve("labels/a.png"), 2, 0, 1);
        TestImages.grey(site.resolve("images/a.png"), 2, 10, 90);
        assertThat(profile().channels()).map(Modality::toString).containsExactly("grey:none");

        TestImages.grey16(site.resolve("images/a.png"), 4, 10, 10, 1800, 1800);
        TestImages.grey(site.resolve("labels/a.png"), 4, 0, 0, 1, 1);
        assertThat(profile().channels()).map(Modality::toString).containsExactly("grey:fixed:0..2000");
    }

    private DatasetSettings suggestedChannels() {
        return settings(1, profile().channels().stream().map(Modality::toString).toArray(String[]::new));
    }

    @ParameterizedTest
    @CsvSource({"1, 1", "0.5, 0.5", "2, 2", "0.5, 2", "2, 1"})
    void anObjectKeepsItsSizeInMillimetresAndIsPadded(double dx, double dy) throws IOException {
        // A field of 16 x 16 mm with a central square of 8 x 8 mm.
        Voxels square = (x, y, z) -> x * dx >= 4 && x * dx < 12 && y * dy >= 4 && y * dy < 12 ? 1 : 0;
        int width = (int) (16 / dx);
        int height = (int) (16 / dy);
        double[] affine = {dx, 0, 0, 0, 0, dy, 0, 0, 0, 0, 5, 0};
        volume(width, height, (x, y, z) -> 1040 * square.at(x, y, z) - 1000)
                .affine(affine)
                .write(site.resolve("images/p1.nii"));
        volume(width, height, square).affine(affine).write(site.resolve("labels/p1.nii"));

        TrainingSample sample = load(settings(2, "CT")).sample(0, 0);

        // At 2 mm per pixel the square has 4 x 4 pixels, in the centre of 16 x 16.
        for (int p = 0; p < AREA; p++) {
            boolean isInside = p / SIDE >= 6 && p / SIDE < 10 && p % SIDE >= 6 && p % SIDE < 10;
            assertThat(sample.labels().at(p)).isEqualTo(isInside ? 1 : 0);
            assertThat(sample.image().at(p)).isCloseTo(isInside ? 0 : -1, within(1e-4f));
        }
    }

    @Test
    void keepsBothChannelsOfARepeatedName() throws IOException {
        writeChannels(site, CT, 0, 1);
        describe(site, LESION, "CT", "CT");

        assertThat(profile().channels()).map(Modality::toString).containsExactly("CT:-160..240", "CT_1:-160..240");
    }

    @Test
    void ordersChannelsByTheirNumbersWhicheverSiteLacksThem() throws IOException {
        writeChannels(root.resolve("a"), MR, 0, 2);
        writeChannels(root.resolve("b"), MR, 1, 2);
        describe(root.resolve("a"), LESION, "T1", "T2", "FLAIR");
        describe(root.resolve("b"), LESION, "T1", "T2", "FLAIR");

        assertThat(profile().channels())
                .map(Modality::toString)
                .containsExactly("T1:percentile", "T2:percentile", "FLAIR:percentile");
    }

    @Test
    void refusesZScoresAsHounsfieldUnits() throws IOException {
        write(site, "p1", phantom(-3, 1, 5));

        assertThatThrownBy(() -> load(settings(1, "CT"))).hasMessageContainingAll("Hounsfield", "ADG-210");
    }

    @Test
    void anotherNameForALabelValueContradictsTheRun() {
        ClassTable run = new ClassTable(List.of(0, 1, 2), Map.of(1, "Liver", 2, "2"));

        assertThat(run.contradicts(Map.of(1, "kidney"))).isTrue();
        assertThat(run.contradicts(Map.of(1, "liver", 2, "spleen"))).isFalse();
    }

    private static void writeChannels(Path folder, Voxels voxels, int... numbers) throws IOException {
        for (int number : numbers) {
            volume(voxels).write(folder.resolve("images/p1_000" + number + ".nii"));
        }
        volume(LABEL).write(folder.resolve("labels/p1.nii"));
    }

    @Test
    void keepsHealthySlicesAndPatientsInTrainingAndTest() throws IOException {
        for (String name : List.of("ill", "healthy", "tested")) {
            write(site, name, MR);
        }
        volume((x, y, z) -> 0).write(site.resolve("labels/healthy.nii"));
        TestImages.text(
                site.resolve("manifest.csv"), "file,split", "ill.nii,train", "healthy.nii,train", "tested.nii,test");

        SiteDataset data = Preparation.of(SiteFolder.open(site), CLASSES, settings(1, "T1"))
                .onHeap();

        assertThat(data.patients()).containsExactly("healthy", "healthy", "healthy", "ill", "ill", "ill");
        assertThat(data.testSamples())
                .extracting(sample -> sample.labels().histogram()[1])
                .containsExactly(0, 4, 0);
    }

    @Test
    void addsTheBodyToMasksAndCanWithholdIt() throws IOException {
        write(site, "p1", (x, y, z) -> CT.at(x, y, z) + (x + y) % 2);

        SiteDataset data = load(new DatasetSettings(
                SIDE,
                Fit.CROP,
                0,
                List.of(Modality.parse("CT")),
                1,
                Plane.AXIAL,
                true,
                OutlineDetail.EXACT,
                true,
                IntensityMapping.PIECEWISE_LINEAR,
                Resampling.LINEAR,
                DicomUnits.DECLARED));

        assertThat(data.sample(1, 0).labels().histogram()).containsExactly(AREA - 144, 140, 4);
        assertThat(data.withoutBody().sample(1, 0).labels().histogram()).containsExactly(AREA - 4, 0, 4);
        assertThat(data.withoutBody().sample(1, 0).image())
                .isEqualTo(data.sample(1, 0).image());
    }

    @Test
    void matchesChannelsByNameInAnyOrderAndCase() throws IOException {
        describe(site, LESION, "T2", "t1");
        write(site, "p1", phantom(0, 600, 900), MR);

        SiteDataset data = load(settings(1, "T1", "T2"));

        assertThat(tissue(data, 0).get(0)).isCloseTo(-1 / 3f, within(1e-4f));
        assertThat(tissue(data, 1).get(0)).isCloseTo(1 / 3f, within(1e-4f));
        assertThat(data.missingChannels()).isEmpty();
    }

    @Test
    void blanksAChannelThatTheSiteLacks() throws IOException {
        describe(site, LESION, "T2");
        write(site, "p1", MR);

        SiteDataset data = load(settings(1, "T1", "T2"));

        assertThat(data.missingChannels()).containsExactly("T1");
        assertThat(tissue(data, 0)).containsOnly(-1f);
        assertThat(tissue(data, 1)).doesNotContain(-1f);
        assertThat(data.blanked(FloatTensor.of(new float[] {1, 2, 3, 4}, 2, 2, 1, 1), 0)
                        .toArray())
                .containsExactly(0, 2, 0, 4);
    }

    @Test
    void refusesCasesWithDifferentChannels() throws IOException {
        describe(site, LESION, "T1", "T2");
        write(site, "p1", MR, MR);
        write(site, "p2", MR);

        assertThatThrownBy(() -> load(settings(1, "T1", "T2"))).hasMessageContainingAll("p1", "p2", "ADG-210");
    }

    @Test
    void refusesASiteWithNoneOfTheChannels() throws IOException {
        describe(site, LESION, "FLAIR");
        write(site, "p1", MR);

        assertThatThrownBy(() -> load(settings(1, "T1"))).hasMessageContainingAll("FLAIR", "T1", "ADG-210");
    }

    @Test
    void refusesMrInACtRunAndCtInAnMrRun() throws IOException {
        write(site, "p1", MR);
        assertThatThrownBy(() -> load(settings(1, "CT"))).hasMessageContainingAll("Hounsfield", "ADG-210");

        write(site, "p1", CT);
        assertThatThrownBy(() -> load(settings(1, "T1"))).hasMessageContainingAll("looks like CT", "ADG-210");
    }

    @Test
    void readsAFourDimensionalDecathlonTask() throws IOException {
        site = root.resolve("Task05_Prostate");
        volume(SIDE, SIDE, MR, phantom(0, 600, 900)).write(site.resolve("imagesTr/prostate_00.nii"));
        volume(LABEL).write(site.resolve("labelsTr/prostate_00.nii"));
        TestImages.text(site.resolve("imagesTr/._prostate_00.nii"), "macOS metadata");
        TestImages.text(site.resolve("dataset.json"), """
                {"tensorImageSize": "4D", "modality": {"0": "T2", "1": "ADC"},
                 "labels": {"0": "background", "1": "PZ"}, "training": [], "test": []}
                """);

        assertThat(profile().channels()).map(Modality::toString).containsExactly("T2:percentile", "ADC:fixed:0..900");
        assertThat(new TreeMap<>(profile().classes().names()).values()).containsExactly("background", "PZ");
        assertThat(tissue(load(settings(1, "ADC")), 0).get(0)).isCloseTo(1 / 3f, within(1e-4f));
    }

    @Test
    void readsRegionsAsSetsOfOrdinaryClasses() throws IOException {
        describe(site, "\"background\": 0, \"whole\": [1, 2], \"core\": [2]", "CT");
        write(site, "p1", CT);
        volume((x, y, z) -> x / 4 == 1 && y / 4 == 1 ? z : 0).write(site.resolve("labels/p1.nii"));

        assertThat(profile().classes().values()).containsExactly(0, 1, 2);
        assertThat(profile().regions()).containsExactly(entry("whole", List.of(1, 2)));
        assertThat(inspection().seriousWarnings()).isEmpty();
    }

    @Test
    void numbersOneFilePerStructureAlphabeticallyForTheWholeSite() throws IOException {
        structures(site, "p1", 40, "spleen");
        structures(site, "p2", 50, "liver", "spleen");

        assertThat(SiteFolder.open(site).classNames())
                .containsOnly(entry(0, "background"), entry(1, "liver"), entry(2, "spleen"));
        assertThat(new TreeMap<>(profile().classes().names()).values())
                .containsExactly("background", "liver", "spleen");
        assertThat(labelValues("p1")).containsOnly(0, 2);
        assertThat(inspection().seriousWarnings()).extracting(Warning::code).containsExactly(WarningCode.ABSENT_CLASS);
    }

    @Test
    void aMissingStructureFileSuggestsPartialLabels() throws IOException {
        structures(site, "p1", 40, "liver", "spleen");
        structures(site, "p2", 50, "spleen");

        assertThat(inspection().seriousWarnings())
                .singleElement()
                .asString()
                .contains("liver", "mercy:1=unlabelled", "incomplete-cases");
    }

    @Test
    void warnsIfSitesNumberTheirStructuresDifferently() throws IOException {
        structures(site, "p1", 40, "liver");
        structures(root.resolve("north"), "p2", 50, "spleen");
        describe(site, "\"liver\": 1");
        describe(root.resolve("north"), "\"spleen\": 1");

        assertThat(inspection().seriousWarnings())
                .extracting(Warning::text)
                .singleElement()
                .asString()
                .contains("1 liver", "1 spleen");
    }

    @Test
    void readsSlicersSegmentationsByTheNamesOfTheirSegments() throws IOException {
        nrrd("images/p1.nrrd", MR, "");
        nrrd("labels/p1.seg.nrrd", LABEL, """
                Segment0_Name:=tumour
                Segment0_LabelValue:=1
                Segment0_Layer:=0
                Segment1_Name:=edema
                Segment1_LabelValue:=2
                Segment1_Layer:=0
                """);

        assertThat(SiteFolder.open(site).classNames())
                .containsOnly(entry(0, "background"), entry(1, "edema"), entry(2, "tumour"));
        assertThat(labelValues("p1")).containsOnly(0, 2);
    }

    @Test
    void suggestsTheSettingsOfACtRun() throws IOException {
        write(site, "p1", CT);

        assertThat(profile().channels()).map(Modality::toString).containsExactly("CT:-160..240");
        assertThat(profile().classes().values()).containsExactly(0, 1);
        assertThat(profile().symmetry()).isEqualTo(Augmentation.MIRROR);
        assertThat(profile().grid().fieldOfView()).isEqualTo(16);
        assertThat(profile().grid().sliceSpacing()).isEqualTo(3.0);
        assertThat(profile().grid().plane()).isEqualTo(Plane.AXIAL);
    }

    @Test
    void suggestsTheSettingsOfARunOnPictures() {
        TestImages.site(site, 2);

        assertThat(profile().channels()).map(Modality::toString).containsExactly("grey:percentile");
        assertThat(profile().classes().values()).containsExactly(0, 255);
        assertThat(profile().symmetry()).isEqualTo(Augmentation.DIHEDRAL);
        assertThat(profile().grid().shorterSide()).isEqualTo(8);
        assertThat(profile().grid().aspect()).isEqualTo(1);
    }

    @Test
    void suggestsAllChannelsAndOneStyleIfASiteLacksOne() throws IOException {
        describe(site, LESION, "T2");
        write(site, "p1", MR);
        describe(root.resolve("north"), LESION, "T1", "T2");
        write(root.resolve("north"), "p2", phantom(0, 600, 900), MR);

        assertThat(profile().channels()).map(Modality::toString).containsExactly("T1:percentile", "T2:percentile");
        assertThat(profile().lacksChannels()).isTrue();
        assertThat(inspection().seriousWarnings()).isEmpty();
    }

    @Test
    void suggestsNoMirroringIfAClassKeepsToOneSide() throws IOException {
        for (int i = 0; i < 12; i++) {
            write(site, "p" + i, CT);
        }

        assertThat(profile().symmetry()).isEqualTo(Augmentation.NONE);
    }

    @Test
    void reportsOnlyIdenticalVolumesAsDuplicates() throws IOException {
        // The volumes have the same anatomy and differ in one voxel of the last slice.
        for (int i = 0; i < 6; i++) {
            int column = 3 + i;
            write(site, "p" + i, (x, y, z) -> x == column && y == 8 && z == 2 ? 100 : CT.at(x, y, z));
        }
        assertThat(inspection().findings()).noneMatch(line -> line.contains("uplicate"));

        Files.copy(site.resolve("images/p0.nii"), site.resolve("images/p1.nii"), StandardCopyOption.REPLACE_EXISTING);
        assertThat(inspection().remarks()).containsExactly("Duplicate images: mercy/p0 and mercy/p1");
    }

    /** A square body of 12 x 12 pixels with a bright structure in the first slice only. */
    private static Voxels phantom(double outside, double tissue, double bright) {
        return (x, y, z) -> {
            if (Math.min(x, y) < 2 || Math.max(x, y) >= 14) {
                return outside;
            }
            return z == 0 && y >= 11 ? bright : tissue;
        };
    }

    private static NiftiWriter volume(Voxels voxels) {
        return volume(SIDE, SIDE, voxels);
    }

    private static NiftiWriter volume(int width, int height, Voxels... channels) {
        double[] values = Arrays.stream(channels)
                .flatMapToDouble(voxels -> values(width, height, voxels))
                .toArray();
        return new NiftiWriter(width, height, SLICES, values).channels(channels.length);
    }

    private static DoubleStream values(int width, int height, Voxels voxels) {
        return IntStream.range(0, width * height * SLICES)
                .mapToDouble(i -> voxels.at(i % width, i / width % height, i / width / height));
    }

    private static void write(Path folder, String name, Voxels... channels) throws IOException {
        for (int c = 0; c < channels.length; c++) {
            volume(channels[c])
                    .write(folder.resolve("images/" + name + (channels.length > 1 ? "_000" + c : "") + ".nii"));
        }
        volume(LABEL).write(folder.resolve("labels/" + name + ".nii"));
    }

    /** Writes a case as TotalSegmentator does. */
    private static void structures(Path folder, String name, int tissue, String... organs) throws IOException {
        volume(phantom(-1000, tissue, 900)).write(folder.resolve("images/" + name + ".nii"));
        for (int k = 0; k < organs.length; k++) {
            int slice = k;
            volume((x, y, z) -> LABEL.at(x, y, z == slice ? 1 : 0))
                    .write(folder.resolve("labels/" + name + "/" + organs[k] + ".nii"));
        }
    }

    private void nrrd(String name, Voxels voxels, String fields) throws IOException {
        Files.createDirectories(site.resolve(name).getParent());
        String header = """
                NRRD0004
                type: short
                dimension: 3
                space: left-posterior-superior
                sizes: 16 16 3
                space directions: (1,0,0) (0,1,0) (0,0,3)
                space origin: (0,0,0)
                endian: big
                encoding: raw
                """;
        ByteBuffer data = ByteBuffer.allocate(2 * AREA * SLICES);
        values(SIDE, SIDE, voxels).forEach(value -> data.putShort((short) value));
        Files.write(
                Files.writeString(site.resolve(name), header + fields + "\n"), data.array(), StandardOpenOption.APPEND);
    }

    private static void describe(Path folder, String labels, String... channels) throws IOException {
        String names = IntStream.range(0, channels.length)
                .mapToObj(c -> "\"" + c + "\": \"" + channels[c] + "\"")
                .collect(Collectors.joining(", "));
        Files.writeString(
                Files.createDirectories(folder).resolve("dataset.json"),
                "{\"channel_names\": {" + names + "}, \"labels\": {" + labels + "}}");
    }

    private static DatasetSettings settings(double spacing, String... channels) {
        return DatasetSettings.of(
                SIDE, Fit.CROP, 0, Arrays.stream(channels).map(Modality::parse).toList(), spacing, Plane.AXIAL);
    }

    /** Loads the site with all its cases for training. */
    private SiteDataset load(DatasetSettings settings) {
        SiteFolder folder = SiteFolder.open(site);
        List<CaseFiles> cases =
                folder.cases().stream().map(files -> files.with(Split.TRAIN)).toList();
        return Preparation.of(folder.withCases(cases), CLASSES, settings).onHeap();
    }

    private int[] labelValues(String name) {
        SiteFolder folder = SiteFolder.open(site);
        CaseFiles files = folder.cases().stream()
                .filter(other -> other.name().equals(name))
                .findFirst()
                .orElseThrow();
        return ImageFileTest.samples(
                LoadedCase.read(folder, files, folder.labelReader(), Plane.NONE).label());
    }

    /** The value of {@link #TISSUE} in each training slice. */
    private static List<Float> tissue(SiteDataset data, int channel) {
        return IntStream.range(0, data.trainSize())
                .mapToObj(i -> data.sample(i, 0).image().at(channel * AREA + TISSUE))
                .toList();
    }

    private DataProfile profile() {
        return DatasetSummary.of(DatasetFolder.open(root)).profile();
    }

    private Inspection inspection() {
        DatasetFolder folder = DatasetFolder.open(root);
        return Inspection.of(folder, DatasetSummary.of(folder));
    }
}
