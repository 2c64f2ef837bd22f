package org.asyndgan.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.asyndgan.base.FolderTree;
import org.asyndgan.command.plan.LocalData;
import org.asyndgan.command.plan.LocalSettings;
import org.asyndgan.command.plan.RunFolder;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A data set of nnU-Net with NIfTI volumes, given to commands as it is. */
class VolumesTest {

    private static final int SIDE = 32;

    @TempDir
    private Path folder;

    private Path data;

    @BeforeEach
    void writesAPatientToTrainOnAndOneToTest() throws IOException {
        data = folder.resolve("Dataset007_Mercy");
        for (String ending : List.of("Tr", "Ts")) {
            int shift = ending.equals("Tr") ? 0 : 5;
            volume(data.resolve("images" + ending + "/p" + ending + "_0000.nii"), shift, 1);
            volume(data.resolve("labels" + ending + "/p" + ending + ".nii"), shift, SIDE / 2);
        }
        Files.writeString(
                data.resolve("dataset.json"),
                """
                {"channel_names": {"0": "CT"}, "labels": {"background": 0, "liver": 1}, "numTraining": 1,
                 "file_ending": ".nii"}
                """);
    }

    @Test
    void inspectSaysWhatTheirSlicesWouldBeUsedAs() {
        assertThat(said("inspect", "--data=" + data))
                .contains("2 of 2 slices written to ")
                .contains("  mercy: 1 train, 1 test (1 and 1 patients); 32 x 32 px; 16 bits")
                .contains("  Classes: 0 background, 1 liver");
    }

    @Test
    void aSiteSharesTheMasksOfTheirSlices() {
        String said = said(
                "site",
                "--run=first",
                "--name=mercy",
                "--data=" + data,
                "--state=" + folder.resolve("state"),
                "--image-labels=0,1",
                "--image-size=" + SIDE,
                "--dry-run=" + folder.resolve("leaves"));

        assertThat(said).contains("site mercy would publish 1 mask");
        assertThat(folder.resolve("state")).isDirectoryRecursivelyContaining("glob:**/mercy/intake.txt");
    }

    @Test
    void aRunKeepsTheirSlicesAndNeedsThemNoMore() throws IOException {
        LocalSettings settings = new LocalSettings(data.toString(), List.of(), true, Map.of());
        RunFolder run = RunFolder.create(folder.resolve("runs"), "first");
        LocalData begun = LocalData.of(settings, run);
        FolderTree.remove(data);

        LocalData resumed = LocalData.of(settings, run);

        assertThat(resumed.sites()).isEqualTo(begun.sites());
        assertThat(resumed.summary().classes().name(1)).isEqualTo("liver");
        assertThat(run.path().resolve("slices")).doesNotExist();
    }

    private static String said(String... arguments) {
        StringWriter said = new StringWriter();
        PrintWriter printed = new PrintWriter(said, true);
        assertThat(Asyndgan.commandLine().setOut(printed).setErr(printed).execute(arguments))
                .as(said::toString)
                .isZero();
        return said.toString();
    }

    /** One slice whose columns are 0, 1, 2 and so on, each number for some of them. */
    private static void volume(Path file, int shift, int columns) throws IOException {
        ByteBuffer nifti = ByteBuffer.allocate(352 + SIDE * SIDE).order(ByteOrder.LITTLE_ENDIAN);
        nifti.putInt(0, 348).putShort(40, (short) 3).putShort(42, (short) SIDE).putShort(44, (short) SIDE);
        nifti.putShort(46, (short) 1)
                .putShort(70, (short) 2)
                .putShort(72, (short) 8)
                .putFloat(108, 352);
        nifti.putShort(254, (short) 1).putFloat(280, -1).putFloat(300, -1).putFloat(320, 5);
        nifti.put(344, new byte[] {'n', '+', '1', 0});
        for (int p = 0; p < SIDE * SIDE; p++) {
            nifti.put(352 + p, (byte) ((p + shift) % SIDE / columns));
        }
        Files.createDirectories(file.getParent());
        Files.write(file, nifti.array());
    }
}
