package org.asyndgan.lab.experiment;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RecordedResultTest {

    @ParameterizedTest
    @CsvSource({"0.68, 0.9, 0", "0.66, 0.8, 1", "0.7, NaN, 1", "0.42, 0.76, 2"})
    void reportsEachScoreThatIsClearlyLowerOrMissing(double synthetic, double finalModel, int losses) {
        var recorded = new RecordedResult("glioma", "brain_lgg", List.of(), 0.7, 0.8);

        assertThat(recorded.losses(synthetic, finalModel)).hasSize(losses);
    }
}
