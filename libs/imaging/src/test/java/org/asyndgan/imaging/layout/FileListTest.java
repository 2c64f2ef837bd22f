package org.asyndgan.imaging.layout;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.asyndgan.base.Sha256;
import org.asyndgan.imaging.patients.CaseFiles;
import org.asyndgan.imaging.patients.HeldOut;
import org.asyndgan.imaging.patients.Split;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A site with one label file per organ. Listing reads no voxels, so the files hold only their names. */
class FileListTest {

    private static final String ROWS = "file,split,patient\na.nii,train,ann\nb,test,bob\n";

    @TempDir
    Path root;

    private Path site;
    private FileList list;

    @BeforeEach
    void listTheSite() throws IOException {
        site = root.resolve("mercy");
        for (String file : List.of("images/a.nii", "images/b.nii", "labels/a/liver.nii", "labels/b/liver.nii")) {
            write(file, file);
        }
        write("manifest.csv", ROWS);
        write("dataset.json", "{\"channel_names\": {\"0\": \"CT\"}, \"numTraining\": 2}");
        list = FileList.fromJson(
                FileList.of(site, Sha256::ofFile, HeldOut.FIFTH).toJson(), site, Sha256::ofFile);
    }

    @Test
    void yieldsWhatAScanFinds() throws IOException {
        assertThat(open()).isEqualTo(SiteFolder.open(site));
        assertThat(list.addedFiles()).isZero();
    }

    /** The hash is that of the text which version 0.8.0 wrote, and which its approvals name. */
    @Test
    void hasTheSameTextInEveryRelease() {
        assertThat(Sha256.hex(list.toJson().getBytes(StandardCharsets.UTF_8)))
                .isEqualTo("2c4314f42bfed9336d337c0478b4cb8853bd54b947855cd3ce660a9cc8223971");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "null", "{\"cases\": [{\"name\": ann"})
    void refusesADamagedTextWithoutQuotingIt(String json) {
        assertThatIOException()
                .isThrownBy(() -> FileList.fromJson(json, site, Sha256::ofFile))
                .withMessage("the list of files is cut off or damaged")
                .withNoCause();
    }

    @Test
    void aWorkerOnAFrozenSiteKeepsItsApprovedListWhenTheFilesMove() throws IOException {
        Files.writeString(root.resolve("labelmap.txt"), "liver:1,1,1::");
        var frozen = new FrozenSite(root.resolve("run/mercy"));
        frozen.write(SiteFolder.open(site));
        write("manifest.csv", "file,split\na,test\n");
        String approved =
                FileList.of(frozen.path(), Sha256::ofFile, HeldOut.FIFTH).toJson();

        Path moved =
                Files.move(site, Files.createDirectory(root.resolve("moved")).resolve("mercy"));
        Files.move(root.resolve("labelmap.txt"), moved.resolveSibling("labelmap.txt"));
        frozen.write(frozen.list(Sha256::ofFile).movedTo(moved));
        list = FileList.fromJson(approved, frozen.path(), Sha256::ofFile);

        assertThat(list.changes()).isEmpty();
        assertThat(open().cases(Split.TRAIN))
                .extracting(CaseFiles::image)
                .containsExactly(moved.resolve("images/a.nii"));
        assertThat(SiteFolder.open(frozen.path())).isEqualTo(open());
    }

    @Test
    void ignoresAddedFilesAlsoInTheFolderOfACase() throws IOException {
        SiteFolder before = open();
        for (String file : List.of("images/a_0001.nii", "images/c.nii.part", "labels/d.nii", "labels/a/aorta.nii")) {
            write(file, "");
        }
        write("manifest.csv", ROWS + "c,train,cy\n");
        write("dataset.json", "{\"channel_names\": {\"0\": \"CT\"}, \"numTraining\": 3}");

        SiteFolder after = open();

        assertThat(list.changes()).isEmpty();
        assertThat(list.addedFiles()).isEqualTo(4);
        assertThat(after.description()).isEqualTo(before.description());
        assertThat(after.cases()).hasSize(2).endsWith(before.cases().get(1));
        assertThat(after.cases().get(0).scan()).isEqualTo(before.cases().get(0).scan());
        assertThat(Structures.names(after.cases().get(0))).containsExactly("liver");
    }

    @Test
    void reportsChangedFilesRowsAndChannels() throws IOException {
        write("images/a.nii", "other");
        Files.delete(site.resolve("labels/b/liver.nii"));
        write("manifest.csv", ROWS.replace("test", "train"));
        write("dataset.json", "{\"channel_names\": {\"0\": \"T1\"}}");

        assertThat(list.changes())
                .hasSize(4)
                .startsWith("images/a.nii has changed", "labels/b/liver.nii is missing")
                .anyMatch(change -> change.contains("row of b"))
                .anyMatch(change -> change.contains("dataset.json"));
    }

    @Test
    void canDropAHeldOutCaseButNoTrainingCase() throws IOException {
        Files.delete(site.resolve("images/b.nii"));
        list = list.updated().orElseThrow();
        assertThat(open().cases()).extracting(CaseFiles::name).containsExactly("a");

        write("manifest.csv", "file,split,patient\n");
        assertThat(list.updated()).isEmpty();
    }

    /** The lists are of a release that took a case column for the patient, and did not know "Patient ID". */
    @ParameterizedTest
    @CsvSource({"case, patient", "Patient ID, note"})
    void keepsItsPatientsIfAColumnIsReadDifferently(String column, String takenFor) throws IOException {
        write("manifest.csv", ROWS.replace("patient", takenFor));
        list = FileList.of(site, Sha256::ofFile, HeldOut.FIFTH);
        SiteFolder approved = open();
        write("manifest.csv", ROWS.replace("patient", column));

        assertThat(list.changes()).isEmpty();
        assertThat(open()).isEqualTo(approved);

        write("manifest.csv", ROWS.replace("patient", column).replace("test", "train"));

        assertThat(list.changes()).singleElement().asString().contains("row of b");
    }

    @Test
    void reportsAChangedOrErasedPatient() throws IOException {
        write("manifest.csv", ROWS.replace("ann", "bob"));
        assertThat(list.changes()).singleElement().asString().contains("row of a");

        write("manifest.csv", ROWS.replace("ann", ""));
        assertThat(list.changes()).singleElement().asString().contains("row of a");
    }

    private SiteFolder open() throws IOException {
        return list.open(root.resolve("links"));
    }

    private void write(String name, String text) throws IOException {
        Files.createDirectories(site.resolve(name).getParent());
        Files.writeString(site.resolve(name), text);
    }
}
