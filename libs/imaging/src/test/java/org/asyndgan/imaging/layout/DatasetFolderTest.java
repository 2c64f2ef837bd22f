package org.asyndgan.imaging.layout;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.asyndgan.imaging.access.Listing;
import org.asyndgan.imaging.patients.CaseFiles;
import org.asyndgan.imaging.patients.HeldOut;
import org.asyndgan.imaging.patients.Split;
import org.asyndgan.imaging.prepared.TestImages;
import org.asyndgan.imaging.problem.DatasetException;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DatasetFolderTest {

    @TempDir
    Path root;

    @Test
    void findsTheSitesInTheOrderOfNames() throws IOException {
        TestImages.site(root.resolve("st-mary"), 2);
        TestImages.site(root.resolve("mercy"), 3);
        Files.createDirectories(root.resolve("notes"));

        assertThat(DatasetFolder.open(root).sites())
                .extracting(SiteFolder::name)
                .containsExactly("mercy", "st-mary");
    }

    @Test
    void treatsAllSpellingsOfAPatientAsOne() {
        TestImages.site(root, 5);
        manifest("file,patient", "00.png,Müller", "01.png,b", "02.png,c", "03.png,d", "04.png,Mu\u0308ller\u00a0");

        assertThat(SiteFolder.open(root).cases())
                .extracting(CaseFiles::group)
                .containsExactly("Müller", "b", "c", "d", "Müller");
    }

    @Test
    void readsAManifestWhoseNameBeginsWithACapital() {
        TestImages.site(root.resolve("mercy"), 2);
        TestImages.text(
                root.resolve("Manifest.csv"), "file,site,split", "00.png,mercy,Testing", "01.png,mercy,Training");

        assertThat(DatasetFolder.open(root).sites().get(0).cases())
                .extracting(CaseFiles::split)
                .containsExactly(Split.TEST, Split.TRAIN);
    }

    @Test
    void prefersASitesOwnManifest() {
        TestImages.site(root.resolve("mercy"), 2);
        TestImages.text(root.resolve("mercy/manifest.csv"), "file,split", "00.png,test", "01.png,train");
        manifest("invoice;amount", "7;12");

        assertThat(SiteFolder.open(root.resolve("mercy")).cases())
                .extracting(CaseFiles::split)
                .containsExactly(Split.TEST, Split.TRAIN);
    }

    @Test
    void takesAFolderWithImagesAndLabelsForOneSite() {
        TestImages.site(root.resolve("mercy"), 3);

        DatasetFolder folder = DatasetFolder.open(root.resolve("mercy"));

        assertThat(folder.sites()).extracting(SiteFolder::name).containsExactly("mercy");
    }

    @Test
    void selectsTestCasesByTheHashOfTheirNamesWithoutAManifest() {
        TestImages.site(root.resolve("mercy"), 11);

        assertThat(SiteFolder.open(root.resolve("mercy")).cases(Split.TEST))
                .extracting(CaseFiles::name)
                .containsExactly("03", "07");
    }

    @Test
    void pairsByBaseNameWhateverTheExtensionAndLeavesOtherFilesAlone() {
        TestImages.grey(root.resolve("images/a.b.tif"), 8, new int[64]);
        TestImages.grey(root.resolve("labels/a.b.png"), 8, new int[64]);
        TestImages.text(root.resolve("images/Thumbs.db"), "x");
        TestImages.text(root.resolve("images/.a.png"), "x");

        CaseFiles pair = SiteFolder.open(root).cases().get(0);

        assertThat(pair.name()).isEqualTo("a.b");
        assertThat(pair.label()).isEqualTo(root.resolve("labels/a.b.png"));
    }

    @Test
    void followsTheManifest() {
        TestImages.site(root.resolve("mercy"), 4);
        TestImages.site(root.resolve("st-mary"), 1);
        manifest(
                "patient,site,file,split",
                "p1,mercy,02.png,test_unseen",
                "\"p2, again\",mercy,00.png,Train",
                "p3,st-mary,00.png,train");

        DatasetFolder folder = DatasetFolder.open(root);

        SiteFolder mercy = folder.sites().get(0);
        assertThat(mercy.cases()).extracting(CaseFiles::name).containsExactly("00", "02");
        assertThat(mercy.cases()).extracting(CaseFiles::split).containsExactly(Split.TRAIN, Split.TEST);
        assertThat(mercy.cases().get(0).metadata()).isEqualTo(Map.of("patient", "p2, again"));
    }

    @Test
    void holdsOutWholePatientsIfNoSplitIsGiven() {
        TestImages.site(root.resolve("mercy"), 7);
        manifest(
                "file,site,patient",
                "00.png,mercy,p1",
                "01.png,mercy,p2",
                "02.png,mercy,p3",
                "03.png,mercy,p4",
                "04.png,mercy,p4",
                "05.png,mercy,p7",
                "06.png,mercy,p7");

        assertThat(DatasetFolder.open(root).sites().get(0).cases(Split.TEST))
                .extracting(CaseFiles::name)
                .containsExactly("05", "06");
    }

    @Test
    void findsItsRowsInTheManifestAboveASite() {
        TestImages.site(root.resolve("mercy"), 2);
        manifest("file,site,split", "01.png,mercy,test");

        assertThat(SiteFolder.open(root.resolve("mercy")).cases(Split.TEST))
                .extracting(CaseFiles::name)
                .containsExactly("01");
    }

    @Test
    void recognisesTestOnlySites() {
        TestImages.site(root.resolve("mercy"), 1);
        TestImages.site(root.resolve("st-mary"), 1);
        manifest("file,site,split", "00.png,mercy,train", "00.png,st-mary,test");

        assertThat(DatasetFolder.open(root).trainingSites())
                .extracting(SiteFolder::name)
                .containsExactly("mercy");
    }

    @Test
    void pairsNamesThatDifferInTheirUnicodeFormAlone() {
        int[] pixels = new int[64];
        TestImages.grey(root.resolve("images").resolve("gr\u00f6\u00dfe.png"), 8, pixels);
        TestImages.grey(root.resolve("labels").resolve("gro\u0308\u00dfe.png"), 8, pixels);

        assertThat(SiteFolder.open(root).cases()).extracting(CaseFiles::name).containsExactly("gr\u00f6\u00dfe");
    }

    @Test
    void findsAnImageThatTheManifestNamesInAnotherUnicodeForm() {
        int[] pixels = new int[64];
        TestImages.grey(root.resolve("mercy/images").resolve("gr\u00f6\u00dfe.png"), 8, pixels);
        TestImages.grey(root.resolve("mercy/labels").resolve("gr\u00f6\u00dfe.png"), 8, pixels);
        manifest("file,site", "gro\u0308\u00dfe.png,mercy");

        assertThat(DatasetFolder.open(root).sites().get(0).cases()).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"patient_id", "subject", "Patient", "Patient ID", "PatientID", "Patient-Nr.", "MRN"})
    void recognisesCommonNamesOfThePatientColumn(String column) {
        TestImages.site(root.resolve("mercy"), 2);
        manifest("file,site," + column, "00.png,mercy,p1", "01.png,mercy,p2");

        assertThat(DatasetFolder.open(root).sites().get(0).cases())
                .extracting(CaseFiles::group)
                .containsExactly("p1", "p2");
    }

    @Test
    void testsOnTheFirstFoldIfNoSplitIsGiven() {
        TestImages.site(root.resolve("mercy"), 4);
        manifest("file,site,fold", "00.png,mercy,2", "01.png,mercy,0", "02.png,mercy,10", "03.png,mercy,0");

        assertThat(DatasetFolder.open(root).sites().get(0).cases(Split.TEST))
                .extracting(CaseFiles::name)
                .containsExactly("01", "03");
    }

    @Test
    void refusesABlankFoldWithItsLine() {
        TestImages.site(root.resolve("mercy"), 3);
        manifest("file,site,fold", "00.png,mercy,0", "01.png,mercy, ", "02.png,mercy,1");

        assertThatThrownBy(() -> DatasetFolder.open(root)).hasMessageContainingAll("Line 3", "fold", "ADG-212");
    }

    @Test
    void readsAManifestWithTheLineEndsOfWindows() {
        TestImages.site(root.resolve("mercy"), 1);
        manifest("file,site,split\r", "00.png,mercy,test\r");

        assertThat(DatasetFolder.open(root).sites().get(0).cases(Split.TEST)).hasSize(1);
    }

    @Test
    void countsFilesThatTheManifestDoesNotName() {
        TestImages.site(root.resolve("mercy"), 3);
        manifest("file,site", "00.png,mercy");

        assertThat(DatasetFolder.open(root).sites().get(0).skipped().description())
                .isEqualTo("4 not listed in the manifest");
    }

    @Test
    void holdsOutAFifthAndAnAddedFileMovesAtMostOneCase() {
        Set<String> trained = new HashSet<>();
        for (int count = 1; count <= 40; count++) {
            // Each new name sorts before all others.
            emptyCase("%02d".formatted(99 - count));
            SiteFolder site = SiteFolder.open(root);

            assertThat(site.cases(Split.TEST))
                    .hasSize(count == 1 ? 0 : Math.max(1, Math.round(count / 5f)))
                    .filteredOn(files -> trained.contains(files.name()))
                    .hasSizeLessThanOrEqualTo(1);
            trained.clear();
            if (count > 1) {
                site.cases(Split.TRAIN).forEach(files -> trained.add(files.name()));
            }
        }
    }

    @Test
    void holdsOutAboutAFifth() {
        List<String> names = IntStream.range(0, 1000).mapToObj(i -> "case" + i).toList();

        assertThat(HeldOut.FIFTH.of(names)).hasSizeBetween(160, 240);
        assertThat(HeldOut.ALL.of(names)).hasSize(1000);
    }

    @Test
    void keepsTheSessionsOfABidsSubjectTogether() {
        for (int i = 0; i < 30; i++) {
            emptyCase("sub-" + i / 3 + "_ses-" + i % 3 + "_T1w");
        }

        SiteFolder site = SiteFolder.open(root);

        assertThat(site.patients(Split.TEST)).isNotEmpty().doesNotContainAnyElementsOf(site.patients(Split.TRAIN));
        assertThat(site.cases(Split.TEST)).hasSize(3 * site.patients(Split.TEST).size());
    }

    private void emptyCase(String name) {
        TestImages.grey(root.resolve("images/" + name + ".png"), 8, new int[64]);
        TestImages.grey(root.resolve("labels/" + name + ".png"), 8, new int[64]);
    }

    @Nested
    class Refuses {

        @Test
        void aMissingFolder() {
            refused(
                    () -> DatasetFolder.open(root.resolve("nowhere")),
                    "There is no folder " + root.resolve("nowhere") + ". Specify a folder with the subfolders images"
                            + " and labels, or a DICOM export, or a parent folder with one such folder per site. (ADG-203)");
        }

        @Test
        void aFolderWithoutSites() {
            refused(
                    () -> DatasetFolder.open(root),
                    "Folder " + root
                            + " contains no site. A site is a folder with the subfolders images and labels, or a DICOM export with RTSTRUCT or SEG."
                            + " (ADG-203)");
        }

        @Test
        void aSiteWithoutImagesFolder() throws IOException {
            Files.createDirectories(root.resolve("mercy/labels"));

            assertThatThrownBy(() -> DatasetFolder.open(root))
                    .isInstanceOf(DatasetException.class)
                    .hasMessageContainingAll(root.resolve("mercy").toString(), "no folder images", "ADG-203");
        }

        @Test
        void anEmptySite() throws IOException {
            Files.createDirectories(root.resolve("mercy/labels"));
            Files.createDirectories(root.resolve("mercy/images"));

            assertThatThrownBy(() -> DatasetFolder.open(root))
                    .isInstanceOf(DatasetException.class)
                    .hasMessageContainingAll(
                            root.resolve("mercy/images").toString(), "no image", "PNG", "NIfTI", "ADG-203");
        }

        @Test
        void aSiteMissingFromTheManifest() {
            TestImages.site(root.resolve("mercy"), 1);
            TestImages.text(root.resolve("mercy/manifest.csv"), "file,site", "00.png,st-mary");

            refused(
                    () -> SiteFolder.open(root.resolve("mercy")),
                    "Manifest " + root.resolve("mercy/manifest.csv")
                            + " lists no images for site mercy, only for st-mary. Add its images under the name of its"
                            + " folder, or remove the manifest to use all files. (ADG-203)");
        }

        @Test
        void anImageWithoutLabel() throws IOException {
            TestImages.site(root, 2);
            Files.delete(root.resolve("labels/01.png"));

            assertThatThrownBy(() -> SiteFolder.open(root))
                    .isInstanceOf(DatasetException.class)
                    .hasMessageContainingAll(root.resolve("images/01.png").toString(), "no label named 01", "ADG-204");
        }

        @Test
        void aLabelWithoutImage() throws IOException {
            TestImages.site(root, 2);
            Files.delete(root.resolve("images/01.png"));

            assertThatThrownBy(() -> SiteFolder.open(root))
                    .isInstanceOf(DatasetException.class)
                    .hasMessageContainingAll(root.resolve("labels/01.png").toString(), "no image named 01", "ADG-204");
        }

        @Test
        void twoImagesOfOneName() {
            TestImages.site(root, 1);
            TestImages.grey(root.resolve("images/00.tif"), 8, new int[64]);

            refused(
                    () -> SiteFolder.open(root),
                    "Files " + root.resolve("images/00.png")
                            + " and 00.tif have the same base name, by which images and"
                            + " labels are paired. Rename one of them. (ADG-213)");
        }

        @Test
        void tooFewTestCases() {
            TestImages.site(root.resolve("mercy"), 1);

            assertThatThrownBy(() -> SiteFolder.open(root.resolve("mercy")).require(Split.TEST, 1))
                    .isInstanceOf(DatasetException.class)
                    .hasMessageContainingAll("mercy has 0 test cases", "split column", "ADG-208");
        }

        @Test
        void aManifestThatNamesAMissingFile() {
            TestImages.site(root.resolve("mercy"), 1);
            manifest("file,site", "00.png,mercy", "77.png,mercy");

            assertThatThrownBy(() -> DatasetFolder.open(root))
                    .isInstanceOf(DatasetException.class)
                    .hasMessageContainingAll(
                            "Line 3", "77.png", root.resolve("mercy/images").toString(), "ADG-212");
        }

        @Test
        void aManifestThatNamesAMissingSite() {
            TestImages.site(root.resolve("mercy"), 1);
            manifest("file,site", "00.png,mercy", "00.png,st-mary");

            refused(
                    () -> DatasetFolder.open(root),
                    "Manifest " + root.resolve("manifest.csv") + " names the site \"st-mary\", but " + root
                            + " has no folder of that name. Add the folder, or remove the site's lines. (ADG-212)");
        }

        @Test
        void aManifestWithTwoColumnsOfOneName() {
            TestImages.site(root.resolve("mercy"), 1);
            manifest("file,site,Patient,patient", "00.png,mercy,p1,p2");

            refused(
                    () -> DatasetFolder.open(root),
                    "Manifest " + root.resolve("manifest.csv") + " has the column patient twice (column names ignore"
                            + " case). Rename one of them. (ADG-212)");
        }

        @Test
        void theRootOfTheFileSystemAsASite() {
            Path everything = root.getRoot();

            refused(
                    () -> SiteFolder.open(everything),
                    "Folder " + everything
                            + " is the file system root, not a site folder. Specify the folder that contains the"
                            + " site's images and labels. (ADG-203)");
        }

        @Test
        void aFolderThatCannotBeListed() throws IOException {
            Path file = Files.writeString(root.resolve("images"), "A file where a folder should be");

            assertThatThrownBy(() -> Listing.all(file))
                    .hasMessageContainingAll(file.toString(), "Not a directory", "ADG-203");
        }

        @Test
        void aManifestWithTwoImagesForOneLabel() {
            TestImages.site(root.resolve("mercy"), 1);
            TestImages.grey(root.resolve("mercy/images/p1/00.png"), 8, new int[64]);
            TestImages.grey(root.resolve("mercy/images/p2/00.png"), 8, new int[64]);
            manifest("file,site", "p2/00.png,mercy", "p1/00.png,mercy");

            assertThatThrownBy(() -> DatasetFolder.open(root))
                    .isInstanceOf(DatasetException.class)
                    .hasMessageContainingAll(
                            "Lines 2 and 3", root.resolve("mercy/labels/00.png").toString(), "ADG-213");
        }

        @Test
        void aManifestThatNamesAnImageTwice() {
            TestImages.site(root.resolve("mercy"), 1);
            manifest("file,site", "00.png,mercy", "00.png,mercy");

            assertThatThrownBy(() -> DatasetFolder.open(root))
                    .isInstanceOf(DatasetException.class)
                    .hasMessageContainingAll("Lines 2 and 3", "each case once", "ADG-213");
        }

        @Test
        void aManifestWithoutColumnFile() {
            manifest("name;site", "00.png;mercy");

            refused(
                    () -> DatasetFolder.open(root),
                    "Manifest " + root.resolve("manifest.csv")
                            + " has no file column in its header. The supported columns are file, site, split and"
                            + " patient, separated by commas, semicolons or tabs."
                            + " (ADG-212)");
        }

        @Test
        void aManifestThatIsNotUtf8() throws IOException {
            Files.write(root.resolve("manifest.csv"), "file,site,patient\n00.png,mercy,Müller\n".getBytes(ISO_8859_1));

            refused(
                    () -> DatasetFolder.open(root),
                    "Manifest " + root.resolve("manifest.csv")
                            + " cannot be read: line 2 is not encoded in UTF-8; save the file as UTF-8, or as"
                            + " \"CSV UTF-8\" in a spreadsheet. (ADG-212)");
        }

        @Test
        void anUnclosedQuoteAfterAFieldWithALineBreak() {
            TestImages.site(root.resolve("mercy"), 2);
            manifest("file,site,note", "00.png,mercy,\"two", "lines\"", "", "01.png,mercy,\"open");

            assertThatThrownBy(() -> DatasetFolder.open(root))
                    .hasMessageContainingAll("Line 5 ", "double quotes", "ADG-212");
        }

        @Test
        void aPathThatLeavesItsSite() {
            TestImages.site(root.resolve("mercy"), 1);
            TestImages.site(root.resolve("st-mary"), 1);
            manifest("file,site", "00.png,mercy", "../../mercy/images/00.png,st-mary");

            assertThatThrownBy(() -> DatasetFolder.open(root))
                    .isInstanceOf(DatasetException.class)
                    .hasMessageContainingAll(
                            "Line 3", "../../mercy/images/00.png", "outside the site folder", "ADG-212");
        }

        @Test
        void aFolderWhoseNameCannotNameASite() {
            TestImages.site(root.resolve("北京"), 1);

            refused(
                    () -> DatasetFolder.open(root),
                    "\"北京\" is not a valid site name: use up to 60 lower-case letters, digits, '-' and"
                            + " '_', starting with a letter or digit. Rename its folder in " + root + " and update the"
                            + " manifest, if any. (ADG-218)");
        }

        @Test
        void aManifestWithoutColumnSiteAboveSeveralSites() {
            TestImages.site(root.resolve("mercy"), 1);
            TestImages.site(root.resolve("st-mary"), 1);
            manifest("file", "00.png");

            refused(
                    () -> DatasetFolder.open(root),
                    "Manifest " + root.resolve("manifest.csv") + " is in the parent of the site folders but has no"
                            + " site column. Add the column, or put a manifest into each site's folder. (ADG-212)");
        }

        @Test
        void aLineWithTooManyFields() {
            TestImages.site(root.resolve("mercy"), 1);
            manifest("file,site", "00.png,mercy,more");

            refused(
                    () -> DatasetFolder.open(root),
                    "Line 2 of manifest " + root.resolve("manifest.csv") + " has 3 fields, but the header has 2"
                            + " columns. Give each column a field, and enclose fields that contain the header's"
                            + " separator in double quotes. (ADG-212)");
        }

        @Test
        void anUnknownSplit() {
            TestImages.site(root.resolve("mercy"), 1);
            manifest("file,site,split", "00.png,mercy,tuning");

            refused(
                    () -> DatasetFolder.open(root),
                    "Line 2 of manifest " + root.resolve("manifest.csv") + " has the split \"tuning\". Use train,"
                            + " validation or test, or a word that starts with train, val or test. (ADG-212)");
        }

        @Test
        void thePartsOfOneDataSetAsSites() {
            TestImages.site(root.resolve("train"), 3);
            TestImages.site(root.resolve("val"), 1);
            TestImages.site(root.resolve("test"), 1);

            refused(
                    () -> DatasetFolder.open(root),
                    "The folders [test, train, val] in " + root
                            + " are splits of one data set, not sites: each would"
                            + " be trained on. Move their images into one site folder and add a manifest.csv with the"
                            + " columns file and split. (ADG-203)");
        }

        @Test
        void aSiteWhoseFoldersBeginWithACapital() {
            TestImages.site(root.resolve("mercy"), 1);
            TestImages.grey(root.resolve("st-mary/Images/a.png"), 8, new int[64]);
            TestImages.grey(root.resolve("st-mary/Labels/a.png"), 8, new int[64]);

            refused(
                    () -> DatasetFolder.open(root),
                    "Folder " + root.resolve("st-mary") + " has a folder Images but images is expected."
                            + " Rename it. (ADG-203)");
        }

        @Test
        void twoManifestsForOneSite() {
            TestImages.site(root.resolve("mercy"), 2);
            manifest("file,site,split", "00.png,mercy,train", "01.png,mercy,test");
            TestImages.text(root.resolve("mercy/manifest.csv"), "file,split", "00.png,test", "01.png,train");
            String why = "Manifests " + root.resolve("manifest.csv") + " and " + root.resolve("mercy/manifest.csv")
                    + " both list the site's images. Keep one of them. (ADG-212)";

            refused(() -> DatasetFolder.open(root), why);
            refused(() -> SiteFolder.open(root.resolve("mercy")), why);
        }

        @Test
        void aLabelInAnUnsupportedFormatAndNamesIt() throws IOException {
            TestImages.site(root, 2);
            Files.move(root.resolve("labels/01.png"), root.resolve("labels/01.npy"));

            assertThatThrownBy(() -> SiteFolder.open(root))
                    .hasMessageContainingAll("only 01.npy", "Convert", "ADG-204");
        }

        @Test
        void aNameThatTheLocaleCannotDecode() {
            TestImages.site(root, 1);
            TestImages.grey(root.resolve("images/M\ufffdller.png"), 8, new int[64]);
            TestImages.grey(root.resolve("labels/M\ufffdller.png"), 8, new int[64]);

            assertThatThrownBy(() -> SiteFolder.open(root)).hasMessageContainingAll("ller.png", "LC_ALL", "ADG-203");
        }

        private void refused(ThrowingCallable call, String message) {
            assertThatThrownBy(call).isInstanceOf(DatasetException.class).hasMessage(message);
        }
    }

    private void manifest(String... lines) {
        TestImages.text(root.resolve("manifest.csv"), lines);
    }
}
