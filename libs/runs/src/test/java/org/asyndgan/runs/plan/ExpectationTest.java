package org.asyndgan.runs.plan;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.asyndgan.runs.plan.Expectation.Trial;
import org.junit.jupiter.api.Test;

class ExpectationTest {

    @Test
    void quotesTheTrialsNearestToTheSmallestAndLargestSite() {
        assertThat(Expectation.describe(15, 150))
                .contains(
                        "from 15 to 150 training patients",
                        " 12 to 89 patients gave",
                        "0.53 to 0.75 of",
                        "no cases in its style");
    }

    @Test
    void quotesOneTrialForSitesOfSimilarSize() {
        assertThat(Expectation.describe(80, 95))
                .contains("from 80 to 95 training", ", 89 patients gave", "with 0.75 of")
                .doesNotContain("no cases");
    }

    @Test
    void hasThePublishedResults() throws IOException {
        List<Trial> published = Pattern.compile("(?m)^\\| (\\d+) \\| [\\d.]+ \\| [\\d.]+ \\| ([\\d.]+) \\|")
                .matcher(Files.readString(Path.of("../../docs/experiments.md")))
                .results()
                .map(row -> new Trial(Integer.parseInt(row.group(1)), Double.parseDouble(row.group(2))))
                .toList();

        assertThat(Expectation.TRIALS).isEqualTo(published);
    }
}
