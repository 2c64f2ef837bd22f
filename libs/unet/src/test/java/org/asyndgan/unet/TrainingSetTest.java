package org.asyndgan.unet;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class TrainingSetTest {

    private static final List<String> SITES = List.of("cs", "du");

    @Test
    void baselinesPoolOnlySeveralSites() {
        assertThat(TrainingSet.baselines(SITES))
                .extracting(TrainingSet::name)
                .containsExactly("real-all", "own-cs", "own-du");
        assertThat(TrainingSet.baselines(List.of("cs")))
                .extracting(TrainingSet::name)
                .containsExactly("own-cs");
    }
}
