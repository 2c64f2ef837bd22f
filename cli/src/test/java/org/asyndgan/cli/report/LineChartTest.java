package org.asyndgan.cli.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import org.asyndgan.cli.report.LineChart.Curve;
import org.junit.jupiter.api.Test;

class LineChartTest {

    private static final List<Double> COUNT =
            IntStream.rangeClosed(1, 1000).mapToObj(i -> (double) i).toList();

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

    @Test
    void smoothsByAveragingEqualBuckets() {
        Curve smoothed = new Curve("D", COUNT, COUNT).smoothed();

        assertThat(smoothed.y()).hasSize(120).isSorted().isEqualTo(smoothed.x());
        assertThat(smoothed.y().get(0)).isEqualTo(4.5);
    }
}
