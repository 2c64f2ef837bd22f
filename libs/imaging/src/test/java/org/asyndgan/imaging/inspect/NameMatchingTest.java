package org.asyndgan.imaging.inspect;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.asyndgan.imaging.image.RawImage;
import org.asyndgan.imaging.labels.ClassTable;
import org.asyndgan.imaging.labels.LabelMapping;
import org.asyndgan.imaging.layout.DatasetFolder;
import org.asyndgan.imaging.layout.SiteFolder;
import org.asyndgan.imaging.patients.CaseFiles;
import org.asyndgan.imaging.patients.Split;
import org.asyndgan.imaging.prepared.LoadedCase;
import org.asyndgan.imaging.prepared.TestImages;
import org.asyndgan.imaging.problem.Warning;
import org.asyndgan.imaging.volume.Plane;
import org.asyndgan.imaging.volume.Slices;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Inspects sites whose files, patients, classes and channels are named in different ways. */
class NameMatchingTest {

    private static final int SIDE = 8;

    @TempDir
    Path root;

    private final Random random = new Random(1);

    @ParameterizedTest
    @CsvSource({
        "p#, p#_manual",
        "p#_0000, p#_seg",
        "P-#, mask_p#",
        "volume-#, segmentation-#",
        "img000#, label000#",
        "2#_training, 2#_manual1",
        "sub-#_T1w, sub-#_dseg",
        "p#_T1, p#_T1_liver",
        "PANCREAS_00#, label00#"
    })
    void pairsLabelsAndPrintsTheGuess(String image, String label) throws IOException {
        for (String i : List.of("1", "2", "10")) {
            image("a/images/" + image.replace("#", i));
            label("a/labels/" + label.replace("#", i), 1);
        }

        for (String i : List.of("1", "2", "10")) {
            assertThat(site("a").cases())
                    .anyMatch(files -> files.image().endsWith(image.replace("#", i) + ".nii.gz")
                            && files.label().endsWith(label.replace("#", i) + ".nii.gz"));
        }
        assertThat(report()).contains("3 labels are paired");
    }

    @ParameterizedTest
    @CsvSource({"p1_ED p2_ED, p1_ES p2_ES", "p1, p1_seg p1_manual", "p1_t1 p1_t2, p1_seg", "p1_1, p11_seg"})
    void refusesToPairDifferentOrAmbiguousNames(String images, String labels) throws IOException {
        for (String name : images.split(" ", -1)) {
            image("a/images/" + name);
        }
        for (String name : labels.split(" ", -1)) {
            label("a/labels/" + name, 1);
        }

        assertThatThrownBy(this::report).hasMessageContainingAll("ADG-204", "Rename");
    }

    @Test
    void aNumberThatTheLabelsAlsoHaveIsNotAChannel() throws IOException {
        cases("a", "p#_0005");

        assertThat(site("a").cases().get(0).scan().files()).containsOnlyKeys(0);
    }

