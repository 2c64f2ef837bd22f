package org.asyndgan.imaging.hdf5;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.jhdf.HdfFile;
import io.jhdf.WritableHdfFile;
import io.jhdf.api.WritableGroup;
import java.awt.image.Raster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Arrays;
import java.util.List;
import javax.imageio.ImageIO;
import org.asyndgan.base.CodedException;
import org.asyndgan.imaging.dataset.StagedFolder;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class Hdf5ImportTest {

    private static final int SIDE = 12;

    @TempDir
    private Path folder;

    @Nested
    class IsAtomic {

        @Test
        void leavesNothingOfAnImportThatFails() throws IOException {
            Path file = source();
            Files.write(file, new byte[400]);

            assertThatThrownBy(() -> new Hdf5Import("ours", "t2", folder.resolve("out"), false).take(file))
                    .isInstanceOf(CodedException.class)
                    .hasMessageEndingWith("(ADG-632)");

            assertThat(folder.resolve("out")).isEmptyDirectory();
        }

        @Test
        void doesNotOverwriteByDefault() throws IOException {
            Path file = source();
            Files.createDirectories(folder.resolve("out/ours"));

            assertThatThrownBy(() -> new Hdf5Import("ours", "t2", folder.resolve("out"), false).take(file))
                    .isInstanceOf(CodedException.class)
                    .hasMessage("The folder " + folder.resolve("out/ours") + " already exists. Choose another site or"
                            + " folder, or replace it with --overwrite. (ADG-633)");
        }

        @Test
        void replacesAnEarlierImportOnRequest() throws IOException {
            Path file = source();
            new Hdf5Import("ours", "t2", folder.resolve("out"), false).take(file);
            Files.writeString(folder.resolve("out/ours/images/former.png"), "");

            new Hdf5Import("ours", "t2", folder.resolve("out"), true).take(file);

            assertThat(folder.resolve("out/ours/images/former.png")).doesNotExist();
            assertThat(folder.resolve("out/ours/images/00000.png")).exists();
            assertThat(folder.resolve("out").toFile().list()).containsExactly("ours");
        }

        @Test
        void keepsWhatItCannotReplace() throws IOException {
            Path theirs = Files.createDirectories(folder.resolve("out/ours")).resolve("intake.txt");
            Files.writeString(theirs, "of before");
            StagedFolder target = new StagedFolder(folder.resolve("out"), "ours", true);

            assertThatThrownBy(() -> target.write(Files::delete)).hasMessageContaining("ADG-637");

            assertThat(theirs).hasContent("of before");
            assertThat(folder.resolve("out").toFile().list()).containsExactly("ours");
        }

        /** In a container, every import has the same process id. */
        @Test
        void recoversFromAKillDuringReplacement() throws IOException {
            Path file = source();
            new Hdf5Import("ours", "t2", folder.resolve("out"), false).take(file);
            String left = ".ours.import-" + ProcessHandle.current().pid() + ".former";
            Files.writeString(
                    Files.createDirectories(folder.resolve("out/" + left)).resolve("manifest.csv"), "");

            new Hdf5Import("ours", "t2", folder.resolve("out"), true).take(file);

            assertThat(folder.resolve("out").toFile().list()).containsExactly("ours");
        }

        @Test
        void replacesNothingElse() throws IOException {
            Path file = source();
            Path theirs = folder.resolve("out/ours/images/theirs.png");
            Files.createDirectories(theirs.getParent());
            Files.writeString(theirs, "");

            assertThatThrownBy(() -> new Hdf5Import("ours", "t2", folder.resolve("out"), true).take(file))
                    .isInstanceOf(CodedException.class)
                    .hasMessage("The folder " + folder.resolve("out/ours") + " was not written by an import: it has no"
                            + " intake.txt. --overwrite replaces only what an import wrote; remove it yourself, or"
                            + " choose another site or folder. (ADG-633)");
            assertThat(theirs).exists();
        }

        @Test
        void explainsWhyItCannotWrite() throws IOException {
            Path file = source();
            Path out = Files.writeString(folder.resolve("out"), "A file where a folder should be");

            assertThatThrownBy(() -> new Hdf5Import("ours", "t2", out, false).take(file))
                    .isInstanceOf(CodedException.class)
                    .hasMessage(
                            "The slices cannot be written to " + out.resolve("ours") + ": Not a directory. Free up"
                                    + " space or choose another folder with --out. No partial output was left behind. (ADG-637)");
        }
    }

    @Nested
    class OfHdf5 {

        @Test
        void readsTheBrainsLayout() throws IOException {
            Path file = folder.resolve("brain.h5");
            try (WritableHdfFile hdf = HdfFile.write(file)) {
                WritableGroup train = hdf.putGroup("train");
                slice(train, "9", "a", 1);
                slice(train, "10", "b", 1);
                slice(train, "11", "a", 2);
                slice(hdf.putGroup("test"), "0", "c", 2);
            }

            List<String> report = new Hdf5Import("ours", "t2", folder.resolve("out"), false).take(file);

            assertThat(report.get(0)).startsWith("4 slices");
            assertThat(Files.readAllLines(folder.resolve("out/ours").resolve("manifest.csv")))
                    .containsExactly(
                            "file,patient,slice,split",
                            "00000.png,\"a\",0,train",
                            "00001.png,\"a\",1,train",
                            "00002.png,\"b\",0,train",
                            "00003.png,\"c\",0,test");
            // Patient a has one window, 0 to 22, so 11 is grey; for patient b it is white.
            assertThat(raster("out/ours/images/00000.png").getSample(0, 11, 0)).isEqualTo(32768);
            assertThat(raster("out/ours/images/00002.png").getSample(0, 11, 0)).isEqualTo(65535);
            assertThat(raster("out/ours/labels/00001.png").getSample(3, 0, 0)).isEqualTo(4);
            assertThat(Files.getPosixFilePermissions(folder.resolve("out/ours")))
                    .isEqualTo(PosixFilePermissions.fromString("rwx------"));
        }

        @Test
        void readsTheBooleansHalfFloatsAndFiltersOfH5py() throws IOException {
            Path file = Path.of("src/test/golden/h5py-encodings.h5");

            new Hdf5Import("ours", "t2", folder.resolve("out"), false).take(file);

            Raster label = raster("out/ours/labels/00000.png");
            assertThat(label.getPixels(0, 0, label.getWidth(), label.getHeight(), (int[]) null))
                    .containsOnly(0, 1);
            for (String kind : List.of("images", "labels")) {
                try (var files = Files.list(folder.resolve("out/ours").resolve(kind))) {
                    List<Path> slices = files.toList();
                    assertThat(slices).hasSize(2);
                    assertThat(slices.get(0)).hasSameBinaryContentAs(slices.get(1));
                }
            }
        }

        /** Byte 19 is the most significant byte of an address; a negative address causes an arithmetic error. */
        @Test
        void refusesADamagedFile() throws IOException {
            Path file = folder.resolve("damaged.h5");
            try (WritableHdfFile hdf = HdfFile.write(file)) {
                hdf.putGroup("images").putDataset("breast-1", new int[SIDE][SIDE]);
            }
            byte[] bytes = Files.readAllBytes(file);
            bytes[19] = (byte) 0x80;
            Files.write(file, bytes);

            assertThatThrownBy(() -> new Hdf5Import("ours", "t2", folder.resolve("out"), false).take(file))
                    .isInstanceOf(CodedException.class)
                    .hasMessageStartingWith("File " + file + " cannot be read as HDF5: ")
                    .hasMessageEndingWith("(ADG-632)");
        }

        @Test
        void readsTheNucleisLayoutInColour() throws IOException {
            Path file = folder.resolve("nuclei.h5");
            try (WritableHdfFile hdf = HdfFile.write(file)) {
                int[][][] image = new int[SIDE][SIDE][3];
                byte[][] label = new byte[SIDE][SIDE];
                for (int p = 0; p < 40; p++) {
                    image[p / SIDE][p % SIDE][2] = 200;
                    label[p / SIDE][p % SIDE] = 1;
                }
                hdf.putGroup("images").putDataset("breast-1", image);
                hdf.putGroup("labels").putDataset("breast-1", label);
                hdf.putGroup("weight_maps");
            }

            List<String> output = new Hdf5Import("ours", "t2", folder.resolve("out"), false).take(file);

            assertThat(String.join("\n", output))
                    .contains("1 slices", folder.resolve("out/ours").toString(), "1 (weight_maps)");
            Raster image = raster("out/ours/images/00000.png");
            assertThat(image.getNumBands()).isEqualTo(3);
            assertThat(new int[] {image.getSample(1, 1, 0), image.getSample(1, 1, 2)})
                    .containsExactly(0, 65535);
            assertThat(raster("out/ours/labels/00000.png").getSample(1, 1, 0)).isEqualTo(1);
        }

        @Test
        void reportsWhatIsMissing() {
            Path file = folder.resolve("other.h5");
            try (WritableHdfFile hdf = HdfFile.write(file)) {
                hdf.putGroup("volumes");
            }

            assertThatThrownBy(() -> new Hdf5Import("ours", "t2", folder.resolve("out"), false).take(file))
                    .isInstanceOf(CodedException.class)
                    .hasMessage("File " + file
                            + " does not have the expected layout: it has the groups [volumes], but neither"
                            + " train nor images and labels. Brain: train/SLICE/{t2, seg}; nuclei: images/NAME and"
                            + " labels/NAME. (ADG-632)");
        }
    }

    private Raster raster(String file) throws IOException {
        return ImageIO.read(folder.resolve(file).toFile()).getRaster();
    }

    private Path source() {
        Path file = folder.resolve("in.h5");
        try (WritableHdfFile hdf = HdfFile.write(file)) {
            slice(hdf.putGroup("train"), "0", "p1", 1);
        }
        return file;
    }

    private static void slice(WritableGroup split, String name, String patient, int scale) {
        WritableGroup group = split.putGroup(name);
        float[][] image = new float[SIDE][SIDE];
        int[][] seg = new int[SIDE][SIDE];
        for (int y = 0; y < SIDE; y++) {
            Arrays.fill(image[y], y * scale);
            seg[y][3] = scale == 1 ? 0 : 4;
        }
        group.putDataset("t2", image);
        group.putDataset("seg", seg).putAttribute("id", patient);
    }
}
