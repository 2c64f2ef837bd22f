package org.asyndgan.imaging.layout;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.asyndgan.imaging.inspect.DatasetSummary;
import org.asyndgan.imaging.inspect.Inspection;
import org.asyndgan.imaging.labels.LabelMapping;
import org.asyndgan.imaging.patients.CaseFiles;
import org.asyndgan.imaging.patients.Split;
import org.asyndgan.imaging.prepared.TestImages;
import org.asyndgan.imaging.problem.Warning;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Data sets in the layout of nnU-Net v2, read as they are. */
class NnUnetTest {

    @TempDir
    Path root;

    @Test
    void aDataSetIsASite() throws IOException {
        Path mercy = dataset("Dataset001_Mercy", "Tr", 5, "\"background\": 0, \"edema\": 1, \"core\": 2");

        SiteFolder site = DatasetFolder.open(mercy).sites().get(0);

        assertThat(site.name()).isEqualTo("mercy");
        assertThat(site.cases()).extracting(CaseFiles::name).containsExactly("c_0", "c_1", "c_2", "c_3", "c_4");
        assertThat(site.cases(Split.TEST)).extracting(CaseFiles::name).containsExactly("c_0");
        assertThat(site.cases().get(1).image()).isEqualTo(mercy.resolve("imagesTr/c_1_0000.png"));
        assertThat(site.cases().get(1).label()).isEqualTo(mercy.resolve("labelsTr/c_1.png"));
        assertThat(site.classNames()).isEqualTo(Map.of(0, "background", 1, "edema", 2, "core"));
        assertThat(site.skipped().description()).isEmpty();
    }

    @Test
    void testImagesWithLabelsAreTheTestCases() throws IOException {
        Path mercy = dataset("Dataset001_Mercy", "Tr", 5, "\"background\": 0, \"cell\": 1");
        writeCase(mercy, "Ts", "t_9");

        SiteFolder site = DatasetFolder.open(mercy).sites().get(0);

        assertThat(site.cases(Split.TRAIN)).hasSize(5);
        assertThat(site.cases(Split.TEST)).extracting(CaseFiles::name).containsExactly("t_9");
    }

    @Test
    void testImagesWithoutLabelsAreSkipped() throws IOException {
        Path mercy = dataset("Dataset001_Mercy", "Tr", 5, "\"background\": 0, \"cell\": 1");
        TestImages.grey(mercy.resolve("imagesTs/t_0000.png"), 2, 1, 2, 3, 4);

        SiteFolder site = SiteFolder.open(mercy);

        assertThat(site.cases()).hasSize(5);
        assertThat(site.cases(Split.TEST)).isNotEmpty();
        assertThat(site.skipped().description()).isEqualTo("1 outside images and labels");
    }

    @Test
    void eachDataSetInAFolderIsASite() throws IOException {
        dataset("Dataset001_Mercy", "Tr", 2, "\"background\": 0, \"cell\": 1");
        dataset("Dataset002_StMary", "Tr", 2, "\"background\": 0, \"cell\": 1");
        TestImages.site(root.resolve("charite"), 2);

        DatasetFolder data = DatasetFolder.open(root);

        assertThat(data.sites()).extracting(SiteFolder::name).containsExactly("charite", "mercy", "stmary");
        assertThat(data.skipped()).isEmpty();
    }

    @Test
    void aManifestDefinesTheSplit() throws IOException {
        Path mercy = dataset("Dataset001_Mercy", "Tr", 2, "\"background\": 0, \"cell\": 1");
        TestImages.text(mercy.resolve("manifest.csv"), "file,split", "c_0_0000.png,test", "c_1_0000.png,train");

        assertThat(SiteFolder.open(mercy).cases())
                .extracting(CaseFiles::split)
                .containsExactly(Split.TEST, Split.TRAIN);
    }

