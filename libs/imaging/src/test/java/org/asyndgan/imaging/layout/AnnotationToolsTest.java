package org.asyndgan.imaging.layout;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.entry;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.asyndgan.imaging.patients.CaseFiles;
import org.asyndgan.imaging.prepared.LoadedCase;
import org.asyndgan.imaging.prepared.TestImages;
import org.asyndgan.imaging.volume.NiftiWriter;
import org.asyndgan.imaging.volume.Plane;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The ways in which annotation tools store labels. All cases have four pixels in a row. */
class AnnotationToolsTest {

    private static final String COCO =
            "{\"info\": {}, \"annotations\": [{\"id\": 1}], \"images\": [], \"categories\": []}";

    @TempDir
    Path root;

    private Path site;

    @BeforeEach
    void nameTheSite() {
        site = root.resolve("mercy");
    }

    @Test
    void mergesOnePicturePerClassByName() {
        picture("images/ann.png", 1, 2, 3, 4);
        picture("labels/ann/vessel.png", 255, 0, 0, 0);
        TestImages.rgb(site.resolve("labels/ann/ann_tumour.png"), 4, 0, 0, 0, 0, 0, 0, 0, 0, 9, 0, 0, 9);
        picture("images/bob.png", 4, 3, 2, 1);
        TestImages.write(
                site.resolve("labels/bob/Vessel.png"),
                TestImages.indexed(4, new int[] {0xffffff, 0xff0000}, 0, 1, 0, 0));

        SiteFolder found = SiteFolder.open(site);

        assertThat(found.classNames()).containsExactly(entry(0, "background"), entry(1, "tumour"), entry(2, "vessel"));
        assertThat(labels(found)).containsExactly(List.of(2, 0, 1, 1), List.of(0, 2, 0, 0));
        assertThat(found.skipped().description()).isEmpty();
    }

    @Test
    void givesPicturesTheDeclaredValuesAndSkipsOtherStructures() {
        picture("images/ann.png", 1, 2, 3, 4);
        picture("labels/ann_mask/liver.png", 1, 1, 1, 0);
        picture("labels/ann_mask/tumour.png", 0, 1, 0, 0);
        picture("labels/ann_mask/ruler.png", 0, 0, 0, 1);
        TestImages.text(site.resolve("dataset.json"), "{\"labels\": {\"liver\": 300, \"tumour\": 5}}");

        assertThat(labels(SiteFolder.open(site))).containsExactly(List.of(300, 5, 300, 0));
    }

    @Test
    void namesAPictureThatOthersCoverCompletely() {
        picture("images/ann.png", 1, 2, 3, 4);
        picture("labels/ann/cell.png", 1, 1, 0, 0);
        picture("labels/ann/nucleus.png", 1, 0, 0, 0);
        picture("labels/ann/plasma.png", 0, 1, 0, 0);

        SiteFolder found = SiteFolder.open(site);

        assertThat(load(found, found.cases().getFirst()).hiddenSegments()).containsExactly("cell");
    }

    @Test
    void refusesAStructureWithSeveralValuesOrOfAnotherSize() {
        picture("images/ann.png", 1, 2, 3, 4);
        picture("labels/ann/liver.png", 0, 1, 2, 0);
        assertThatThrownBy(() -> labels(SiteFolder.open(site)))
                .hasMessageContainingAll("liver.png", "several values", "ADG-215");

        picture("labels/ann/liver.png", 0, 1, 1);
        assertThatThrownBy(() -> labels(SiteFolder.open(site)))
                .hasMessageContainingAll("liver.png", "3 x 1", "ADG-205");
    }

    @Test
    void skipsASpareFolderOfPicturesBesideTheLabels() {
        picture("images/ann.png", 1, 2, 3, 4);
        picture("labels/ann.png", 0, 1, 0, 0);
        picture("labels/final/ann.png", 1, 1, 1, 0);

        SiteFolder found = SiteFolder.open(site);

        assertThat(labels(found)).containsExactly(List.of(0, 1, 0, 0));
        assertThat(found.skipped().count(SkippedFiles.Reason.FOLDER)).isOne();
    }

    @Test
    void takesTheFolderOfPicturesOfAVolumeForSlices() throws IOException {
        volume("images/ann.nii", 1, 2, 3, 4);
        picture("labels/ann/000.png", 0, 1, 0, 0);

        assertThatThrownBy(() -> SiteFolder.open(site)).hasMessageContainingAll("Stack slices", "ADG-204");
    }

