package org.asyndgan.lab.experiment;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.asyndgan.cli.Asyndgan;
import org.asyndgan.lab.bench.Squares;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The command on a tiny run of three sites that has had no rounds. */
@Tag("long")
class RoundsCommandTest {

    private static final List<String> SITES = List.of("east", "north", "west");

    @TempDir
    private static Path folder;

    @BeforeAll
    static void train() throws IOException {
        for (String site : SITES) {
            Squares.write(folder.resolve("data/" + site), 16, 30, new SplittableRandom(SITES.indexOf(site)));
        }
        Path runFile = Files.writeString(
                folder.resolve("run.json"),
                """
                {"steps": 6, "draft": {"steps": 3, "siteSteps": 2, "unchecked": true},
                 "segmentation": {"steps": 40, "rounds": 0, "batchSize": 4, "width": 4, "depth": 1}}""");
        String[] train = {
            "train",
            "--data=" + folder.resolve("data"),
            "--runs=" + folder,
            "--run=r",
            "--accept=all",
            "--run-file=" + runFile
        };
        assertThat(Asyndgan.commandLine(train).execute(train)).isZero();
    }

    @Test
    void comparesTheFinalModelWithItsAlternatives() {
        List<List<String>> rows = rows(rounds());

        assertThat(rows).extracting(row -> row.get(0)).contains("synthetic", "final", "fedavg", "real-all");
        assertThat(dice(rows, "final")).isGreaterThan(dice(rows, "synthetic"));
    }

    @Test
    void aHostileSiteChangesNoVerdictAndItsFarWeightsAreRefused() {
        List<List<String>> rows = rows(rounds("--hostile=east"));
        List<List<String>> attacks = rows.subList(2, rows.size());

        assertThat(attacks).hasSize(HostileRounds.Attack.values().length);
        assertThat(attacks)
                .extracting(row -> row.get(1))
                .containsOnly(attacks.get(0).get(1));
        assertThat(attacks)
                .filteredOn(row -> List.of("unchanged", "negated", "random").contains(row.get(0)))
                .extracting(row -> row.get(4))
                .containsExactly("5", "5", "5");
    }

    private static String rounds(String... options) {
        String[] arguments = Stream.concat(Stream.of("rounds", "--runs=" + folder, "--run=r"), Stream.of(options))
                .toArray(String[]::new);
        PrintStream console = System.out;
        var printed = new ByteArrayOutputStream();
        System.setOut(new PrintStream(printed, true, StandardCharsets.UTF_8));
        try {
            assertThat(Experiments.commandLine().execute(arguments)).isZero();
        } finally {
            System.setOut(console);
            console.print(printed.toString(StandardCharsets.UTF_8));
        }
        return printed.toString(StandardCharsets.UTF_8);
    }

    private static List<List<String>> rows(String printed) {
        return printed.lines()
                .filter(line -> line.startsWith("|"))
                .map(line -> Stream.of(line.substring(1).split("\\|"))
                        .map(String::strip)
                        .toList())
                .toList();
    }

    private static double dice(List<List<String>> rows, String name) {
        String cell = rows.stream()
                .filter(row -> row.get(0).equals(name))
                .findFirst()
                .orElseThrow()
                .get(1);
        return Double.parseDouble(cell.substring(0, cell.indexOf(' ')));
    }
}
