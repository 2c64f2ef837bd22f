package org.asyndgan.command.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.asyndgan.base.CodedException;
import org.asyndgan.core.protocol.RunSettings;
import org.asyndgan.imaging.dataset.CaseFiles;
import org.asyndgan.imaging.dataset.PngFile;
import org.asyndgan.imaging.dataset.SiteFolder;
import org.asyndgan.imaging.dataset.Split;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RunDataTest {

    private static final int SIDE = 16;

    @TempDir
    private Path folder;

    private LocalSettings settings;
    private RunFolder run;

    @BeforeEach
    void writesASiteOfTenPairs() {
        for (int pair = 1; pair <= 10; pair++) {
            write(pair < 10 ? "0" + pair : "10");
        }
        settings = new LocalSettings(folder.resolve("data").toString(), List.of(), true, Map.of());
        run = RunFolder.create(folder.resolve("runs"), "first");
    }

    @Test
    void aRunThatGoesOnHasTheTestImagesItBeganWith() {
        List<String> before = names(LocalData.of(settings, run), Split.TEST);
        // Without a manifest every fifth name is for testing: one more in front moves them all.
        write("00");

        LocalData after = LocalData.of(settings, run);

        assertThat(before).containsExactly("05", "10");
        assertThat(names(after, Split.TEST)).isEqualTo(before);
        assertThat(after.summary().cases(Split.TRAIN)).isEqualTo(8);
    }

    @Test
    void patientsAndImagesInFoldersOfTheirOwnAreKept() throws IOException {
        Path inside = Files.createDirectories(folder.resolve("data/mercy/images/scanner"));
        Files.move(folder.resolve("data/mercy/images/01.png"), inside.resolve("01.png"));
        Files.writeString(
                folder.resolve("data/mercy/manifest.csv"),
                """
                file,patient,split
                scanner/01.png,"Roe, ""Jo"" J.",train
                02.png,Doe,validation
                03.png,Poe,test
                """);

        LocalData data = LocalData.of(settings, run);

        SiteFolder mercy = data.sites().get(0);
        assertThat(mercy.cases()).extracting(CaseFiles::name).containsExactly("01", "02", "03");
        assertThat(mercy.cases())
                .extracting(CaseFiles::split)
                .containsExactly(Split.TRAIN, Split.VALIDATION, Split.TEST);
        assertThat(mercy.cases())
                .extracting(pair -> pair.patient().orElseThrow())
                .containsExactly("Roe, \"Jo\" J.", "Doe", "Poe");
        assertThat(data.load(mercy, RunSettings.DEFAULT.with("image.labels", List.of(0, 1)))
                        .trainSize())
                .isEqualTo(1);
    }

    @Test
    void aFileThatIsGoneOrChangedIsNamed() throws IOException {
        LocalData.of(settings, run);
        Path image = folder.resolve("data/mercy/images/03.png").toRealPath();
        byte[] content = Files.readAllBytes(image);

        Files.copy(folder.resolve("data/mercy/images/04.png"), image, StandardCopyOption.REPLACE_EXISTING);
        assertThatThrownBy(() -> LocalData.of(settings, run))
                .isInstanceOf(CodedException.class)
                .hasMessageContainingAll(image + " has changed", "ADG-711");

        Files.delete(image);
        assertThatThrownBy(() -> LocalData.of(settings, run))
                .hasMessageContainingAll(image + " has been removed", "ADG-711");

        Files.write(image, content);
        assertThat(LocalData.of(settings, run).summary().cases(Split.TEST)).isEqualTo(2);
    }

    @Test
    void aRunThatGivesWayLeavesTheImages() throws IOException {
        LocalData.of(settings, run);

        RunFolder.create(folder.resolve("runs"), "first");

        assertThat(run.data()).doesNotExist();
        try (Stream<Path> images = Files.list(folder.resolve("data/mercy/images"))) {
            assertThat(images).hasSize(10);
        }
    }

    private static List<String> names(LocalData data, Split split) {
        return data.sites().get(0).cases(split).stream().map(CaseFiles::name).toList();
    }

    /** A square of one class on a ground of its own. */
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
