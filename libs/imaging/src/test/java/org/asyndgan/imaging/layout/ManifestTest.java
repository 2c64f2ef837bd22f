package org.asyndgan.imaging.layout;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.asyndgan.imaging.patients.CaseFiles;
import org.asyndgan.imaging.prepared.TestImages;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A site with the cases 00 to 03, of which the manifest leaves out the last. */
class ManifestTest {

    private static final String CLEAN = "file,split,patient\n00.png,train,ann\n01.png,train,ann\n02.png,test,bob\n";

    @TempDir
    Path root;

    private Path site;

    @BeforeEach
    void writeTheSite() {
        site = root.resolve("st-mary");
        TestImages.site(site, 4);
    }

    @ParameterizedTest
    @ValueSource(strings = {"manifest.csv", "manifest.CSV", "st-mary/manifest.CSV", "st-mary/ManiFest.csv"})
    void isFoundInTheFolderOrItsParentInAnyLetterCase(String name) throws IOException {
        Files.writeString(root.resolve(name), CLEAN);

        assertApplied();
    }

    @ParameterizedTest
    @ValueSource(strings = {"St-Mary", "St. Mary", "st_mary", "STMARY"})
    void maySpellTheSiteDifferentlyInEachRow(String spelling) throws IOException {
        Files.writeString(
                root.resolve("manifest.csv"),
                "site,file,split,patient\n#,00,train,ann\nst-mary,01,train,ann\n#,02,test,bob".replace("#", spelling));

        assertApplied();
    }

    @Test
    void namesAnNnUnetFolderWithoutItsNumber() throws IOException {
        Path numbered = Files.move(site, root.resolve("Dataset001_Mercy"));
        Files.move(numbered.resolve("images"), numbered.resolve("imagesTr"));
        Files.move(numbered.resolve("labels"), numbered.resolve("labelsTr"));
        TestImages.text(root.resolve("manifest.csv"), "file,site", "01,mercy");

        assertThat(SiteFolder.open(numbered).cases())
                .extracting(CaseFiles::name)
                .containsExactly("01");
    }

    @Test
    void doesNotLendTheRowsOfASiteToOneWithASimilarName() {
        TestImages.site(root.resolve("stmary"), 4);
        TestImages.text(root.resolve("manifest.csv"), "file,site", "01,st-mary", "02,stmary");

        assertThat(SiteFolder.open(site).cases()).extracting(CaseFiles::name).containsExactly("01");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "file;split;patient\n00.png;train;ann\n01.png;train;ann\n02.png;test;bob",
                "file\tnote\tsplit\tpatient\n00.png\t\ttrain\tann\n01.png\ta, b\ttrain\tann\n02.png\t\ttest\tbob",
                "sep=;\r\nFile;Split;Patient ID\r\n00.png;train;ann\r\n;;\r\n01.png;train;ann\r\n02.png;test;bob;",
                "Liver \"study, 2026\nFile,export.xlsx,\n,,\n\n" + CLEAN + "\n,,\n"
            })
    void isReadAsSpreadsheetsSaveIt(String text) throws IOException {
        Files.writeString(site.resolve("manifest.csv"), text);

        assertApplied();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "manifest.csv | file,site/00,Saint Mary's | only for Saint Mary's",
                "manifest.csv | name,site/00,st-mary | no file column",
                "manifest.xlsx | PK | Save it as manifest.csv",
                "st-mary/manifest.csv.txt | file/00 | Save it as manifest.csv",
                "st-mary/manifest.csv | / | is empty",
                "st-mary/manifest.csv | 00.png,train/file,split/01.png,test | above the header in line 2",
                "st-mary/manifest.csv | Title//file;split/00;train/01;tuning | Line 5"
            })
    void stopsTheCommandIfItCannotBeApplied(String name, String lines, String cause) throws IOException {
        Files.writeString(root.resolve(name), lines.replace('/', '\n'));

        assertThatThrownBy(() -> SiteFolder.open(site))
                .hasMessageContainingAll(root.resolve(name).toString(), cause);
    }

    @Test
    void needsASiteColumnAboveSeveralSitesEvenIfOnlyOneIsOpened() throws IOException {
        TestImages.site(root.resolve("mercy"), 4);
        Files.writeString(root.resolve("manifest.csv"), CLEAN);

        assertThatThrownBy(() -> SiteFolder.open(site)).hasMessageContainingAll("no site column", "ADG-212");
    }

    @Test
    void isNotOverruledByTheSitesOwnIfItHasNoSiteColumn() throws IOException {
        Files.writeString(root.resolve("manifest.csv"), CLEAN);
        Files.writeString(site.resolve("manifest.csv"), "file\n03.png");

        assertThatThrownBy(() -> SiteFolder.open(site)).hasMessageContainingAll("Keep one", "ADG-212");
    }

    @Test
    void isNotSkippedIfItIsABrokenLink() throws IOException {
        Files.createSymbolicLink(site.resolve("manifest.csv"), root.resolve("gone.csv"));

        assertThatThrownBy(() -> SiteFolder.open(site)).hasMessageContainingAll("cannot be read", "ADG-212");
    }

    @Test
    void otherFilesAndFoldersAreNotMissedForTheirLetterCase() throws IOException {
        TestImages.text(root.resolve("LabelMap.TXT"), "liver:255,255,255::");
        assertThat(SiteFolder.open(site).classNames()).containsEntry(1, "liver");

        Files.createDirectory(site.resolve("imagesTS"));
        assumeFalse(Files.exists(site.resolve("imagesTs")), "The file system ignores letter case");
        assertThatThrownBy(() -> SiteFolder.open(site)).hasMessageContaining("imagesTS but imagesTs is expected");
    }

    private void assertApplied() {
        for (SiteFolder found :
                List.of(SiteFolder.open(site), DatasetFolder.open(root).sites().getFirst())) {
            assertThat(found.cases())
                    .map(files -> files.name() + " " + files.split() + " " + files.group())
                    .containsExactly("00 TRAIN ann", "01 TRAIN ann", "02 TEST bob");
        }
    }
}
