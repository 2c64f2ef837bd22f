package org.asyndgan.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.awt.image.BufferedImage;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import javax.imageio.ImageIO;
import org.asyndgan.cli.option.WorkerFlagsTest;
import org.asyndgan.imaging.image.Augmentation;
import org.asyndgan.imaging.inspect.DatasetSummary;
import org.asyndgan.imaging.layout.DatasetFolder;
import org.asyndgan.imaging.patients.CaseFiles;
import org.asyndgan.imaging.patients.Split;
import org.asyndgan.imaging.scan.ScanReading;
import org.asyndgan.imaging.volume.Plane;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.runs.plan.DataSettings;
import org.asyndgan.runs.plan.LocalData;
import org.asyndgan.runs.plan.LocalSettings;
import org.asyndgan.runs.plan.Preset;
import org.asyndgan.runs.plan.RunFolder;
import org.asyndgan.runs.plan.RunPlanner;
import org.asyndgan.runs.plan.Scoring;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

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
            volume((x, y, z) -> 10 * ((x + shift) % SIDE) - 100)
                    .write(data.resolve("images" + ending + "/p" + ending + "_0000.nii"));
            volume((x, y, z) -> (x + shift) % SIDE / (SIDE / 2))
                    .write(data.resolve("labels" + ending + "/p" + ending + ".nii"));
        }
        Files.writeString(data.resolve("dataset.json"), """
                {"channel_names": {"0": "CT"}, "labels": {"background": 0, "liver": 1}, "numTraining": 1,
                 "file_ending": ".nii"}
                """);
    }

    @Test
    void inspectDescribesThemAndWritesAContactSheet() throws IOException {
        assertThat(inspect())
                .contains("  mercy: 1 train, 1 test", "32 x 32 px")
                .contains(
                        "  Classes: 0 background, 1 liver",
                        folder.resolve("sheet.png").toString());

        assertThat(Files.getPosixFilePermissions(folder.resolve("sheet.png")))
                .isEqualTo(PosixFilePermissions.fromString("rw-------"));
        BufferedImage sheet = ImageIO.read(folder.resolve("sheet.png").toFile());
        int side = 2 * SIDE;
        // The first image gets brighter to the right, and the right half of the mask beside it is liver.
        assertThat(sheet.getRGB(side / 4, side / 2) & 0xff).isLessThan(sheet.getRGB(3 * side / 4, side / 2) & 0xff);
        assertThat(sheet.getRGB(side + side / 4, side / 2)).isNotEqualTo(sheet.getRGB(side + 3 * side / 4, side / 2));
    }

    @Test
    void inspectWritesNoSheetBesideAProfile() throws IOException {
        addFourPatients();
        String profile = "--profile=" + folder.resolve("mercy.json");

        assertThat(succeed("inspect", "--data=" + data, profile)).doesNotContain("Contact sheet");
        assertThat(refusal("inspect", "--data=" + data, profile, "--sheet=" + folder.resolve("sheet.png")))
                .contains("--profile", "--sheet", "real images");
        assertThat(folder.resolve("sheet.png")).doesNotExist();
    }

    @Test
    void planWritesARunFileThatGivesAGeneratorTheSettingsOfTrain() throws IOException {
        addFourPatients();
        Path profile = folder.resolve("mercy.json");
        succeed("inspect", "--data=" + data, "--profile=" + profile);
        succeed("plan", profile.toString(), "--out=" + folder.resolve("run.json"));

        RunSettings run = WorkerFlagsTest.parse("generator", "--run-file=" + folder.resolve("run.json"))
                .runFlags()
                .apply(RunSettings.DEFAULT);

        DatasetFolder found = DatasetFolder.open(data);
        assertThat(run)
                .isEqualTo(new RunPlanner(Preset.DEFAULT, Map.of())
                        .plan(DatasetSummary.of(found).profile()));
        assertThat(run.image().channels()).containsExactly("CT:-160..240");
        assertThat(run.image().classNames()).containsExactly("background", "liver");
        assertThat(run.image().spacing()).isEqualTo(1);
        assertThat(run.image().sliceSpacing()).isEqualTo(5);
    }

    @Test
    void inspectPrintsTheOrgansAndAcceptsACorrection() throws IOException {
        for (String part : List.of("imagesTr", "labelsTr")) {
            try (Stream<Path> files = Files.list(data.resolve(part))) {
                Path file = files.findFirst().orElseThrow();
                for (int i = 0; i < 4; i++) {
                    Files.copy(file, file.resolveSibling("copy" + i + file.getFileName()));
                }
            }
        }
        String sheet = "--sheet=" + folder.resolve("sheet.png");

        assertThat(succeed("inspect", "--data=" + data, sheet, "--generator-organs=0"))
                .contains("New masks: class liver as a lesion");
        assertThat(succeed("inspect", "--data=" + data, sheet, "--generator-organs=1"))
                .as("the atlas of equal masks only repeats them")
                .contains("would stop", "the organs that --generator-organs names");
        assertThat(refusal("inspect", "--data=" + data, sheet, "--generator-organs=7"))
                .contains("generator.organs has the value 7");
    }

    @Test
    void inspectFailsIfItCannotWriteTheContactSheet() {
        assertThat(refusal("inspect", "--data=" + data, "--sheet=" + data.resolve("dataset.json/sheet.png")))
                .contains("mercy: 1 train", "--sheet", "ADG-624");
    }

    @Test
    void aChannelThatOnlyTestCasesHaveIsASeriousWarning() throws IOException {
        volume((x, y, z) -> x * y).write(data.resolve("imagesTs/pTs_0001.nii"));
        Path json = data.resolve("dataset.json");
        Files.writeString(json, Files.readString(json).replace("\"CT\"", "\"CT\", \"1\": \"PET\""));

        assertThat(inspect()).contains("[CT] of [CT, PET]", "--accept untrained-channel");
    }

    @Test
    void refusesAPlaneAcrossThickSlices() {
        DatasetFolder found = DatasetFolder.open(data);
        DatasetSummary summary = DatasetSummary.of(found, Plane.CORONAL);
        RunSettings requested = RunSettings.DEFAULT.with("image.plane", Plane.CORONAL);

        assertThatThrownBy(() -> DataSettings.apply(requested, Set.of("image.plane"), summary.profile()))
                .hasMessageContainingAll("axial", "omit --image-plane");
    }

    @Test
    void theSpacingIsThatOfTheChosenPlane() throws IOException {
        for (String name : List.of("images/a", "labels/a", "images/b", "labels/b")) {
            TestVolume.of(
                            List.of(SIDE, SIDE, 80),
                            List.of(1, 1, 1),
                            (x, y, z) -> name.startsWith("images") ? x + z : z / 40)
                    .write(folder.resolve("long/" + name + ".nii"));
        }
        RunSettings requested = RunSettings.DEFAULT.with("image.plane", Plane.SAGITTAL);
        var local = new LocalSettings(folder.resolve("long").toString(), List.of(), Scoring.ALL_REAL, Map.of());
        LocalData found =
                LocalData.of(local, RunFolder.create(folder.resolve("runs"), "first"), ScanReading.in(Plane.SAGITTAL));

        RunSettings run = DataSettings.apply(
                requested, Set.of("image.plane", "image.size"), found.summary().profile());

        // A sagittal slice is 80 mm high and must fit into 64 pixels; an axial one has only 32 mm.
        assertThat(run.image().spacing()).isEqualTo(1.25);
        assertThat(DataSettings.describe(run, found.summary().profile())).contains("1.3 times coarser than the data");
        assertThat(run.image().symmetry()).isEqualTo(Augmentation.NONE);
        assertThat(found.summary().trainImages()).isEqualTo(SIDE);
    }

    private String inspect() {
        return succeed("inspect", "--data=" + data, "--sheet=" + folder.resolve("sheet.png"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aSiteSharesTheMasksOfTheirSlicesAndDecidesOnTheirOrder(boolean withholds) throws IOException {
        Path run = Files.writeString(folder.resolve("run.json"), """
{"image": {"labels": [0, 1], "channels": ["CT"], "plane": "AXIAL", "spacing": 1, "sliceSpacing": 3, "body": true, "size": 32}}
""");
        String text = succeed(
                "site",
                "--run=first",
                "--name=mercy",
                "--data=" + data,
                "--state=" + folder.resolve("state"),
                "--run-file=" + run,
                "--withhold-slice-order=" + withholds,
                "--dry-run=" + folder.resolve("leaves"));

        assertThat(text)
                .contains("site mercy would publish 1 mask", "too coarse to show a face", "--withhold-body")
                .contains("height and width", "how many patients have each class");
        assertThat(text.contains("SLICE ORDER")).isEqualTo(!withholds);
        assertThat(Files.readString(folder.resolve("leaves/masks.json")))
                .contains(withholds ? "\"slice\" : null" : "\"spacing\" : 5.0");
    }

    @Test
    void aRunKeepsTheirSplitAndClassNames() {
        LocalSettings settings = new LocalSettings(data.toString(), List.of(), Scoring.ALL_REAL, Map.of());
        RunFolder run = RunFolder.create(folder.resolve("runs"), "first");
        LocalData begun = LocalData.of(settings, run, ScanReading.in(Plane.NONE));

        LocalData resumed = LocalData.of(settings, run, ScanReading.in(Plane.NONE));

        assertThat(resumed.sites()).isEqualTo(begun.sites());
        assertThat(resumed.summary().classes().name(1)).isEqualTo("liver");
        assertThat(resumed.sites().get(0).cases(Split.TEST))
                .extracting(CaseFiles::name)
                .containsExactly("pTs");
    }

    /** A profile needs five training patients. */
    private void addFourPatients() throws IOException {
        for (int patient = 1; patient < 5; patient++) {
            int shift = patient;
            volume((x, y, z) -> 10 * ((x + shift) % SIDE) - 100)
                    .write(data.resolve("imagesTr/p" + shift + "_0000.nii"));
            volume((x, y, z) -> (x + shift) % SIDE / (SIDE / 2)).write(data.resolve("labelsTr/p" + shift + ".nii"));
        }
    }

    static String succeed(String... arguments) {
        return output(0, arguments);
    }

    static String refusal(String... arguments) {
        return output(1, arguments);
    }

    private static String output(int exitCode, String... arguments) {
        StringWriter text = new StringWriter();
        PrintWriter printed = new PrintWriter(text, true);
        assertThat(Asyndgan.commandLine(arguments)
                        .setOut(printed)
                        .setErr(printed)
                        .execute(arguments))
                .as(text::toString)
                .isEqualTo(exitCode);
        return text.toString();
    }

    private static TestVolume volume(TestVolume.Values values) {
        return TestVolume.of(List.of(SIDE, SIDE, 1), List.of(1, 1, 5), values);
    }
}
