package org.asyndgan.runs.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.Sha256;
import org.asyndgan.cli.TestVolume;
import org.asyndgan.imaging.layout.DatasetFolder;
import org.asyndgan.imaging.layout.SiteFolder;
import org.asyndgan.imaging.output.PngFile;
import org.asyndgan.imaging.patients.CaseFiles;
import org.asyndgan.imaging.patients.Split;
import org.asyndgan.imaging.scan.ScanReading;
import org.asyndgan.imaging.volume.Plane;
import org.asyndgan.protocol.RunSettings;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RunDataTest {

    private static final int SIDE = 16;

    @TempDir
    private Path folder;

    private LocalSettings settings;
    private RunFolder run;

    @BeforeEach
    void writesASiteOfTenCases() {
        for (int index = 1; index <= 10; index++) {
            write(index < 10 ? "0" + index : "10");
        }
        settings = new LocalSettings(folder.resolve("data").toString(), List.of(), Scoring.ALL_REAL, Map.of());
        run = RunFolder.create(folder.resolve("runs"), "first");
    }

    @Test
    void aResumedRunKeepsItsTestImages() {
        List<String> before = names(LocalData.of(settings, run, ScanReading.in(Plane.NONE)), Split.TEST);
        write("00");
        write("-1");

        LocalData after = LocalData.of(settings, run, ScanReading.in(Plane.NONE));

        assertThat(before).containsExactly("03", "07");
        assertThat(names(after, Split.TEST)).isEqualTo(before);
        assertThat(after.summary().cases(Split.TRAIN)).isEqualTo(8);
    }

    @Test
    void namesAChangedColourTable() throws IOException {
        Path colours = Files.writeString(folder.resolve("data/LabelMap.TXT"), "liver:1,1,1::");
        LocalData.of(settings, run, ScanReading.in(Plane.NONE));
        assertThat(LocalData.of(settings, run, ScanReading.in(Plane.NONE))
                        .summary()
                        .classes()
                        .name(1))
                .isEqualTo("liver");

        assertChangeIsNamed(colours);
    }

    @Test
    void aResumedRunIgnoresAChangedManifestAndClassNames() throws IOException {
        List<SiteFolder> before =
                LocalData.of(settings, run, ScanReading.in(Plane.NONE)).sites();
        Files.writeString(folder.resolve("data/mercy/manifest.csv"), "file,split\n01,test\n02,train\n");
        Files.writeString(folder.resolve("data/mercy/dataset.json"), "{\"labels\": {\"liver\": 1}}");

        assertThat(LocalData.of(settings, run, ScanReading.in(Plane.NONE)).sites())
                .isEqualTo(before);
        assertThat(DatasetFolder.open(run.data()).sites()).isEqualTo(before);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "{}", "{\"folder\": 1, \"list\": {}}", "{\"folder\": \"/\", \"list\": {\"cas"})
    void refusesADamagedList(String text) throws IOException {
        LocalData.of(settings, run, ScanReading.in(Plane.NONE));
        Files.writeString(run.data().resolve("mercy/file-list.json"), text);

        assertThatThrownBy(() -> LocalData.of(settings, run, ScanReading.in(Plane.NONE)))
                .hasMessageContainingAll("file-list.json", "damaged", "ADG-711");
    }

    @Test
    void aRunOfLinksOpensFollowsItsDataAndNamesAChangedFile() throws IOException {
        var sums = new StringBuilder();
        for (String file : List.of("images/01.png", "labels/01.png", "images/02.png", "labels/02.png")) {
            Path link = run.data().resolve("mercy/" + file);
            Files.createDirectories(link.getParent());
            Files.createSymbolicLink(link, folder.resolve("data/mercy/" + file));
            sums.append(Sha256.ofFile(link) + "  mercy/" + file + "\n");
        }
        Files.writeString(run.data().resolve("SHA256SUMS"), sums);
        Files.writeString(
                run.data().resolve("manifest.csv"), "file,site,split,patient\n01,mercy,TEST,\n02,mercy,TRAIN,\n");
        run.keep(RunSettings.DEFAULT, settings);
        Path moved = Files.move(folder.resolve("data"), folder.resolve("moved"));
        settings = new LocalSettings(moved.toString(), List.of(), Scoring.ALL_REAL, Map.of());
        assertThatThrownBy(() -> LocalData.of(settings, run, ScanReading.in(Plane.NONE)))
                .hasMessageContaining("01.png has been removed");

        run.followData(settings);

        assertThat(names(LocalData.of(settings, run, ScanReading.in(Plane.NONE)), Split.TEST))
                .containsExactly("01");
        assertChangeIsNamed(moved.resolve("mercy/labels/02.png"));
    }

    @Test
    void namesWhatHasChangedSinceTheRunBegan() throws IOException {
        Path data = Path.of(settings.data());
        LocalData.of(settings, run, ScanReading.in(Plane.NONE));
        run.keep(RunSettings.DEFAULT, settings);
        assertThat(run.dataChanges()).isEmpty();

        Path names = Files.writeString(data.resolve("mercy/dataset.json"), "{\"labels\": {\"liver\": 1}}");
        assertThat(run.dataChanges().orElseThrow()).contains("Site mercy has other names");
        Files.delete(names);
        Path manifest = Files.writeString(data.resolve("mercy/manifest.csv"), "file,split\n01,test\n02,train\n");
        assertThat(run.dataChanges().orElseThrow()).contains("another split");
        Files.delete(manifest);
        write("11");
        Files.createSymbolicLink(data.resolve("oslo"), data.resolve("mercy"));
        assertThat(run.dataChanges().orElseThrow()).contains("1 new cases: 11", "Site oslo is new", "Only a new run");
    }

    @Test
    void patientsAndImagesInFoldersOfTheirOwnAreKept() throws IOException {
        Path inside = Files.createDirectories(folder.resolve("data/mercy/images/scanner"));
        Files.move(folder.resolve("data/mercy/images/01.png"), inside.resolve("01.png"));
        Files.writeString(folder.resolve("data/mercy/manifest.csv"), """
                file,patient,split
                scanner/01.png,"Roe, ""Jo"" J.",train
                02.png,Doe,validation
                03.png,Poe,test
                """);

        LocalData data = LocalData.of(settings, run, ScanReading.in(Plane.NONE));

        SiteFolder mercy = data.sites().get(0);
        assertThat(new RunData(run.data()).changes(Path.of(settings.data()))).isEmpty();
        assertThat(mercy.cases()).extracting(CaseFiles::name).containsExactly("02", "03", "scanner/01");
        assertThat(mercy.cases())
                .extracting(CaseFiles::split)
                .containsExactly(Split.VALIDATION, Split.TEST, Split.TRAIN);
        assertThat(mercy.cases())
                .extracting(index -> index.patient().orElseThrow())
                .containsExactly("Doe", "Poe", "Roe, \"Jo\" J.");
        assertThat(data.load(mercy, RunSettings.DEFAULT.with("image.labels", List.of(0, 1)))
                        .trainSize())
                .isEqualTo(1);
    }

    @Test
    void idsThatLookLikeFormulasAreReadBackUnchanged() throws IOException {
        write("@x");
        Files.writeString(folder.resolve("data/mercy/manifest.csv"), """
                file,patient,split
                01.png,=1+0,train
                02.png,-3,train
                03.png,'-4,train
                @x.png,+49,test
                """);

        SiteFolder mercy =
                LocalData.of(settings, run, ScanReading.in(Plane.NONE)).sites().getFirst();

        assertThat(mercy.cases()).extracting(CaseFiles::name).containsExactly("01", "02", "03", "@x");
        assertThat(mercy.cases())
                .extracting(files -> files.patient().orElseThrow())
                .containsExactly("=1+0", "-3", "'-4", "+49");
        assertThat(new RunData(run.data()).changes(Path.of(settings.data()))).isEmpty();
    }

    @Test
    void aFileThatIsGoneOrChangedIsNamed() throws IOException {
        LocalData.of(settings, run, ScanReading.in(Plane.NONE));
        Path image = folder.resolve("data/mercy/images/03.png").toRealPath();
        byte[] content = Files.readAllBytes(image);

        Files.copy(folder.resolve("data/mercy/images/04.png"), image, StandardCopyOption.REPLACE_EXISTING);
        assertThatThrownBy(() -> LocalData.of(settings, run, ScanReading.in(Plane.NONE)))
                .isInstanceOf(CodedException.class)
                .hasMessageContainingAll("images/03.png has changed", "ADG-711");

        Files.delete(image);
        assertThatThrownBy(() -> LocalData.of(settings, run, ScanReading.in(Plane.NONE)))
                .hasMessageContainingAll("images/03.png is missing", "ADG-711");

        Files.write(image, content);
        assertThat(LocalData.of(settings, run, ScanReading.in(Plane.NONE))
                        .summary()
                        .cases(Split.TEST))
                .isEqualTo(2);
    }

    @ParameterizedTest
    @ValueSource(strings = {"line\nbreak", "carriage\rreturn", "back\\slash\\n", "two  blanks"})
    void aRunWithAnUnusualFileNameResumes(String name) {
        write(name);
        LocalData.of(settings, run, ScanReading.in(Plane.NONE));

        assertThat(LocalData.of(settings, run, ScanReading.in(Plane.NONE))
                        .sites()
                        .getFirst()
                        .cases())
                .extracting(CaseFiles::name)
                .hasSize(11)
                .contains(name);
    }

    @ParameterizedTest
    @ValueSource(strings = {".nii", ".mhd", ""})
    void followsItsDataToAnotherPath(String extension) throws IOException {
        Path site = volumeSite();
        for (int patient = 0; patient < 2; patient++) {
            image(patient).write(site.resolve("images/p" + patient + extension));
            label(0).write(site.resolve("labels/p" + patient + extension));
        }
        run.keep(keptLikeTheOriginal(), settings);
        Path moved = Files.move(site.getParent(), folder.resolve("moved"));
        settings = new LocalSettings(moved.toString(), List.of(), Scoring.ALL_REAL, Map.of());

        run.requireUnchanged(run.run(), settings);
        run.followData(settings);

        assertThat(run.local().data()).isEqualTo(moved.toString());
        keptLikeTheOriginal();
    }

    @Test
    void doesNotFollowToAFolderWithOtherData() throws IOException {
        LocalData.of(settings, run, ScanReading.in(Plane.NONE));
        run.keep(RunSettings.DEFAULT, settings);
        Path other = folder.resolve("other");
        var elsewhere = new LocalSettings(other.toString(), List.of(), Scoring.ALL_REAL, Map.of());
        assertThatThrownBy(() -> run.followData(elsewhere)).hasMessageContainingAll("no unchanged copy", "ADG-711");

        Files.move(folder.resolve("data"), other);
        Files.writeString(other.resolve("mercy/labels/07.png"), "changed");
        assertThatThrownBy(() -> run.followData(elsewhere)).hasMessageContainingAll("labels/07.png", "ADG-711");

        assertThat(run.local()).isEqualTo(settings);
        assertThatThrownBy(() -> LocalData.of(settings, run, ScanReading.in(Plane.NONE)))
                .hasMessageContaining("Files in " + folder.resolve("data/mercy"));
    }

    @Test
    void replacingARunKeepsTheImages() throws IOException {
        LocalData.of(settings, run, ScanReading.in(Plane.NONE));

        RunFolder.create(folder.resolve("runs"), "first");

        assertThat(run.data()).doesNotExist();
        try (Stream<Path> images = Files.list(folder.resolve("data/mercy/images"))) {
            assertThat(images).hasSize(10);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {".nii", ".nrrd", ".nhdr", ".mhd", ""})
    void keepsVolumesOfEveryFormatWithAllTheirChannels(String extension) throws IOException {
        Path site = volumeSite();
        for (int patient = 0; patient < 2; patient++) {
            image(patient).write(site.resolve("images/p" + patient + "_0000" + extension));
            image(patient + 2).write(site.resolve("images/p" + patient + "_0001" + extension));
            label(0).write(site.resolve("labels/p" + patient + extension));
        }
        Files.writeString(
                site.resolve("dataset.json"),
                "{\"channel_names\": {\"0\": \"T1\", \"1\": \"T2\"}, \"labels\": {\"background\": 0, \"a\": 1}}");

        assertThat(keptLikeTheOriginal().image().channels()).containsExactly("T1:percentile", "T2:percentile");
    }

    @Test
    void keepsSegmentFoldersAndIgnoresSlicesAndSegmentsThatAreAddedLater() throws IOException {
        Path site = volumeSite();
        for (int patient = 0; patient < 2; patient++) {
            image(patient).write(site.resolve("images/p" + patient));
            label(0).write(site.resolve("labels/p" + patient + "/liver.nii"));
            label(1).write(site.resolve("labels/p" + patient + "/spleen.mhd"));
        }
        assertThat(keptLikeTheOriginal().image().classNames()).endsWith("liver", "spleen");

        label(2).write(site.resolve("labels/p0/kidney.nii"));
        Files.copy(site.resolve("images/p1/0.dcm"), site.resolve("images/p0/9.dcm"));
        assertThat(LocalData.of(settings, run, ScanReading.in(Plane.NONE))
                        .summary()
                        .classes()
                        .classes())
                .isEqualTo(3);

        assertChangeIsNamed(site.resolve("images/p0/1.dcm"));
        assertChangeIsNamed(site.resolve("labels/p1/liver.nii"));
        assertChangeIsNamed(site.resolve("labels/p1/spleen-voxels.raw"));
    }

    @ParameterizedTest
    @ValueSource(strings = {".nhdr", ".mhd"})
    void namesTheChangedDataFileOfADetachedHeader(String extension) throws IOException {
        Path site = volumeSite();
        for (int patient = 0; patient < 2; patient++) {
            image(patient).write(site.resolve("images/p" + patient + extension));
            label(0).write(site.resolve("labels/p" + patient + extension));
        }
        // Tools such as git-annex replace a file by a link into their store.
        Path header = site.resolve("images/p0" + extension);
        Files.createSymbolicLink(header, Files.move(header, folder.resolve("stored")));
        keptLikeTheOriginal();

        assertChangeIsNamed(site.resolve("images/p0-voxels.raw"));
        assertChangeIsNamed(site.resolve("labels/p1-voxels.raw"));
    }

    private void assertChangeIsNamed(Path file) throws IOException {
        byte[] content = Files.readAllBytes(file);
        Files.write(file, Arrays.copyOf(content, content.length + 2));
        assertThatThrownBy(() -> LocalData.of(settings, run, ScanReading.in(Plane.NONE)))
                .hasMessageContainingAll(file.getFileName() + " has changed", "ADG-711");
        Files.write(file, content);
    }

    /** Starts and resumes the run, checks that it trains on the user's voxels, and returns its settings. */
    private RunSettings keptLikeTheOriginal() {
        LocalData.of(settings, run, ScanReading.in(Plane.NONE));
        LocalData resumed = LocalData.of(settings, run, ScanReading.in(Plane.NONE));
        RunSettings derived = DataSettings.apply(
                RunSettings.DEFAULT, Set.of(), resumed.summary().profile());
        SiteFolder original =
                DatasetFolder.open(Path.of(settings.data())).sites().get(0);
        SiteFolder kept = resumed.sites().get(0);

        assertThat(new RunData(run.data()).changes(Path.of(settings.data()))).isEmpty();
        assertThat(kept.cases()).hasSize(2).allMatch(files -> files.image().startsWith(settings.data()));
        assertThat(resumed.load(kept, derived).fingerprint())
                .isEqualTo(resumed.load(original, derived).fingerprint());
        return derived;
    }

    private Path volumeSite() {
        settings = new LocalSettings(folder.resolve("volumes").toString(), List.of(), Scoring.ALL_REAL, Map.of());
        return folder.resolve("volumes/mercy");
    }

    private static TestVolume image(int seed) {
        return TestVolume.of(List.of(SIDE, SIDE, 3), List.of(1, 1, 4), (x, y, z) -> (x * (seed + 3) + y * 7 + z) % 50);
    }

    /** A stripe; stripes with different numbers do not overlap. */
    private static TestVolume label(int stripe) {
        return TestVolume.of(List.of(SIDE, SIDE, 3), List.of(1, 1, 4), (x, y, z) -> x / 4 == stripe ? 1 : 0);
    }

    private static List<String> names(LocalData data, Split split) {
        return data.sites().get(0).cases(split).stream().map(CaseFiles::name).toList();
    }

    /** A square of one class on a distinct background. */
    private void write(String name) {
        int[] image = new int[SIDE * SIDE];
        int[] label = new int[SIDE * SIDE];
        for (int p = 0; p < image.length; p++) {
            label[p] = p % SIDE < SIDE / 2 ? 1 : 0;
            image[p] = label[p] * 100 + (p * 7 + name.hashCode()) % 50;
        }
        PngFile.write(folder.resolve("data/mercy/images/" + name + ".png"), image, 1, SIDE, SIDE);
        PngFile.write(folder.resolve("data/mercy/labels/" + name + ".png"), label, 1, SIDE, SIDE);
    }
}