    @Test
    void advisesToStackAFolderOfSlices() throws IOException {
        image("a/images/p");
        TestImages.grey(root.resolve("a/labels/p/000.png"), SIDE, new int[SIDE * SIDE]);
        assertThatThrownBy(this::report).hasMessageContainingAll("ADG-204", "Stack", "p.nii.gz");

        label("a/labels/p", 1);
        assertThat(site("a").cases()).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource({
        "patient#_frame01, patient#_frame12",
        "patient#_C0, patient#_LGE",
        "h#_ED, h#_ES",
        "x#, x#_followup",
        "10#_t1_pre, 10#_t1_post",
        "Case_#_scanA, Case_#_scanB",
        "patient#_2CH_ED, patient#_4CH_ED"
    })
    void keepsTheScansOfAPatientTogether(String first, String second) throws IOException {
        cases("a", first, second);

        SiteFolder site = site("a");
        assertThat(site.patients(Split.TRAIN).size() + site.patients(Split.TEST).size())
                .isEqualTo(10);
        assertThat(report()).contains("20 cases are taken for 10 patients");
    }

    @ParameterizedTest
    @CsvSource({"GLI-0#-000, GLI-0#-001", "7#_2020-01-05, 7#_2021-03-09", "ED_#, ES_#", "k#a, k#b"})
    void stopsAtSimilarNamesUntilAManifestNamesThePatients(String first, String second) throws IOException {
        cases("a", first, second);
        assertThatThrownBy(this::report).hasMessageContainingAll(first.replace("#", "1"), "ADG-213");

        manifest("a", first + ",#", second + ",#");
        assertThat(report()).doesNotContain("[similar-names]", "[shared-patients]");
    }

    @ParameterizedTest
    @CsvSource({"site1_case#, site2_case#", "Brats18_TCIA01_1#_1, Brats18_TCIA02_2#_1", "case_01_#, case_02_#"})
    void doesNotTakeACentreForAPatient(String first, String second) throws IOException {
        cases("a", first, second);

        assertThat(site("a").cases()).extracting(CaseFiles::group).doesNotHaveDuplicates();
    }

    @Test
    void aManifestOverridesGuessedPatients() throws IOException {
        cases("a", "p#_ED", "p#_ES");
        manifest("a", "p#_ED,x#", "p#_ES,y#");

        assertThat(site("a").cases()).extracting(CaseFiles::group).doesNotHaveDuplicates();
    }

    @Test
    void keepsAPatientOnOneSideAcrossFoldersOfSequencesOrWarns() throws IOException {
        cases("a", "patient#_C0");
        cases("b", "patient#_LGE");
        assertThat(site("a").patients(Split.TEST)).isEqualTo(site("b").patients(Split.TEST));

        split("a", "patient1_C0", "patient2_C0");
        split("b", "patient2_LGE", "patient1_LGE");
        assertThat(report()).contains("[shared-patients]");
    }

    @ParameterizedTest
    @CsvSource({"case_00#", "sub-0#_T1w", "patient#_frame01"})
    void fileNamesAreLocalToASite(String name) throws IOException {
        cases("a", name);
        cases("b", name);
        split("a", name.replace("#", "1"), name.replace("#", "2"));
        split("b", name.replace("#", "2"), name.replace("#", "1"));

        assertThat(report()).doesNotContain("[shared-patients]").contains("taken for different people");
    }

    @Test
    void mergesSpellingsOfAStructureButNotItsSides() throws IOException {
        structures("a", "p1", "Liver", "kidney_left", "kidney_right");
        structures("a", "p2", "liver", "Left Kidney", "Kidney_R");
        structures("a", "p3", "p3_LIVER", "mask_KidneyL", "right-kidney");

        assertThat(site("a").classNames()).hasSize(4);
        assertThat(rows("a", 0)).isEqualTo(rows("a", 1)).isEqualTo(rows("a", 2)).containsExactly(3, 1, 2);
        assertThat(report()).contains("LIVER is read as liver");
    }

    @Test
    void datasetJsonKeepsSimilarStructuresApart() throws IOException {
        for (String site : List.of("a", "b")) {
            structures(site, "p1", "GTV_1", "GTV1");
            describe(site, "{}", "'GTV_1': 1, 'GTV1': 2");
        }

        assertThat(rows("a", 0)).containsExactly(1, 2, 0);
        assertThat(report()).doesNotContain("[class-names]");
    }

    @Test
    void numbersStructuresByNameAcrossSites() throws IOException {
        structures("a", "p1", "Spleen");
        structures("b", "p1", "liver", "spleen");

        assertThat(rows("a", 0)).containsExactly(2, 0, 0);
        assertThat(rows("b", 0)).containsExactly(1, 2, 0);
        assertThat(site("a").structuresOf(site("a").cases().get(0))).contains(Set.of(2));
        assertThat(report()).doesNotContain("[class-names]");
    }

    @Test
    void renumberingDoesNotConfuseAClassWithIgnoredVoxels() throws IOException {
        structures("a", "p1", "aorta", "ignore", "liver");
        structures("b", "p1", "aorta", "colon", "liver");
        structures("c", "p1", "ignore", "liver");
        ClassTable run = new ClassTable(List.of(0, 1, 5), Map.of(1, "aorta", 5, "liver"));

        assertThat(rows("a", 0)).containsExactly(1, 0, 3);
        assertThat(site("c").numberedAs(run).classNames()).isEqualTo(Map.of(0, "background", 5, "liver"));
    }

    @Test
    void stopsAtStructuresThatNeverOccurTogetherUntilTheyAreRenamed() throws IOException {
        structures("a", "p1", "Leber", "spleen");
        structures("b", "p1", "liver", "spleen");
        assertThat(report()).contains("Leber and liver", "[synonyms]");

        Files.move(root.resolve("a/labels/p1/Leber.nii.gz"), root.resolve("a/labels/p1/liver.nii.gz"));
        assertThat(report()).doesNotContain("[synonyms]");
    }

    @Test
    void skipsAnUnlistedStructureUntilItIsListed() throws IOException {
        structures("a", "p1", "Liver", "ptv");
        describe("a", "{}", "'liver': 1");
        assertThat(rows("a", 0)).containsExactly(1, 0, 0);
        assertThat(report()).containsPattern("ptv.*unused-structure").doesNotContain("[synonyms]");

        structures("a", "p2", "Leber");
        assertThat(report()).containsPattern("Leber.*liver.*synonyms");

        describe("a", "{}", "'liver': 1, 'Leber': 1, 'ptv': 0");
        assertThat(rows("a", 1)).containsExactly(1, 0, 0);
        assertThat(report()).doesNotContain("[unused-structure]", "[synonyms]");
    }

    @Test
    void namesAStructureThatOthersCoverCompletely() throws IOException {
        structures("a", "p1", "core", "edema");
        label("a/labels/p1/whole", 1, 1);

        assertThat(report()).contains("\"whole\" is completely covered");
    }

    @Test
    void namesClassesChannelsAndFilesThatAreNotTrainedOn() throws IOException {
        cases("a", "p#");
        label("a/labels/p2", 1, 2);
        split("a", "p1", "p2");
        describe("a", "{'0': 'T1', '1': 'ADC'}", "'liver': 1, 'cyst': 2, 'stent': 3");
        image("a/more/q");
        image("b/scans/q");

        assertThat(report())
                .containsPattern("2 cyst.*only in held-out")
                .containsPattern("3 stent.*no label")
                .containsPattern("ADC.*unused-channel")
                .containsPattern("p0.nii.gz.*skipped-files")
                .containsPattern("more.*skipped-files")
                .containsPattern("folders b .*skipped-files");
        assertThat(report("a:2=unlabelled")).doesNotContain("only in held-out");
    }

    @Test
    void namesAChannelFileThatDatasetJsonOmits() throws IOException {
        channels("a", "{'0': 'T1'}");

        assertThat(report()).containsPattern("number 1.*undeclared-channel");
    }

    @ParameterizedTest
    @ValueSource(strings = {"{'1': 'T1', '2': 'T2'}", "{'0': 'T1', '2': 'T2'}", "{'T1': 1, 'T2': 2}", "{'2': 'T2'}"})
    void refusesChannelNamesThatAreNumberedUnlikeTheFiles(String names) throws IOException {
        channels("a", names);

        assertThatThrownBy(this::report).hasMessageContainingAll("[0, 1]", "2=T2", "channel_names", "ADG-221");
    }

    @Test
    void takesChannelNamesOutOfOrderAndWithTheGapsOfTheFiles() throws IOException {
        image("a/images/p_0001");
        image("a/images/p_0003");
        label("a/labels/p", 1);
        describe("a", "{'3': 'T2', '1': 'T1'}", "'liver': 1");

        assertThat(report()).contains("channels T1, T2").doesNotContain("-channel]");
    }

    @Test
    void matchesSpellingsOfASequence() throws IOException {
        channels("a", "{'0': 'T1', '1': 'FLAIR'}");
        channels("b", "{'0': 'T1w', '1': 'T2-FLAIR'}");

        assertThat(report())
                .contains("channels T1, FLAIR,", "T1w is read as T1")
                .doesNotContain("-channel]");
    }

    @Test
    void stopsAtAnUnknownChannelNameThatMayBeASynonym() throws IOException {
        channels("a", "{'0': 'T1', '1': 'FLAIR'}");
        channels("b", "{'0': 'anat', '1': 'FLAIR'}");
        assertThat(report()).contains("anat and T1", "[synonyms]");

        channels("b", "{'0': 'T1ce', '1': 'FLAIR'}");
        assertThat(report()).contains("channels T1, T1ce, FLAIR,").doesNotContain("[synonyms]");
    }

    @Test
    void readsChannelNamesWithoutNumbersAsKeys() throws IOException {
        for (String names : List.of("{'z': 'T2', 'a': 'ADC'}", "['T2', 'ADC']", "{'ADC': 1, 'T2': 0}")) {
            channels("a", names);
            assertThat(report()).contains("channels T2, ADC,");
        }
        describe("a", "{}", "'liver': 'one'");
        assertThatThrownBy(this::report)
                .hasMessageContainingAll("liver", "ADG-221")
                .hasMessageNotContaining("java.");
    }

    private String report(String... labelRules) {
        DatasetFolder folder = DatasetFolder.open(root).with(LabelMapping.parse(List.of(labelRules)));
        Inspection found = Inspection.of(folder, DatasetSummary.of(folder));
        return Stream.concat(found.lines().stream(), found.warnings().stream().map(Warning::toString))
                .collect(Collectors.joining("\n"));
    }

    private SiteFolder site(String name) {
        return DatasetFolder.open(root).sites().stream()
                .filter(site -> site.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    /** The label values that a case has in the first three marked rows. */
    private List<Integer> rows(String name, int index) {
        SiteFolder site = site(name);
        RawImage label = LoadedCase.read(site, site.cases().get(index), site.labelReader(), Plane.NONE)
                .label();
        return IntStream.range(1, 4).mapToObj(row -> label.at(row * SIDE + 1)).toList();
    }

    /** Writes ten cases per pattern, with a digit in place of #. */
    private void cases(String site, String... patterns) throws IOException {
        for (String name : expand(patterns)) {
            image(site + "/images/" + name);
            label(site + "/labels/" + name, 1);
        }
    }

    private static List<String> expand(String... patterns) {
        return Stream.of(patterns)
                .flatMap(pattern -> IntStream.range(0, 10).mapToObj(i -> pattern.replace("#", Integer.toString(i))))
                .toList();
    }

    private void manifest(String site, String... rows) {
        TestImages.text(root.resolve(site + "/manifest.csv"), "file,patient", String.join("\n", expand(rows)));
    }

    private void split(String site, String trained, String tested) {
        TestImages.text(root.resolve(site + "/manifest.csv"), "file,split", trained + ",train", tested + ",test");
    }

    private void channels(String site, String names) throws IOException {
        image(site + "/images/p_0000");
        image(site + "/images/p_0001");
        label(site + "/labels/p", 1);
        describe(site, names, "'liver': 1");
    }

    private void describe(String site, String channels, String labels) {
        String json = "{'channel_names': " + channels + ", 'labels': {'background': 0, " + labels + "}}";
        TestImages.text(root.resolve(site + "/dataset.json"), json.replace('\'', '"'));
    }

    private void structures(String site, String name, String... structures) throws IOException {
        image(site + "/images/" + name);
        for (int k = 0; k < structures.length; k++) {
            int[] rows = new int[k + 1];
            rows[k] = 1;
            label(site + "/labels/" + name + "/" + structures[k], rows);
        }
    }

    private void image(String name) throws IOException {
        float[] voxels = new float[2 * SIDE * SIDE];
        for (int p = 0; p < voxels.length; p++) {
            voxels[p] = random.nextInt(200);
        }
        Slices.write(root.resolve(name + ".nii.gz"), Plane.AXIAL, 1, 3, SIDE, SIDE, voxels, "");
    }

    /** Marks one voxel per row, from the second row on. */
    private void label(String name, int... rows) throws IOException {
        float[] voxels = new float[2 * SIDE * SIDE];
        for (int row = 0; row < rows.length; row++) {
            voxels[(row + 1) * SIDE + 1] = rows[row];
        }
        Slices.write(root.resolve(name + ".nii.gz"), Plane.AXIAL, 1, 3, SIDE, SIDE, voxels, "");
    }
}
