package org.asyndgan.imaging.image;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ClassLayoutTest {

    private static final LabelMap LABELS = LabelMap.generate(1, 3, 3, p -> p);

    @Test
    void theBodyMovesEveryLabelledClassUpByOne() {
        var layout = new ClassLayout(3, true);

        assertThat(layout.classes()).isEqualTo(4);
        assertThat(layout.firstLabelled()).isEqualTo(2);
        assertThat(IntStream.range(0, 4).filter(layout::isBody)).containsExactly(1);
        assertThat(IntStream.range(0, 3).map(layout::classOf)).containsExactly(0, 2, 3);
        assertThat(IntStream.range(0, 4).map(layout::labelIndexOf)).containsExactly(0, 0, 1, 2);
        assertThat(layout.toClasses(LABELS).histogram()).containsExactly(1, 0, 1, 1);
        assertThat(layout.toLabels(layout.toClasses(LABELS))).isEqualTo(LABELS);
    }

    @Test
    void withoutABodyClassesAreLabelIndexes() {
        var layout = new ClassLayout(3, false);

        assertThat(layout.classes()).isEqualTo(3);
        assertThat(IntStream.range(0, 3).filter(layout::isBody)).isEmpty();
        assertThat(IntStream.range(0, 3).map(layout::classOf)).containsExactly(0, 1, 2);
        assertThat(IntStream.range(0, 3).map(layout::labelIndexOf)).containsExactly(0, 1, 2);
        assertThat(layout.toClasses(LABELS)).isEqualTo(LABELS);
        assertThat(layout.toLabels(LABELS)).isEqualTo(LABELS);
    }
}
