package org.asyndgan.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.asyndgan.imaging.file.ImageDecoder;
import org.asyndgan.imaging.image.RawImage;
import org.asyndgan.imaging.layout.DatasetJson;
import org.asyndgan.imaging.output.PngFile;
import org.asyndgan.imaging.volume.Slices;
import org.asyndgan.protocol.RunSettings;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ConvertTest {

    private static final int SIDE = 16;

    @TempDir
    private Path folder;

    @Test
    void keepsTheUnitsAndTheSpacingOfVolumesInAnyFormat() throws IOException {
        List<Integer> size = List.of(SIDE, 12, 3);
        List<Integer> spacing = List.of(1, 2, 5);
        TestVolume scan = TestVolume.of(size, spacing, (x, y, z) -> -1000 + 200 * x + 7 * y + z);
        TestVolume labels = TestVolume.of(size, spacing, (x, y, z) -> x > 8 ? 7 : 0);
        for (String name : List.of("anna", "bert.nrrd", "carl.nii")) {
            scan.write(folder.resolve("mercy/images/" + name));
            labels.write(folder.resolve("mercy/labels/" + name.substring(0, 4) + ".nii"));
        }
        Files.writeString(folder.resolve("mercy/manifest.csv"), "file,split\nanna,test\nbert,train\ncarl,validation\n");

        assertThat(TinyTraining.printedBy(convert("--data=" + folder.resolve("mercy")))
                        .getLast())
                .contains("1 training and 1 test cases", "Skipped 1 validation");

        for (String name : List.of("Ts/real_00001", "Tr/real_00002")) {
            Slices image =
                    Slices.read(List.of(folder.resolve("real/images" + name + "_0000.nii.gz")), Optional.empty());
            assertThat(image.channels().getFirst()[2][3 * SIDE + 15]).isEqualTo(2023);
            assertThat(TestVolume.readLabels(folder.resolve("real/labels" + name + ".nii.gz")))
                    .isEqualTo(TestVolume.of(size, spacing, (x, y, z) -> x > 8 ? 1 : 0));
        }
        assertThat(DatasetJson.in(folder.resolve("real")).channelNames()).isEqualTo(Map.of(0, "CT"));
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(folder.resolve("real"))))
                .isEqualTo("rwx------");
    }

    @Test
    void givesGreyPicturesTheChannelsAndClassesOfAColourRun() throws IOException {
        String like = pictures(List.of(0, 9, 255));

        TinyTraining.succeed(convert("--data=" + folder.resolve("mercy"), like, "--label-map=128=0"));

        for (String channel : List.of("0000", "0001", "0002")) {
            assertThat(row("imagesTr/real_00001_" + channel)).containsExactly(0, 1000, 2000, 3000);
        }
        assertThat(row("labelsTr/real_00001")).containsExactly(0, 0, 2, 0);
        assertThat(Files.readAllLines(folder.resolve("real/converted.csv")))
                .hasSize(4)
                .filteredOn(line -> line.contains("mercy/p2"))
                .hasSize(2);
    }

    @Test
    void ignoresWhatMayBelongToAnUnlabelledClass() throws IOException {
        String like = pictures(List.of(0, 9, 255));

        TinyTraining.succeed(convert("--data=" + folder.resolve("mercy"), like, "--label-map=128=ignore,9=unlabelled"));

        assertThat(DatasetJson.in(folder.resolve("real")).classes()).containsEntry("ignore", 3);
        assertThat(row("labelsTr/real_00001")).containsExactly(3, 3, 2, 3);
        assertThat(row("labelsPartial/real_00001")).containsExactly(0, 3, 2, 0);
        assertThat(folder.resolve("real/converted.csv")).content().contains("1=0");
    }

    @Test
    void writesNothingIfALabelValueIsUnknown() throws IOException {
        String like = pictures(List.of(0, 255));

        assertThat(TinyTraining.refused(convert("--data=" + folder.resolve("mercy"), like)))
                .contains("ADG-207", "--label-map 128=");
        assertThat(folder.resolve("real")).doesNotExist();
        assertThat(folder.resolve("real.part")).doesNotExist();
    }

    @Test
    void leavesAnExistingFolderAlone() throws IOException {
        String like = pictures(List.of(0, 128, 255));
        Path notes =
                Files.writeString(Files.createDirectory(folder.resolve("real")).resolve("notes.txt"), "mine");

        assertThat(TinyTraining.refused(convert("--data=" + folder.resolve("mercy"), like)))
                .contains("ADG-712", "not empty");
        assertThat(notes).hasContent("mine");
    }

    /** Writes 16-bit pictures of four stripes, and returns the option that names a colour run with these labels. */
    private String pictures(List<Integer> labelsOfRun) throws IOException {
        int[] stripes = IntStream.range(0, SIDE * SIDE).map(p -> p % SIDE / 4).toArray();
        for (String name : List.of("anna.png", "bert.png", "carl.png")) {
            int[] image = IntStream.of(stripes).map(stripe -> 1000 * stripe).toArray();
            int[] labels =
                    IntStream.of(stripes).map(List.of(0, 128, 255, 0)::get).toArray();
            PngFile.write(folder.resolve("mercy/images/" + name), image, 1, SIDE, SIDE);
            PngFile.write(folder.resolve("mercy/labels/" + name), labels, 1, SIDE, SIDE);
        }
        Files.writeString(
                folder.resolve("mercy/manifest.csv"),
                "file,split,patient\nanna,train,p1\nbert,test,p2\ncarl,test,p2\n");
        RunSettings run =
                RunSettings.DEFAULT.with(Map.of("image.channels", List.of("R", "G", "B"), "image.labels", labelsOfRun));
        Path synthetic = Files.createDirectory(folder.resolve("synthetic"));
        Files.writeString(synthetic.resolve("run.json"), run.toJson());
        return "--like=" + synthetic;
    }

    private List<Integer> row(String name) {
        RawImage picture =
                ImageDecoder.read(folder.resolve("real/" + name + ".png")).shown();
        return IntStream.of(0, 4, 8, 12).mapToObj(picture::at).toList();
    }

    private String[] convert(String... options) {
        return Stream.concat(Stream.of("convert", "--out=" + folder.resolve("real")), Stream.of(options))
                .toArray(String[]::new);
    }
}
