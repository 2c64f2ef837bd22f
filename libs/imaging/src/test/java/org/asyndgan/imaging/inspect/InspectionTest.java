package org.asyndgan.imaging.inspect;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.awt.image.BufferedImage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.asyndgan.imaging.labels.LabelMapping;
import org.asyndgan.imaging.layout.DatasetFolder;
import org.asyndgan.imaging.prepared.SamplesTest;
import org.asyndgan.imaging.prepared.TestImages;
import org.asyndgan.imaging.problem.DatasetException;
import org.asyndgan.imaging.problem.Warning;
import org.asyndgan.imaging.problem.WarningCode;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class InspectionTest {

    @TempDir
    private Path root;

    @Test
    void describesTheSamples() {
        Inspection inspection = inspect(SamplesTest.SAMPLES, LabelMapping.NONE);

        assertThat(inspection.lines().get(0))
                .isEqualTo(SamplesTest.SAMPLES
                        + ": 4 sites, 147 training and 39 test cases, channels R, G, B, label values 0, 255");
        assertThat(inspection.lines().get(1))
                .isEqualTo(
                        "  cytology: 39 train, 9 test (13 and 3 patients); 128 x 128 px; 8 bits, 30 to 254; labels [0, 255], 5.3 % of the"
                                + " pixels above 0");
        assertThat(inspection.findings())
                .last()
                .isEqualTo("Site fluorescence-b has grey images, which are used as RGB. [grey-as-rgb]");
    }

    @Test
    void findsNothingWrongWithOneSiteOfThem() {
        assertThat(inspect(SamplesTest.SAMPLES.resolve("tissue"), LabelMapping.NONE)
                        .warnings())
                .isEmpty();
    }

    @Test
    void reportsWarnings() throws IOException {
        TestImages.site(root.resolve("mercy"), 3);
        Files.writeString(
                root.resolve("manifest.csv"),
                "file,site,patient,split\n00.png,mercy,p1,train\n01.png,mercy,p1,test\n02.png,mercy,p2,train\n");

        assertThat(inspect(root, LabelMapping.NONE).findings())
                .contains(
                        "Site mercy: 1 patients are both in and outside the test set; this leakage inflates test scores. [shared-patients]",
                        "Site mercy has 2 training images, which is few to learn from; add more if you can. [few-images]");
    }

    @Test
    void explainsWhyAFolderCannotBeUsed() {
        assertThatThrownBy(this::inspection).hasMessageContainingAll(root + " contains no site", "ADG-203");
    }

    @Nested
    class RaisesASeriousWarning {

        @Test
        void ofAPatientWhoTrainsAndTestsAtOneSite() throws IOException {
            TestImages.site(root.resolve("mercy"), 3);
            manifest("00.png,mercy,p1,train", "01.png,mercy,p1,test", "02.png,mercy,p2,train");

            assertThat(serious())
                    .containsExactly(
                            "Site mercy: 1 patients are both in and outside the test set; this leakage inflates test"
                                    + " scores.");
        }

        @Test
        void ofAPatientWhoTrainsAtOneSiteAndTestsAtAnother() throws IOException {
            // The images of st-mary differ from those of mercy by one grey level.
            TestImages.site(root.resolve("mercy"), 1);
            sharpSite("st-mary", 90, 255);
            manifest("00.png,mercy,p1,train", "00.png,st-mary,p1,test");

            assertThat(serious())
                    .containsExactly("1 patients have test cases at one site and others at another; this leakage"
                            + " inflates test scores. If they are different people, give them different ids.");
        }

        @Test
        void ofOneImageInTrainingAndTest() {
            // The hash of the names makes 03 the only test case.
            TestImages.site(root.resolve("mercy"), 4);
            TestImages.grey(root.resolve("mercy/images/04.png"), 8, image(3));
            TestImages.grey(root.resolve("mercy/labels/04.png"), 8, marked(255));

            assertThat(serious())
                    .containsExactly("1 images are identical in the training and test sets; this leakage"
                            + " inflates test scores. Remove the duplicates.");
        }

        @Test
        void ofOnePatientsScansUnderTwoIds() throws IOException {
            int[] mask = new int[32 * 32];
            Arrays.fill(mask, 100, 260, 1);
            int[] other = new int[32 * 32];
            Arrays.fill(other, 300, 460, 1);
            for (int i = 0; i < 3; i++) {
                int[] image = new int[32 * 32];
                image[i] = 200;
                TestImages.grey(root.resolve("mercy/images/0" + i + ".png"), 32, image);
                TestImages.grey(root.resolve("mercy/labels/0" + i + ".png"), 32, i == 2 ? other : mask);
            }
            manifest("00.png,mercy,roe,train", "01.png,mercy,doe,test", "02.png,mercy,poe,train");

            assertThat(serious())
                    .containsExactly(
                            "1 test images have exactly the same mask as a training image, which suggests the same"
                                    + " patient; this leakage inflates test scores. Give scans of one patient the same"
                                    + " id in the patient column of manifest.csv, or keep one scan per patient.");
        }

        @Test
        void andNamesDuplicateImages() {
            TestImages.site(root.resolve("mercy"), 4);
            TestImages.grey(root.resolve("mercy/images/04.png"), 8, image(2));
            TestImages.grey(root.resolve("mercy/labels/04.png"), 8, marked(255));

            assertThat(inspection().lines()).contains("  Duplicate images: mercy/02 and mercy/04");
        }

        @Test
        void ofSitesThatWriteOneClassInTwoWays() {
            sharpSite("mercy", 10, 255);
            sharpSite("st-mary", 90, 1);

            assertThat(serious())
                    .hasSize(3)
                    .startsWith("Sites mercy and st-mary have no label value above 0 in common ([0, 255] and [0, 1])."
                            + " If they mean the same classes, remap them, such as with --label-map st-mary:1=255.");
        }

        @Test
        void ofOneSiteThatWritesOneClassInTwoWays() {
            TestImages.site(root.resolve("mercy"), 1);
            TestImages.grey(root.resolve("mercy/images/01.png"), 8, image(70));
            TestImages.grey(root.resolve("mercy/labels/01.png"), 8, marked(1));

            assertThat(serious())
                    .containsExactly(
                            "Site mercy stores the foreground as 1 in some labels and as 255 in others; if they are"
                                    + " one class, merge them with --label-map 255=1.");
        }

        @Test
        void ofASiteWhoseImagesAreAllOfOneValue() {
            for (String name : List.of("a", "b")) {
                TestImages.grey(root.resolve("mercy/images/" + name + ".png"), 8, new int[64]);
                TestImages.grey(root.resolve("mercy/labels/" + name + ".png"), 8, marked(255));
            }

            assertThat(serious()).containsExactly("Site mercy: every image is constant. Export the images again.");
        }

        @Test
        void ofLabelsWithoutBackground() {
            int[] label = new int[64];
            Arrays.fill(label, 1);
            label[9] = 2;
            TestImages.grey(root.resolve("mercy/images/a.png"), 8, image(3));
            TestImages.grey(root.resolve("mercy/labels/a.png"), 8, label);

            assertThat(serious())
                    .containsExactly("Site mercy: no label contains 0, the background value; map the background to 0"
                            + " with --label-map, such as 1=0.");
        }

        @Test
        void ofASiteThatMarksNothing() {
            sharpSite("mercy", 10, 255);
            sharpSite("st-mary", 90, 0);

            assertThat(serious())
                    .containsExactly(
                            "Site st-mary: no label has any foreground, so its discriminator sees only empty masks.");
        }

        @Test
        void ofLabelsWithSoftEdges() {
            // A step from 0 to 200 spread over four columns, as interpolation produces.
            int[] label = new int[64];
            for (int p = 0; p < 64; p++) {
                label[p] = new int[] {0, 0, 40, 80, 120, 160, 200, 200}[p % 8];
            }
            TestImages.grey(root.resolve("mercy/images/a.png"), 8, image(3));
            TestImages.grey(root.resolve("mercy/labels/a.png"), 8, label);

            assertThat(serious())
                    .singleElement()
                    .asString()
                    .contains("interpolation", "--label-map 1-99=0,100-255=200");
        }

        @Test
        void ofMasksThatWereAJpeg() {
            int[] label = new int[64];
            for (int p = 0; p < 64; p++) {
                label[p] = new int[] {0, 0, 3, 0, 255, 252, 255, 255}[p % 8];
            }
            TestImages.grey(root.resolve("mercy/images/a.png"), 8, image(3));
            TestImages.grey(root.resolve("mercy/labels/a.png"), 8, label);

            assertThat(serious()).singleElement().asString().contains("JPEG", "--label-map 1-127=0,128-255=255");
            assertThat(inspect(root, LabelMapping.parse(List.of("1-127=0", "128-255=255")))
                            .seriousWarnings())
                    .isEmpty();
        }

        @Test
        void ofLabelsThatNumberObjects() {
            objects("a", 9);
            objects("b", 12);

            assertThat(serious())
                    .containsExactly("Site mercy: the 13 label values look like instance ids, not"
                            + " classes; merge them with --label-map 1-65535=1. If they are anatomical structures,"
                            + " group them, for example with --label-map 1-36=1,37-90=2.");
        }

        /** Squares of 2 x 2 pixels, numbered from 1. */
        private void objects(String name, int count) {
            int[] label = new int[32 * 32];
            for (int object = 0; object < count; object++) {
                int corner = object / 8 * 4 * 32 + object % 8 * 4;
                for (int p : new int[] {0, 1, 32, 33}) {
                    label[corner + p] = object + 1;
                }
            }
            int[] image = new int[32 * 32];
            image[0] = count;
            TestImages.grey(root.resolve("mercy/images/" + name + ".png"), 32, image);
            TestImages.grey(root.resolve("mercy/labels/" + name + ".png"), 32, label);
        }

        private List<String> serious() {
            return inspection().seriousWarnings().stream().map(Warning::text).toList();
        }
    }

    @Test
    void reportsThatSomeMasksMayBeSwapped() {
        int[] swapped = new int[64];
        Arrays.fill(swapped, 255);
        swapped[9] = 0;
        for (int i = 0; i < 4; i++) {
            TestImages.grey(root.resolve("mercy/images/" + i + ".png"), 8, image(i));
            TestImages.grey(root.resolve("mercy/labels/" + i + ".png"), 8, i == 2 ? swapped : marked(255));
        }

        assertThat(inspection().findings())
                .contains(
                        "Site mercy: 1 of 4 labels have foreground along the whole border, unlike the others; if they are"
                                + " inverted, export them again. [inverted-labels]");
    }

    @Test
    void asksWhetherNamesBeginWithAPatient() throws IOException {
        for (int i = 0; i < 8; i++) {
            String name = "P" + i / 4 + "_" + i % 4;
            TestImages.grey(root.resolve("mercy/images/" + name + ".png"), 8, image(i));
            TestImages.grey(root.resolve("mercy/labels/" + name + ".png"), 8, marked(255));
        }

        assertThat(inspection().findings())
                .contains("Site mercy: if the files named after P0 belong to one patient, that patient is both in and"
                        + " outside the test set, and so are 1 more; a patient column in manifest.csv keeps"
                        + " patients together. [similar-names]");
    }

    @Test
    void doesNotTakeTwoRingsOfClassesForSoftEdges() {
        int[] label = new int[64];
        for (int p = 0; p < 64; p++) {
            label[p] = new int[] {0, 0, 1, 2, 3, 3, 3, 3}[p % 8];
        }
        TestImages.grey(root.resolve("mercy/images/a.png"), 8, image(3));
        TestImages.grey(root.resolve("mercy/labels/a.png"), 8, label);

        assertThat(inspection().seriousWarnings()).isEmpty();
    }

    @Test
    void countsSkippedFilesByReason() throws IOException {
        TestImages.site(root.resolve("mercy"), 1);
        Path images = root.resolve("mercy/images");
        Files.createFile(images.resolve(".DS_Store"));
        Files.createFile(images.resolve("Thumbs.db"));
        Files.createFile(images.resolve("scan.npy"));
        Files.createDirectory(images.resolve("p1"));
        Files.createSymbolicLink(images.resolve("02.png"), Path.of("../.git/annex/objects/gone"));
        Files.createFile(root.resolve("mercy/notes.txt"));
        Files.createDirectory(root.resolve("results"));

        assertThat(report())
                .contains(
                        "    skipped: 2 hidden, 1 broken links, 1 folders inside images and labels, 1 of other"
                                + " types (.npy 1), 1 outside images and labels",
                        "  Folders that are not sites: results",
                        "Site mercy: 1 images and labels are broken links and are skipped; fetch their content first,"
                                + " for example with git annex get or dvc pull. [broken-links]",
                        "Site mercy: 1 files have unsupported types (.npy 1) and are skipped; convert images"
                                + " to PNG, TIFF or NIfTI. [skipped-files]",
                        "Site mercy: 1 folders inside images and labels are not searched; move their files up and"
                                + " give them unique names. [skipped-files]");
    }

    @Test
    void listsUnknownManifestColumns() throws IOException {
        TestImages.site(root.resolve("mercy"), 2);
        Files.writeString(root.resolve("manifest.csv"), "file,site,x,patient_id\n00.png,mercy,,p1\n01.png,mercy,,p1\n");

        assertThat(report())
                .contains("  Unused manifest columns: x")
                .anyMatch(line -> line.contains("(1 and 0 patients)"));
    }

    @Test
    void refusesSeriousWarningsThatNobodyAccepted() {
        sharpSite("mercy", 10, 255);
        sharpSite("st-mary", 90, 1);

        assertThatThrownBy(() -> inspection().requireAccepted(Set.of(WarningCode.ABSENT_CLASS)))
                .isInstanceOf(DatasetException.class)
                .hasMessage("The data set can be used, but scores would be unreliable: Sites mercy and st-mary have no"
                        + " label value above 0 in common ([0, 255] and [0, 1]). If they mean the same classes, remap"
                        + " them, such as with --label-map st-mary:1=255. [label-values] Fix that or, if the data is right as it is, continue with"
                        + " --accept label-values. (ADG-220)");
        assertThatCode(() -> inspection().requireAccepted(WarningCode.parse(List.of("label-values", "absent-class"))))
                .doesNotThrowAnyException();
    }

    @Test
    void printsTheColoursOfRgbMasksAndWarnsIfSitesNumberThemDifferently() {
        colouredSite("mercy", 10, 0x00FF00, 0xFF0000);
        colouredSite("north", 20, 0x00FF00, 0x00FF00);
        assertThat(inspection().remarks()).contains("mercy: label colours: 1 #00ff00, 2 #ff0000");
        assertThat(inspection().seriousWarnings()).extracting(Warning::code).containsExactly(WarningCode.ABSENT_CLASS);

        colouredSite("north", 20, 0xFF0000, 0xFF0000);
        assertThat(inspection().seriousWarnings())
                .filteredOn(warning -> warning.code() == WarningCode.CLASS_NAMES)
                .extracting(Warning::text)
                .singleElement()
                .asString()
                .contains("mercy and north", "2 #ff0000", "1 #ff0000", "labelmap.txt");
        assertThat(inspect(root, LabelMapping.parse(List.of("north:1=2", "1=unlabelled")))
                        .seriousWarnings())
                .isEmpty();
    }

    private void colouredSite(String name, int grey, int first, int second) {
        BufferedImage mask = new BufferedImage(8, 8, BufferedImage.TYPE_INT_RGB);
        mask.setRGB(1, 1, first);
        mask.setRGB(5, 5, second);
        TestImages.grey(root.resolve(name + "/images/00.png"), 8, image(grey));
        TestImages.write(root.resolve(name + "/labels/00.png"), mask);
    }

    private Stream<String> report() {
        Inspection found = inspection();
        return Stream.concat(found.lines().stream(), found.warnings().stream().map(Warning::toString));
    }

    private Inspection inspection() {
        return inspect(root, LabelMapping.NONE);
    }

    private void manifest(String... lines) throws IOException {
        Files.writeString(root.resolve("manifest.csv"), "file,site,patient,split\n" + String.join("\n", lines) + "\n");
    }

    /** A site with one case: a constant image with a mark, and a label with one foreground pixel. */
    private void sharpSite(String name, int grey, int value) {
        TestImages.grey(root.resolve(name + "/images/00.png"), 8, image(grey));
        TestImages.grey(root.resolve(name + "/labels/00.png"), 8, marked(value));
    }

    private static int[] image(int grey) {
        int[] image = new int[64];
        Arrays.fill(image, grey);
        image[9] = 200;
        return image;
    }

    private static int[] marked(int value) {
        int[] label = new int[64];
        label[9] = value;
        return label;
    }

    private static Inspection inspect(Path data, LabelMapping mapping) {
        DatasetFolder folder = DatasetFolder.open(data).with(mapping);
        return Inspection.of(folder, DatasetSummary.of(folder));
    }
}
