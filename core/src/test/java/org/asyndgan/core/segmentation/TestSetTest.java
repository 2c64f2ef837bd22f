package org.asyndgan.core.segmentation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.core.protocol.RunSettings;
import org.asyndgan.core.simulation.LinearNetwork;
import org.asyndgan.core.simulation.Momentum;
import org.asyndgan.imaging.dataset.ClassTable;
import org.asyndgan.imaging.dataset.TrainingSample;
import org.asyndgan.imaging.image.LabelMap;
import org.junit.jupiter.api.Test;

class TestSetTest {

    @Test
    void scoresAllPairsTogetherAndThoseOfEachSiteByNameOfTheClass() {
        // Pixels above 0 are taken for class 1, the others for the background.
        LinearNetwork network = new LinearNetwork(1, 2, 0, 1);
        var training = new SegmentationTraining(RunSettings.DEFAULT, List.of(), network, Momentum::new);
        training.learnFrom(Collections.nCopies(7, pair(1, 1, 0, 0)));
        TestSet test = new TestSet(
                Map.of("mercy", List.of(pair(1, 1, 0, 0)), "north", List.of(pair(1, 0, 0, 0), pair(0, 0, 1, 1))),
                new ClassTable(List.of(0, 255)),
                0);

        UNetScore found = training.score(UNetScore.ASYNDGAN, test);

        assertThat(found.pairs()).isEqualTo(7);
        assertThat(found.score().images()).isEqualTo(3);
        assertThat(found.score().classes()).containsOnlyKeys("255");
        assertThat(found.sites().get("mercy").dice()).isEqualTo(1);
        // 2 / (1 + 2) and 0.
        assertThat(found.sites().get("north").dice()).isCloseTo(1.0 / 3, within(1e-12));
        assertThat(found.dice()).isCloseTo(5.0 / 9, within(1e-12));
    }

    @Test
    void refusesPairsOfWhichNoneShowsAnything() {
        assertThatThrownBy(() ->
                        new TestSet(Map.of("mercy", List.of(pair(0, 0, 0, 0))), new ClassTable(List.of(0, 255)), 0))
                .hasMessageContainingAll("mercy", "background", "ADG-214");
    }

    /** Its first two pixels are bright, whatever the labels say. */
    private static TrainingSample pair(int... labels) {
        byte[] classes = new byte[labels.length];
        for (int p = 0; p < classes.length; p++) {
            classes[p] = (byte) labels[p];
        }
        return new TrainingSample(FloatTensor.of(new float[] {1, 1, -1, -1}, 1, 2, 2), LabelMap.of(2, 2, 2, classes));
    }
}
