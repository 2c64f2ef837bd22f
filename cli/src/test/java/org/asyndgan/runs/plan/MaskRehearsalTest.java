package org.asyndgan.runs.plan;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.asyndgan.cli.TinyTraining;
import org.asyndgan.imaging.output.PngFile;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One site whose labels are thin lines that cross, for which there are no good new masks. */
class MaskRehearsalTest {
    private static final int SIDE = 32;

    @TempDir
    Path folder;

    private Path data;

    @BeforeEach
    void writeLines() {
        data = folder.resolve("my data");
        SplittableRandom random = new SplittableRandom(1);
        for (int i = 0; i < 10; i++) {
            List<Integer> rows = random.ints(4, 0, SIDE).boxed().toList();
            List<Integer> columns = random.ints(4, 0, SIDE).boxed().toList();
            int[] labels = IntStream.range(0, SIDE * SIDE)
                    .map(p -> rows.contains(p / SIDE) || columns.contains(p % SIDE) ? 1 : 0)
                    .toArray();
            int[] image = IntStream.of(labels)
                    .map(k -> 100 * k + random.nextInt(60, 120))
                    .toArray();
            PngFile.write(data.resolve("mercy/labels/" + i + ".png"), labels, 1, SIDE, SIDE);
            PngFile.write(data.resolve("mercy/images/" + i + ".png"), image, 1, SIDE, SIDE);
        }
    }

    @Test
    void trainStopsBeforeItStartsAnythingAndGivesTheCommandForRealMasks() {
        String output = TinyTraining.refused("train", "--data=" + data, "--run", "lines", "--runs=" + folder);

        assertThat(output)
                .contains(
                        "`./asyndgan train '--data=" + data + "' --run lines ",
                        " --generator-real-masks`",
                        "discloses",
                        "ADG-312");
        assertThat(folder.resolve("lines")).doesNotExist();
    }

    @Test
    void inspectTellsASingleHospitalAndStillWritesItsProfile() {
        Path site = data.resolve("mercy");

        List<String> printed =
                TinyTraining.printedBy("inspect", "--data=" + site, "--profile=" + folder.resolve("mercy.json"));

        assertThat(String.join("\n", printed))
                .contains("train --run=first '--data=" + site + "' --generator-real-masks`", "ADG-312");
        assertThat(folder.resolve("mercy.json")).exists();
    }
}
