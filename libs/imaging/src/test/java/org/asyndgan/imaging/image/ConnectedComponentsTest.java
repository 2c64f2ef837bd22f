package org.asyndgan.imaging.image;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ConnectedComponentsTest {

    @Test
    void joinsDiagonalNeighboursAndSeparatesClasses() {
        // 1 0 0 2
        // 0 1 0 2
        // 0 0 0 1
        ConnectedComponents objects =
                new ConnectedComponents(LabelMap.of(3, 4, 3, new byte[] {1, 0, 0, 2, 0, 1, 0, 2, 0, 0, 0, 1}));

        assertThat(IntStream.range(0, 12).map(objects::at).toArray())
                .containsExactly(1, 0, 0, 2, 0, 1, 0, 2, 0, 0, 0, 3);
        assertThat(objects.count()).isEqualTo(3);
        assertThat(objects.area(1)).isEqualTo(2);
        assertThat(objects.classOf(2)).isEqualTo(2);
        assertThat(objects.classOf(3)).isEqualTo(1);
    }

    @Test
    void joinsCornersOfAdjacentSlicesButNotTheRowsAtWhichTheyAreStacked() {
        // 0 0   1 0   0 0
        // 0 0   0 0   0 1
        // 1 0   0 0   0 0
        var objects = new ConnectedComponents(
                LabelMap.of(9, 2, 2, new byte[] {0, 0, 0, 0, 1, 0, 1, 0, 0, 0, 0, 0, 0, 0, 0, 1, 0, 0}), 3);

        assertThat(IntStream.of(4, 6, 15).map(objects::at).toArray()).containsExactly(1, 2, 2);
    }
}