    @Test
    void groupsTheChannelFilesOfACase() throws IOException {
        Path mercy = dataset("Dataset001_Mercy", "Tr", 1, "\"background\": 0, \"cell\": 1");
        TestImages.grey(mercy.resolve("imagesTr/c_0_0001.png"), 8, new int[64]);

        assertThat(SiteFolder.open(mercy).cases())
                .singleElement()
                .satisfies(files -> assertThat(files.scan().files()).containsOnlyKeys(0, 1));
    }

    @Nested
    class Refuses {

        @Test
        void twoDataSetsThatWouldBeOneSite() throws IOException {
            dataset("Dataset001_Brain", "Tr", 1, "\"background\": 0, \"cell\": 1");
            dataset("Dataset002_Brain", "Tr", 1, "\"background\": 0, \"cell\": 1");

            assertThatThrownBy(() -> DatasetFolder.open(root))
                    .hasMessageContainingAll("Dataset001_Brain", "Dataset002_Brain", "the site brain", "ADG-218");
        }
    }

    @Nested
    class Warnings {

        @Test
        void aClassThatHasAnotherValueAtAnotherSite() throws IOException {
            dataset("Dataset001_Mercy", "Tr", 2, "\"background\": 0, \"edema\": 1, \"core\": 2");
            dataset("Dataset002_North", "Tr", 2, "\"background\": 0, \"Core\": 1, \"edema\": 2");

            assertThat(seriousWarnings())
                    .singleElement()
                    .asString()
                    .contains("mercy and north", "1 edema, 2 core", "1 Core, 2 edema", "--label-map");
            assertThat(seriousWarnings("north:1=2", "north:2=1")).isEmpty();
        }

        @Test
        void valuesWithoutANameButNotThoseThatAreIgnored() throws IOException {
            dataset("Dataset001_Mercy", "Tr", 2, "\"background\": 0, \"ignore\": 1");

            assertThat(seriousWarnings())
                    .containsExactly(
                            "Site mercy: its dataset.json has no class name for the label values 2. Name them, or map them"
                                    + " with --label-map.");
        }

        @Test
        void aValueThatHasAnotherClassAtAnotherSite() throws IOException {
            dataset("Dataset001_Mercy", "Tr", 2, "\"background\": 0, \"edema\": 1, \"core\": 2");
            dataset("Dataset002_North", "Tr", 2, "\"clear\": 0, \"edema\": 1, \"cyst\": 2");

            assertThat(seriousWarnings()).singleElement().asString().contains("2 core", "2 cyst");
            assertThat(seriousWarnings("north:2=3", "2=unlabelled", "3=unlabelled"))
                    .isEmpty();
            assertThat(seriousWarnings("2=1")).isEmpty();
        }

        private List<String> seriousWarnings(String... rules) {
            DatasetFolder folder = DatasetFolder.open(root).with(LabelMapping.parse(List.of(rules)));
            return Inspection.of(folder, DatasetSummary.of(folder)).seriousWarnings().stream()
                    .map(Warning::text)
                    .toList();
        }
    }

    /** Cases c_0, c_1 and so on whose labels hold 0, 1 and 2. */
    private Path dataset(String name, String ending, int cases, String labels) throws IOException {
        Path folder = root.resolve(name);
        for (int number = 0; number < cases; number++) {
            writeCase(folder, ending, "c_" + number);
        }
        Files.writeString(folder.resolve("dataset.json"), """
                {"channel_names": {"0": "grey"}, "labels": {%s}, "numTraining": %d, "file_ending": ".png"}
                """.formatted(labels, cases));
        return folder;
    }

    private static void writeCase(Path folder, String ending, String name) {
        int[] image = IntStream.range(0, 64)
                .map(p -> (p * 37 + folder.getFileName().hashCode() + name.hashCode()) & 255)
                .toArray();
        int[] label = IntStream.range(0, 64)
                .map(p -> p / 8 < 2 ? 1 : p / 8 < 4 ? 2 : 0)
                .toArray();
        TestImages.grey(folder.resolve("images" + ending + "/" + name + "_0000.png"), 8, image);
        TestImages.grey(folder.resolve("labels" + ending + "/" + name + ".png"), 8, label);
    }
}