    @Test
    void namesFoldersOfClasses() {
        picture("images/ann.png", 1, 2, 3, 4);
        picture("labels/liver/ann.png", 0, 1, 0, 0);
        picture("labels/tumour/ann.png", 0, 0, 1, 0);

        assertThatThrownBy(() -> SiteFolder.open(site))
                .hasMessageContainingAll("liver, tumour", "folders of classes", "ADG-204");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "labels/instances_default.json",
                "annotations/a.json",
                "images/_annotations.coco.json",
                "result.json"
            })
    void namesCoco(String name) throws IOException {
        picture("images/ann.png", 1, 2, 3, 4);
        Files.createDirectories(site.resolve(name).getParent());
        Files.writeString(site.resolve(name), COCO);

        for (Path data : List.of(root, site)) {
            assertThatThrownBy(() -> DatasetFolder.open(data)).hasMessageContainingAll(name, "COCO", "ADG-204");
        }
    }

    @ParameterizedTest
    @CsvSource({"images/, labels/", "'', labels/", "images/, images/labels/"})
    void readsOnlyTheFinalLabelsOfMonaiLabel(String images, String tags) throws IOException {
        volume(images + "ann.nii", 1, 2, 3, 4);
        volume(images + "bob.nii", 4, 3, 2, 1);
        volume(tags + "final/ann.nii", 1, 1, 0, 2);
        volume(tags + "original/ann.nii", 0, 0, 0, 1);
        volume(tags + "original/bob.nii", 0, 0, 0, 1);
        TestImages.text(site.resolve(images + "datastore_v2.json"), "{}");

        for (Path data : List.of(root, site)) {
            SiteFolder found = DatasetFolder.open(data).sites().getFirst();
            assertThat(labels(found)).containsExactly(List.of(2, 0, 1, 1));
            assertThat(found.skipped().description()).isEqualTo("1 without a final label");
        }
        assertThat(ScanTree.of(site, root.resolve("out"), false).images())
                .containsExactly(site.resolve(images + "ann.nii"), site.resolve(images + "bob.nii"));
    }

    @Test
    void allowsACaseNamedFinal() throws IOException {
        volume("images/final.nii", 1, 2, 3, 4);
        volume("labels/final/liver.nii", 1, 0, 0, 1);

        assertThat(SiteFolder.open(site).classNames()).containsEntry(1, "liver");
    }

    @ParameterizedTest
    @ValueSource(strings = {".seg.nrrd", ".nrrd", ".mha", "/Segmentation.nrrd"})
    void readsSlicersSegmentNamesUnderAnyEnding(String ending) throws IOException {
        segmentation("images/ann.nrrd");
        segmentation("images/bob.nrrd");
        segmentation("labels/ann" + ending, "metastasis", "cyst");
        segmentation("labels/bob" + ending, "cyst", "metastasis");

        SiteFolder found = SiteFolder.open(site);

        assertThat(found.classNames()).containsEntry(1, "cyst").containsEntry(2, "metastasis");
        assertThat(labels(found)).containsExactly(List.of(0, 2, 1, 1), List.of(0, 1, 2, 2));
    }

    @Test
    void keepsTheStoredValuesOfSegmentsInARunThatHasNoClassNames() throws IOException {
        segmentation("images/ann.nrrd");
        segmentation("labels/ann.nrrd", "metastasis", "cyst");
        SiteFolder now = SiteFolder.open(site);

        var stored = new SiteFolder(site, now.name(), now.cases(), now.labelMapping(), DatasetJson.NONE, now.skipped());

        assertThat(labels(stored)).containsExactly(List.of(0, 1, 2, 2));
    }

    private void picture(String name, int... pixels) {
        TestImages.grey(site.resolve(name), pixels.length, pixels);
    }

    /** The file is in RAS, so its row is shown from its last voxel to its first. */
    private void volume(String name, double... voxels) throws IOException {
        new NiftiWriter(4, 1, 1, voxels).write(site.resolve(name));
    }

    /** Writes the voxels 0, 1, 2, 2, with segments that are numbered from 1 on. */
    private void segmentation(String name, String... segments) throws IOException {
        boolean isMeta = name.endsWith("mha");
        var text = new StringBuilder(
                isMeta
                        ? "DimSize = 4 1 1\nElementSpacing = 1 1 3\nElementType = MET_UCHAR\nBinaryData = False\n"
                        : "NRRD0004\ntype: uchar\nsizes: 4 1 1\nspace directions: (1,0,0) (0,1,0) (0,0,3)\nencoding: ascii\n");
        for (int n = 0; n < segments.length; n++) {
            text.append("Segment%d_Name:=%s\nSegment%d_LabelValue:=%d\n"
                    .formatted(n, segments[n], n, n + 1)
                    .replace(":=", isMeta ? " = " : ":="));
        }
        Files.createDirectories(site.resolve(name).getParent());
        Files.writeString(site.resolve(name), text + (isMeta ? "ElementDataFile = LOCAL" : "") + "\n0 1 2 2");
    }

    private static LoadedCase load(SiteFolder site, CaseFiles files) {
        return LoadedCase.read(site, files, site.labelReader(), Plane.NONE);
    }

    private static List<List<Integer>> labels(SiteFolder site) {
        return site.cases().stream()
                .map(files -> load(site, files).label())
                .map(label ->
                        IntStream.range(0, label.size()).mapToObj(label::at).toList())
                .toList();
    }
}
