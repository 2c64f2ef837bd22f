package org.asyndgan.imaging.patients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.IntUnaryOperator;
import java.util.zip.GZIPInputStream;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.base.Sha256;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.imaging.image.TrainingSample;
import org.asyndgan.imaging.layout.FileList;
import org.asyndgan.imaging.layout.SiteFolder;
import org.asyndgan.imaging.output.CaseWriter;
import org.asyndgan.imaging.output.PngFile;
import org.asyndgan.imaging.patients.Watermark.Origin;
import org.asyndgan.imaging.problem.Warning;
import org.asyndgan.imaging.scan.DatasetSettings;
import org.asyndgan.imaging.scan.Fit;
import org.asyndgan.imaging.scan.Modality;
import org.asyndgan.imaging.scan.Scan;
import org.asyndgan.imaging.scan.ScanFiles;
import org.asyndgan.imaging.volume.NiftiWriter;
import org.asyndgan.imaging.volume.Plane;
import org.asyndgan.imaging.volume.Slices;
import org.asyndgan.imaging.volume.VolumeFiles;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A site with the real cases a and b, to which files that AsynDGAN has made are added. */
class WatermarkTest {

    private static final int SIDE = 8;
    private static final LabelMap MASK = LabelMap.generate(SIDE, SIDE, 2, p -> p < 5 ? 1 : 0);
    private static final FloatTensor IMAGE = FloatTensor.generate(p -> p / 64f, 1, SIDE, SIDE);

    @TempDir
    private Path root;

    @ParameterizedTest
    @CsvSource({".png, images", ".png, labels", ".nii.gz, images", ".nii.gz, labels"})
    void skipsACaseWithOneRenamedSyntheticFileEvenIfTheManifestTestsIt(String ending, String kind) throws IOException {
        Path made = synthetic(ending).resolve(kind + "Tr").resolve((kind.equals("images") ? "s_0000" : "s") + ending);
        realCases(ending, "a", "b", "c");
        Files.copy(made, site().resolve(kind).resolve("c" + ending), StandardCopyOption.REPLACE_EXISTING);
        assertSkipsOnlyC();

        Files.writeString(site().resolve("manifest.csv"), "file,split\na,train\nb,test\nc,test\n");
        assertSkipsOnlyC();
    }

    @Test
    void recognisesADecompressedVolumeOnAUsersGridAmongSegments() throws IOException {
        realCases(".nii.gz", "a", "b", "c");
        Path label = site().resolve("labels/c.nii.gz");
        Slices grid = Slices.read(List.of(label), Optional.empty());
        new CaseWriter(root, "").volume("s", grid, Map.of(0, grid.channels().get(0)), MASK::at);
        Files.delete(label);

        try (var in = new GZIPInputStream(Files.newInputStream(root.resolve("labels/s.nii.gz")))) {
            Files.copy(in, Files.createDirectory(site().resolve("labels/c")).resolve("liver.nii"));
        }

        assertSkipsOnlyC();
        assertThat(Watermark.originOf(root.resolve("images/s_0000.nii.gz"))).isEqualTo(Origin.OWN_OUTPUT);
    }

    @ParameterizedTest
    @ValueSource(strings = {".png", ".nii.gz"})
    void refusesASiteWithoutARealCase(String ending) throws IOException {
        Path made = synthetic(ending);

        assertThatThrownBy(() -> SiteFolder.open(made)).hasMessageContainingAll("All 1 cases", "synthetic", "ADG-203");
    }

    @ParameterizedTest
    @ValueSource(strings = {".png", ".nii.gz"})
    void skipsAPredictedMaskUntilItIsCorrected(String ending) throws IOException {
        realCases(ending, "a", "b", "c");

        // The correction of b has moved its five pixels, which keeps their sum.
        write("labels/b" + ending, predicted(ending, p -> p >= 1 && p < 6 ? 1 : 0));
        write("labels/c" + ending, predicted(ending, MASK::at));

        assertSkipsOnlyC();
        assertThat(Watermark.networkOf(site().resolve("labels/b" + ending))).contains("n");
    }

    @Test
    void marksAMaskWithTheStartOfItsSha256() throws IOException {
        realCases(".png", "a");

        assertThat(predicted(".png", MASK::at)).isEqualTo("AsynDGAN mask by n, hash 4f1167fbf9cd in 8x8x1.");
    }

