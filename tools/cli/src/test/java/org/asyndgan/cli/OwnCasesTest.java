package org.asyndgan.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.imageio.ImageIO;
import org.asyndgan.cli.report.NnUNetIntegrity;
import org.asyndgan.cli.report.TestSamples;
import org.asyndgan.imaging.dataset.DatasetJson;
import org.asyndgan.imaging.dataset.PngFile;
import org.asyndgan.imaging.volume.Plane;
import org.asyndgan.imaging.volume.Slices;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The commands that convert a site's own cases: {@code dataset --own} and {@code import}. */
class OwnCasesTest {

    @TempDir
    private Path root;

    @Test
    void combinesVolumesInTheRunsChannelOrderWithRenumberedLabels() throws IOException {
        TestSamples.export(root, TestSamples.VOLUMES, 3);

        String output = combine(volumes());

        Path out = root.resolve("out");
        assertThat(output).contains("1 training and 1 test", "1 cases of mercy lack the channel ct");
        Slices a = read(out.resolve("imagesTr/a_0000.nii.gz"), out.resolve("imagesTr/a_0001.nii.gz"));
        assertThat(a.channels().get(0)[0]).containsExactly(-1024, 40, 50, 60);
        assertThat(a.channels().get(1)[0]).containsExactly(0.5f, 1, 2, 3);
        assertThat(a.plane()).as("an axial stack in a coronal run").isEqualTo(Plane.CORONAL);
        assertThat(a.rowSpacing()).isEqualTo(0.5);
        assertThat(read(out.resolve("labelsTr/a.nii.gz")).channels().get(0)[0]).containsExactly(0, 1, 2, 2);
        assertThat(read(out.resolve("imagesTs/b_0000.nii.gz")).channels().get(0)[0])
                .containsOnly(-1000);
        assertThat(out.resolve("imagesTr/synthetic_00001_0001.nii.gz")).exists();
        assertThat(out.resolve("dataset.json")).content().contains("\"numTraining\" : 2");
        assertThat(out.resolve("README.md")).content().contains("real patient data");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(out)))
                .isEqualTo("rwx------");
        assertThat(combine(root.resolve("mercy"))).contains("ADG-712");
    }

    @Test
    void stopsAtAChannelThatMayBeTheRunsUnderAnotherName() throws IOException {
        TestSamples.export(root, TestSamples.VOLUMES, 3);
        Path site = volumes();
        Path json = site.resolve("dataset.json");
        Files.writeString(json, Files.readString(json).replace("PET", "tracer"));
        assertThat(combine(site)).contains("tracer", "--accept synonyms", "ADG-220");

        Files.writeString(json, Files.readString(json).replace("tracer", "PT"));
        assertThat(combine(site)).contains("PT is read as", "1 training and 1 test");
    }

    @Test
    void writesAConstantChannelAsMissing() throws IOException {
        TestSamples.export(root, TestSamples.VOLUMES.with("image.channels", List.of("ct", "PET:0..20")), 3);
        Path site = volumes();
        volume(site.resolve("images/a_0000.nii.gz"), 0, 0, 0, 0);

        assertThat(combine(site)).contains("1 cases of mercy lack the channel PET");

        assertThat(read(root.resolve("out/imagesTr/a_0000.nii.gz")).channels().get(0)[0])
                .containsExactly(-1024, 40, 50, 60);
        assertThat(root.resolve("out/SYNTHETIC.md")).content().contains("fixed range of 0 to 20");
    }

    @Test
    void convertsPicturesToTheChannelsOfTheDataSetAndKeepsTheirSize() throws IOException {
        TestSamples.export(
                root,
                TestSamples.PICTURES.with(Map.of("image.channels", List.of("R", "G", "B"), "image.sourceSize", 32)),
                2);
        picture("sites/mercy", "a", 32, 45);
        picture("sites/trinity", "a", 64, 64);

        assertThat(combine(root.resolve("sites"), "--label-map=255=4", "--accept=absent-class"))
                .doesNotContain("ADG-");

        Path out = root.resolve("out");
        assertThat(NnUNetIntegrity.verify(out))
                .containsExactly("mercy_a", "synthetic_00001", "synthetic_00002", "trinity_a");
        assertThat(ImageIO.read(out.resolve("imagesTr/mercy_a_0000.png").toFile())
                        .getWidth())
                .isEqualTo(45);
        var label = ImageIO.read(out.resolve("labelsTr/trinity_a.png").toFile()).getRaster();
        assertThat(List.of(label.getWidth(), label.getSample(63, 63, 0))).containsExactly(64, 2);
    }

    @Test
    void aBackgroundThatMayHideAClassGetsNnUNetsIgnoreLabel() throws IOException {
        TestSamples.export(root, TestSamples.PICTURES, 1);
        Path site = picture("mercy", "a", 32, 32);

        assertThat(combine(site, "--label-map=255=4")).contains("mercy:2=unlabelled", "ADG-220");
        assertThat(combine(site, "--label-map=255=4,mercy:2=unlabelled")).doesNotContain("ADG-");

        assertThat(DatasetJson.in(root.resolve("out")).classes()).containsEntry("ignore", 3);
        var label = ImageIO.read(root.resolve("out/labelsTr/a.png").toFile()).getRaster();
        assertThat(label.getPixels(0, 0, label.getWidth(), label.getHeight(), (int[]) null))
                .containsOnly(2, 3);
    }

    @Test
    void neverWritesThroughALinkIntoTheSyntheticFolder() throws IOException {
        Path image =
                TestSamples.export(root, TestSamples.PICTURES, 1).path().resolve("imagesTr/synthetic_00001_0000.png");
        byte[] before = Files.readAllBytes(image);

        assertThat(combine(picture("mercy", "synthetic_00001", 8, 8), "--label-map=255=4", "--accept=absent-class"))
                .contains("ADG-213");

        assertThat(image).hasBinaryContent(before);
        assertThat(root.resolve("out")).doesNotExist();
    }

    @Test
    void rejectsAFolderThatIsNotASyntheticDataSet() throws IOException {
        assertThat(combine(volumes())).contains("ADG-460", "run.json");
    }

    @Test
    void reportsThatAFolderNeedsNoImport() throws IOException {
        assertThat(importFrom(picture("mercy", "a", 8, 8))).contains("ADG-634", "no import");
    }

    /** Case a has PET and CT; the test case b has only PET. */
    private Path volumes() throws IOException {
        Path site = root.resolve("mercy");
        volume(site.resolve("images/a_0001.nii.gz"), -1024, 40, 50, 60);
        for (String name : List.of("a", "b")) {
            volume(site.resolve("images/" + name + "_0000.nii.gz"), 0.5f, 1, 2, 3);
            volume(site.resolve("labels/" + name + ".nii.gz"), 0, 2, 4, 4);
        }
        new DatasetJson(Map.of(0, "PET", 1, "CT"), Map.of("core", List.of(4))).writeTo(site, 1, ".nii.gz", List.of());
        Files.writeString(site.resolve("manifest.csv"), "file,patient,split\na,\"p, 1\",train\nb,p2,test\n");
        return site;
    }

    private static void volume(Path file, float... slice) throws IOException {
        float[] voxels = new float[2 * slice.length];
        System.arraycopy(slice, 0, voxels, 0, slice.length);
        Slices.write(file, Plane.AXIAL, 0.5, 3, 2, 2, voxels);
    }

    private Path picture(String folder, String name, int height, int width) throws IOException {
        Path site = root.resolve(folder);
        int[] lowerHalf = IntStream.range(0, height * width)
                .map(p -> p < height * width / 2 ? 0 : 255)
                .toArray();
        PngFile.write(site.resolve("images/" + name + ".png"), lowerHalf, 1, height, width, true);
        PngFile.write(site.resolve("labels/" + name + ".png"), lowerHalf, 1, height, width);
        Files.writeString(site.resolve("manifest.csv"), "file,split\n" + name + ".png,train\n");
        return site;
    }

    private static Slices read(Path... files) {
        return Slices.read(List.of(files), Optional.empty());
    }

    private String combine(Path own, String... flags) {
        return run(flags, "dataset", "--from=" + root.resolve("synthetic"), "--own=" + own);
    }

    private String importFrom(Path from, String... flags) {
        return run(flags, "import", "--from=" + from, "--site=ours");
    }

    private String run(String[] flags, String... command) {
        StringWriter output = new StringWriter();
        PrintWriter out = new PrintWriter(output, true);
        String[] arguments = Stream.of(command, flags, new String[] {"--out=" + root.resolve("out")})
                .flatMap(Stream::of)
                .toArray(String[]::new);
        Asyndgan.commandLine().setOut(out).setErr(out).execute(arguments);
        return output.toString();
    }
}
