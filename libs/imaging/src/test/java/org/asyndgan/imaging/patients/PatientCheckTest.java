package org.asyndgan.imaging.patients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.asyndgan.imaging.layout.SiteFolder;
import org.asyndgan.imaging.prepared.TestImages;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Listing a site needs no voxels, so its files are empty. In a name, # stands for each of 1 to 6. */
class PatientCheckTest {

    @TempDir
    Path root;

    @ParameterizedTest
    @CsvSource({
        "p#, P 0#",
        "sub-#_ses-1, sub-0#_ses-2",
        "10#_ses-early, 10#_ses-late",
        "ED_#, ES_#",
        "slice1_p#, slice2_p#",
        "p#visit1, p#visit2",
        "smith_systole, smith_diastole",
        "10#_2021-03-09, 10#_20220112",
        "20210309_P#, 20220112_P#",
        "T1_10#, T2_10#",
        "10#_v1, 10#_v2",
        "GLI-0#-000, GLI-0#-001",
        "eye#L, eye#R",
        "p#, p# (2)",
        "patient7_10#, patient7_20#"
    })
    void stopsAtNamesOfOnePersonUntilAManifestDecides(String first, String second) throws IOException {
        List<String> names = cases(first, second);

        assertThatThrownBy(this::open).hasMessageContainingAll(first.replace("#", "1"), "manifest.csv", "ADG-213");

        manifest("file,split", names.stream().map(name -> name + ",train"));
        assertThatThrownBy(this::open).hasMessageContaining("ADG-213");

        manifest("file,patient", IntStream.range(0, names.size()).mapToObj(i -> names.get(i) + ",x" + i));
        assertThat(open().cases())
                .extracting(CaseFiles::group)
                .hasSameSizeAs(names)
                .doesNotHaveDuplicates();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "case_00# case_01#",
                "GE3T_# Utrecht_#",
                "slice_00# slice_01#",
                "site1_00# site2_00# site3_00#",
                "2019_00# 2020_00# 2021_00#",
                "01-00# 02-00# 03-00#",
                "c#_p01 c#_p02",
                "Brats18_TCIA0#_20#_1 Brats18_TCIA0#_31#_1",
                "benign(#) malignant(#) normal(#)",
                "#ed12345 #es12345x",
                "p1_#1 p11_#"
            })
    void takesOtherNamesForDifferentPeople(String patterns) throws IOException {
        List<String> names = cases(patterns.split(" ", -1));

        assertThat(open().cases())
                .extracting(CaseFiles::group)
                .hasSameSizeAs(names)
                .doesNotHaveDuplicates();
    }

    @ParameterizedTest
    @CsvSource({"P1, p1", "P 1, P1", "007, 7", "mr-01, MR_1", "sub-01_ses-1, sub-01_ses-2", "17_visit1, 17_visit2"})
    void stopsAtTwoIdsOfOnePerson(String one, String other) throws IOException {
        cases("a", "b");
        manifest("file,patient", Stream.of("a," + one, "b," + other));

        assertThatThrownBy(this::open).hasMessageContainingAll('"' + one + "\", \"" + other + '"', "ADG-213");
    }

    @ParameterizedTest
    @ValueSource(strings = {"case", "case_id"})
    void aCaseColumnDoesNotNameThePatient(String column) throws IOException {
        manifest("file," + column, cases("sub-#_ses-1", "sub-#_ses-2").stream().map(name -> name + "," + name));

        assertThat(open().cases().stream().map(CaseFiles::group).distinct()).hasSize(6);
    }

    @Test
    void stopsIfFilesShareTheValueOfACaseColumn() throws IOException {
        cases("a", "b", "c");
        manifest("file,case", Stream.of("a,1", "b,2", "c,1"));

        assertThatThrownBy(this::open).hasMessageContainingAll("a, c", "Rename that column", "ADG-213");
    }

    @Test
    void theDataOfARunThatHasBegunStaysAsItIs() throws IOException {
        cases("ED_1", "ES_1", "a", "b");
        TestImages.text(root.resolve("mercy/dataset.json"), "{\"channel_names\": {\"0\": \"\"}}");
        TestImages.text(root.resolve("SHA256SUMS"));
        TestImages.text(
                root.resolve("manifest.csv"),
                "file,site,split,patient",
                "\"ED_1\",mercy,TRAIN,\"\"",
                "\"ES_1\",mercy,TEST,\"\"",
                "\"a\",mercy,TRAIN,\"P1\"",
                "\"b\",mercy,TRAIN,\"p1\"");

        assertThat(open().cases()).extracting(CaseFiles::group).containsExactly("ED_1", "ES_1", "P1", "p1");
    }

    private SiteFolder open() {
        return SiteFolder.open(root.resolve("mercy"));
    }

    private List<String> cases(String... patterns) throws IOException {
        List<String> names = Stream.of(patterns)
                .flatMap(pattern -> IntStream.rangeClosed(1, 6).mapToObj(i -> pattern.replace("#", "" + i)))
                .distinct()
                .toList();
        for (String kind : List.of("images", "labels")) {
            Path folder = Files.createDirectories(root.resolve("mercy").resolve(kind));
            for (String name : names) {
                Files.createFile(folder.resolve(name + ".nii"));
            }
        }
        return names;
    }

    private void manifest(String header, Stream<String> rows) {
        TestImages.text(
                root.resolve("mercy/manifest.csv"),
                Stream.concat(Stream.of(header), rows).toArray(String[]::new));
    }
}
