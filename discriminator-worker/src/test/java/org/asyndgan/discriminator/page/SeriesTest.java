package org.asyndgan.discriminator.page;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class SeriesTest {

    private final Series series = new Series(1024);

    @Test
    void marksAValueThatIsNotFiniteAsAFloat() {
        series.put("loss", 7, 1, Double.NaN);
        series.put("loss", 8, 2, 1e300);

        Series.Column losses = series.table().series().get("loss");
        assertThat(losses.notFinite()).containsExactly(7L, 8L);
        assertThat(losses.last()).containsOnlyNulls();
    }

    @Test
    void boundsALongRunWithoutHidingAnOutlier() {
        for (int step = 1; step <= 20_000; step++) {
            series.put("loss", step, step, step == 12_345 ? 99 : 1);
        }

        Series.Table table = series.table();
        Series.Column losses = table.series().get("loss");
        assertThat(table.steps()).hasSize(20_000 / 32 + 1);
        assertThat(losses.max().get(12_345 / 32)).isEqualTo(99f);
        assertThat(losses.min().get(12_345 / 32)).isEqualTo(1f);
        assertThat(losses.max().stream().filter(max -> max == 99f)).hasSize(1);
    }
}
