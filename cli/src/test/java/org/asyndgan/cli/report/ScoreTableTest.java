package org.asyndgan.cli.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.asyndgan.segmentation.evaluation.TextTable;
import org.asyndgan.unet.TrainingSet;
import org.asyndgan.unet.UNetScore;
import org.asyndgan.unet.dice.SegmentationScore;
import org.junit.jupiter.api.Test;

class ScoreTableTest {

    private final ScoreTable table = new ScoreTable(List.of(
            score(TrainingSet.REAL_ALL, 0.9),
            score(Reports.MERCY.trainedOn(), 0.5),
            score(Reports.OTHER.trainedOn(), 0.75),
            score(TrainingSet.ASYNDGAN, 0.6),
            score(TrainingSet.FINAL, 0.85)));

    @Test
    void hasOneRowPerTrainingSet() {
        assertThat(table.overall().rows())
                .hasSize(5)
                .startsWith(List.of("all real images", "0.900", "0.400", "0.100", "0.200", "3.0"));
    }

    @Test
    void showsEachClassAndADashForOneThatNoImageShows() {
        assertThat(table.html()).contains("<th>Dice of a&lt;b</th>", "<td>0.900</td><td>-</td></tr>");
    }

    @Test
    void padsMarkdownColumns() {
        assertThat(new TextTable(List.of("a", "b"), List.of(List.of("wider", "1")))
                        .markdown()
                        .lines())
                .containsExactly("| a     | b   |", "| ---   | --- |", "| wider | 1   |");
    }

    private static UNetScore score(TrainingSet trainedOn, double dice) {
        var classes = new TreeMap<>(Map.of("a<b", measures(5, dice, Map.of()), "rare", measures(0, 0, Map.of())));
        return new UNetScore(trainedOn, 40, measures(5, dice, classes), Map.of(), Map.of());
    }

    private static SegmentationScore measures(int images, double dice, Map<String, SegmentationScore> classes) {
        return new SegmentationScore(images, dice, 0.1, 0.2, 3, 0.4, classes);
    }
}