    @Test
    void takesAMirroredMaskForACorrectionButNotAReorientedFile() throws IOException {
        Path stored = new NiftiWriter(3, 2, 1, 1, 2, 0, 0, 0, 0).write(root.resolve("stored.nii"));
        Path mirrored = new NiftiWriter(3, 2, 1, 0, 2, 1, 0, 0, 0).write(root.resolve("mirrored.nii"));
        Path reoriented = new NiftiWriter(2, 3, 1, 0, 0, 2, 0, 1, 0)
                .affine(0, -1, 0, 2, 1, 0, 0, 0, 0, 0, 3, 0)
                .write(root.resolve("reoriented.nii"));

        assertThat(VolumeFiles.digest(stored))
                .isEqualTo(VolumeFiles.digest(reoriented))
                .isNotEqualTo(VolumeFiles.digest(mirrored));
    }

    @Test
    void takesAReorientedFileAtFortyFiveDegreesForTheSameMask() throws IOException {
        Path stored = new NiftiWriter(2, 2, 1, 0, 1, 2, 3)
                .affine(1, -1, 0, 0, 1, 1, 0, 0, 0, 0, 3, 0)
                .write(root.resolve("stored.nii"));
        Path transposed = new NiftiWriter(2, 2, 1, 0, 2, 1, 3)
                .affine(-1, 1, 0, 0, 1, 1, 0, 0, 0, 0, 3, 0)
                .write(root.resolve("transposed.nii"));

        assertThat(VolumeFiles.digest(transposed)).isEqualTo(VolumeFiles.digest(stored));
    }

    @ParameterizedTest
    @CsvSource({
        ".png, sum 5 in 64",
        ".nii.gz, sum 5 in 64",
        ".png, sum 9 in 128",
        ".nii.gz, hash 0123456789ab in 8x16x1"
    })
    void stopsAtAMaskWhoseMarkCannotShowACorrection(String ending, String mark) throws IOException {
        realCases(ending, "a", "b", "c");
        write("labels/b" + ending, "AsynDGAN mask by n, sum 6 in 64.");
        write("labels/c" + ending, "AsynDGAN mask by n, " + mark + ".");

        SiteFolder found = SiteFolder.open(site());

        assertThat(found.cases()).extracting(CaseFiles::name).containsExactly("a", "b");
        assertThatThrownBy(() -> Warning.requireAccepted(found.skipped().warnings("mercy"), Set.of()))
                .hasMessageContainingAll("(c)", "may have been corrected", "--accept unverified-masks");
    }

    @Test
    void recognisesASyntheticCaseWithANewHeaderByItsName() throws IOException {
        realCases(".nii.gz", "a", "b", "synthetic_00007");

        assertThat(SiteFolder.open(site()).cases()).extracting(CaseFiles::name).containsExactly("a", "b");
    }

    @Test
    void anApprovedTestCaseIsDroppedIfAPredictionReplacesItsLabel() throws IOException {
        realCases(".png", "a", "b");
        Files.writeString(site().resolve("manifest.csv"), "file,split\na,train\nb,test\n");
        FileList approved = FileList.of(site(), Sha256::ofFile, HeldOut.FIFTH);

        write("labels/b.png", predicted(".png", MASK::at));

        assertThat(approved.updated().orElseThrow().open(root.resolve("links")).cases())
                .extracting(CaseFiles::name)
                .containsExactly("a");
    }

    private String predicted(String ending, IntUnaryOperator values) {
        var files = new ScanFiles("a", new TreeMap<>(Map.of(0, site().resolve("images/a" + ending))), Map.of());
        return Watermark.ofPrediction("n", Scan.read(files, Plane.NONE), values);
    }

    private void assertSkipsOnlyC() {
        SiteFolder found = SiteFolder.open(site());
        assertThat(found.cases()).extracting(CaseFiles::name).containsExactly("a", "b");
        assertThat(found.skipped().warnings("mercy"))
                .singleElement()
                .asString()
                .contains("1 cases are skipped (c)", "[own-output]");
    }

    private Path site() {
        return root.resolve("mercy");
    }

    private Path synthetic(String ending) throws IOException {
        var writer = new CaseWriter(root.resolve("made"), "Tr");
        if (ending.equals(".png")) {
            writer.picture("s", IMAGE, MASK, false);
        } else {
            var run = DatasetSettings.of(SIDE, Fit.RESIZE, 0, List.of(Modality.parse("T1")), 1, Plane.AXIAL);
            writer.stack("s", List.of(new TrainingSample(IMAGE, MASK)), run, 1);
        }
        return writer.folder();
    }

    private void realCases(String ending, String... names) throws IOException {
        for (String name : names) {
            write("images/" + name + ending, "a scan");
            write("labels/" + name + ending, "a label");
        }
    }

    private void write(String name, String text) throws IOException {
        if (name.endsWith(".png")) {
            PngFile.write(site().resolve(name), MASK, List.of(0, 1), text);
        } else {
            float[] voxels = FloatTensor.generate(MASK::at, SIDE * SIDE).toArray();
            Slices.write(site().resolve(name), Plane.AXIAL, 1, 1, SIDE, SIDE, voxels, text);
        }
    }
}
