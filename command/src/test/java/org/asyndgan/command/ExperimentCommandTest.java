package org.asyndgan.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ExperimentCommandTest {

    @TempDir
    Path folder;

    @Test
    void hasThePublishedDefaultsAndRejectsResultsOfOtherSettingsOrFiles() throws Exception {
        TinyTraining.in(folder);

        TinyTraining.succeed(experiment("--segmentation-steps=1", "--steps=2"));

        assertThat(folder.resolve("out/table.csv")).content().contains("\nasyndgan+real-mercy,1,");
        assertThat(folder.resolve("out/settings.json")).content().contains("\"mode\" : \"SYNC\"");
        // 4,000 steps show each of the few images more than 40 times.
        assertThat(TinyTraining.refused(experiment()))
                .contains(
                        "different settings: discriminator.augmented was false and is now true, segmentation.steps was 1"
                                + " and is now 1000, steps was 2 and is now 4000.");

        Path labels = folder.resolve("data/north/labels");
        Path swapped = Files.move(labels.resolve("0.png"), folder.resolve("swapped.png"));
        Files.move(labels.resolve("1.png"), labels.resolve("0.png"));
        Files.move(swapped, labels.resolve("1.png"));
        assertThat(TinyTraining.refused(experiment("--segmentation-steps=1", "--steps=2")))
                .contains("site north was", "ADG-623")
                .doesNotContain("site mercy was");
    }

    @Test
    void crossValidatesAnAsyncRunOnEveryPatientOnce() throws Exception {
        TinyTraining.in(folder);

        TinyTraining.succeed(experiment("--segmentation-steps=1", "--steps=4", "--mode=async", "--folds=2"));

        assertThat(folder.resolve("out/utility.csv")).content().contains("mercy,own,6,both,", "mercy,others,6,both,");
        // 3 + 3 images with 2 views give 4 · 12 synthetic samples, and as many real ones.
        assertThat(folder.resolve("out/table.csv")).content().contains("\nasyndgan+real-mercy,1,96,");
        assertThat(folder.resolve("out/settings.json")).content().contains("\"mode\" : \"ASYNC\"");
        assertThat(TinyTraining.refused(experiment("--mode=async", "--folds=3")))
                .contains("folds was 2 and is now 3", "steps was 4 and is now 10000");
    }

    private String[] experiment(String... more) {
        Stream<String> always = Stream.of(
                "experiment",
                "--data=" + folder.resolve("data"),
                "--out=" + folder.resolve("out"),
                "--train-on=asyndgan+real-mercy",
                "--accept=all",
                "--image-size=16",
                "--image-fit=crop",
                "--image-load-size=32",
                "--image-views=2",
                "--image-symmetry=dihedral",
                "--discriminator-kind=multi_scale",
                "--generator-width=4",
                "--discriminator-width=4",
                "--segmentation-width=4");
        return Stream.concat(always, Stream.of(more)).toArray(String[]::new);
    }
}
