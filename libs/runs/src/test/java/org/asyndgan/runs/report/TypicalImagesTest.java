package org.asyndgan.runs.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.imaging.image.TrainingSample;
import org.asyndgan.protocol.RunSettings;
import org.junit.jupiter.api.Test;

class TypicalImagesTest {

    @Test
    void pairsImagesByTheSizeOfTheirLabelsAndLeavesOutEmptyOnes() {
        assertThat(pairs(labelled(50, 0, 20), labelled(0, 30, 60))).containsExactly("20 30", "50 60");
    }

    @Test
    void showsEmptyMasksIfThereAreNoOthers() {
        assertThat(pairs(labelled(20), labelled(0, 0))).containsExactly("20 0");
    }

    private static List<String> pairs(List<TrainingSample> real, List<TrainingSample> synthetic) {
        return Pattern.compile("labelled: (\\d+).*? and (\\d+)")
                .matcher(TypicalImages.html(real, synthetic, RunSettings.DEFAULT))
                .results()
                .map(caption -> caption.group(1) + " " + caption.group(2))
                .toList();
    }

    private static List<TrainingSample> labelled(int... percentages) {
        return IntStream.of(percentages)
                .mapToObj(pixels -> new TrainingSample(
                        FloatTensor.zeros(1, 10, 10), LabelMap.generate(10, 10, 2, p -> p < pixels ? 1 : 0)))
                .toList();
    }
}
