package org.asyndgan.core.segmentation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.core.protocol.GeneratorVersion;
import org.asyndgan.core.protocol.SampleOrigin;
import org.asyndgan.core.protocol.SyntheticSample;
import org.asyndgan.imaging.image.LabelMap;
import org.junit.jupiter.api.Test;

class SampleCollectorTest {

    final SampleCollector collector = new SampleCollector();

    @Test
    void handsTheReleaseOverOnceEverySampleIsThereInWhateverOrderAndHoweverOften() {
        assertThat(collector.add(sample(1, 2))).isEmpty();
        assertThat(collector.add(sample(1, 2))).isEmpty();
        assertThat(collector.gathered()).isEqualTo(1);
        assertThat(collector.expected()).isEqualTo(2);

        assertThat(collector.add(sample(0, 2)))
                .hasValueSatisfying(pairs ->
                        assertThat(pairs).extracting(pair -> pair.image().at(0)).containsExactly(0f, 1f));
        assertThat(collector.isWhole()).isTrue();
        assertThat(collector.add(sample(0, 2))).as("published again").isEmpty();
    }

    static SyntheticSample sample(int index, int count) {
        return new SyntheticSample(
                GeneratorVersion.INITIAL,
                "sample-" + index,
                index,
                count,
                LabelMap.of(1, 1, 2, new byte[] {1}),
                FloatTensor.of(new float[] {index}, 1, 1, 1),
                new SampleOrigin(1, 1, false, 0, 0, Optional.empty(), Optional.empty()));
    }
}
