package org.asyndgan.cli.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.awt.image.BufferedImage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import javax.imageio.ImageIO;
import org.asyndgan.cli.plan.LocalData;
import org.asyndgan.cli.plan.LocalSettings;
import org.asyndgan.cli.plan.RunFolder;
import org.asyndgan.cli.plan.Scoring;
import org.asyndgan.localstack.LocalStack;
import org.asyndgan.protocol.RunSettings;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LocalLedgersTest {

    private static final int BLANK = 0;
    private static final int HELD_OUT = 99;

    @TempDir
    Path folder;

    @Test
    void namesAndFileFormatsGiveNoNewBudget() throws IOException {
        List<String> first = ledgers(site("data/mercy", "png", 1, 2));

        assertThat(ledgers(Files.move(folder.resolve("data"), folder.resolve("renamed"))))
                .isEqualTo(first);
        assertThat(ledgers(site("copy/north", "bmp", 2, 1))).isEqualTo(first);
    }

    @Test
    void addingAndRemovingPatientsGivesNoNewBudget() throws IOException {
        List<String> first = ledgers(site("a/mercy", "png", 1, 2));

        assertThat(ledgers(site("b/mercy", "png", 2, 3))).isEqualTo(first);
        assertThat(ledgers(site("c/mercy", "png", 3, 4))).isEqualTo(first);
        assertThat(ledgers(site("d/mercy", "png", 1))).isEqualTo(first);
    }

    @Test
    void unrelatedDataSetsShareNoLedgerDespiteEqualNamesAndBlankImages() throws IOException {
        assertThat(ledgers(site("a/data/mercy", "png", BLANK, 1)))
                .doesNotContainAnyElementsOf(ledgers(site("b/data/mercy", "png", BLANK, 2)));
    }

    @Test
    void refusesASiteThatMergesTwoLedgers() throws IOException {
        site("a/mercy", "png", 1);
        assertThat(ledgers(site("a/north", "png", 2))).hasSize(2).doesNotHaveDuplicates();

        assertThatThrownBy(() -> ledgers(site("b/both", "png", 1, 2)))
                .hasMessageContainingAll("both", "mercy", "north", "ADG-713");
    }

    @Test
    void refusesTwoSitesThatSplitALedgerAndRecordsNothing() throws IOException {
        List<String> first = ledgers(site("a/mercy", "png", 1, 2));
        site("b/east", "png", 1, 3);

        assertThatThrownBy(() -> ledgers(site("b/west", "png", 2))).hasMessageContainingAll("east", "west", "ADG-713");
        assertThat(ledgers(site("c/east", "png", 3))).isNotEqualTo(first);
    }

    @Test
    void refusesAnImageInTwoSites() throws IOException {
        site("a/east", "png", 1, 2);

        assertThatThrownBy(() -> ledgers(site("a/west", "png", 2, 3))).hasMessageContaining("ADG-713");
    }

    /** Returns the ledger flags of the sites in a new run on this data. */
    private List<String> ledgers(Path data) {
        Path runs = folder.resolve("runs");
        RunFolder run = RunFolder.create(runs, RunFolder.freeName(runs, "run"));
        run.keep(
                RunSettings.DEFAULT,
                new LocalSettings(data.toString(), List.of(), Scoring.ALL_REAL, Map.of(LocalSettings.EPSILON, "8")));
        try (LocalStack stack = LocalStack.prepare(run.path())) {
            return new WorkerCommands(stack, run)
                    .byRole(LocalData.of(run)).values().stream()
                            .flatMap(List::stream)
                            .filter(flag -> flag.startsWith("--privacy-ledger="))
                            .toList();
        }
    }

    /** Writes a site with one training image per patient, and returns the data folder. */
    private Path site(String path, String format, int... patients) throws IOException {
        Path site = folder.resolve(path);
        StringBuilder manifest = new StringBuilder("file,split\n");
        for (int i = 0; i <= patients.length; i++) {
            boolean isTest = i == patients.length;
            write(site.resolve("images/" + i + "." + format), format, isTest ? HELD_OUT : patients[i]);
            write(site.resolve("labels/" + i + ".png"), "png", 255);
            manifest.append(i).append(isTest ? ",test\n" : ",train\n");
        }
        Files.writeString(site.resolve("manifest.csv"), manifest);
        return site.getParent();
    }

    private static void write(Path file, String format, int value) throws IOException {
        var picture = new BufferedImage(16, 16, BufferedImage.TYPE_BYTE_GRAY);
        picture.getRaster().setSample(8, 8, 0, value);
        Files.createDirectories(file.getParent());
        ImageIO.write(picture, format, file.toFile());
    }
}
