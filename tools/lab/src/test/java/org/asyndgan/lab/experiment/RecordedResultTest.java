package org.asyndgan.lab.experiment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.assertj.core.groups.Tuple;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RecordedResultTest {

    @ParameterizedTest
    @CsvSource({"0.68, 0.9, 0", "0.66, 0.8, 1", "0.7, NaN, 1", "0.42, 0.76, 2"})
    void reportsEachScoreThatIsClearlyLowerOrMissing(double synthetic, double finalModel, int losses) {
        var recorded = new RecordedResult("glioma", "brain_lgg", List.of(), 0.7, 0.8);

        assertThat(recorded.losses(synthetic, finalModel)).hasSize(losses);
    }

    @Test
    void recordsTheScoresOfEveryRowInTheReadme() throws IOException {
        List<Tuple> published = Files.readAllLines(Path.of("../../README.md")).stream()
                .filter(line -> line.matches("(\\|[^|]+){2}(\\| 0\\.\\d+ ){6}\\|"))
                .map(line -> line.split("\\|", -1))
                .map(cells -> tuple(Double.valueOf(cells[5]), Double.valueOf(cells[6])))
                .toList();

        assertThat(RecordedResult.ALL)
                .extracting(RecordedResult::ofSyntheticImages, RecordedResult::ofFinalModel)
                .containsExactlyInAnyOrderElementsOf(published);
    }
}
