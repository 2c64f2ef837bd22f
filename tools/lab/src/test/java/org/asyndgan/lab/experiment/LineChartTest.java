package org.asyndgan.lab.experiment;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.asyndgan.lab.experiment.LineChart.Curve;
import org.junit.jupiter.api.Test;

class LineChartTest {

    @Test
    void rendersAnSvgWithItsTitleAsLabel() {
        String figure =
                LineChart.figure("Losses", "step", List.of(new Curve("D", List.of(1.0, 2.0), List.of(1.0, 0.5))));

        assertThat(figure).contains("aria-label=\"Losses\"><svg").doesNotContain("<?xml");
    }

    @Test
    void reportsAnEmptyChart() {
        Curve empty = new Curve("D", List.of(), List.of());

        assertThat(LineChart.figure("a < b", "step", List.of())).contains("a &lt; b: no data");
        assertThat(LineChart.figure("Losses", "step", List.of(empty))).doesNotContain("<svg");
    }
}
