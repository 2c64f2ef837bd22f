package org.asyndgan.unet;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;

class TrainingSetTest {

    private static final List<String> SITES = List.of("cs", "du");

    @Test
    void isFoundByItsNameOrThatOfItsGroupInTheOrderOfTheTable() {
        assertThat(TrainingSet.named(List.of("both-sites", "synthetic", "own-sites"), TrainingSet.all(SITES)))
                .extracting(TrainingSet::name)
                .containsExactly("own-cs", "own-du", "synthetic", "both-cs", "both-du");
    }

    @Test
    void baselinesPoolOnlySeveralSites() {
        assertThat(TrainingSet.baselines(SITES))
                .extracting(TrainingSet::name)
                .containsExactly("real-all", "own-cs", "own-du");
        assertThat(TrainingSet.baselines(List.of("cs")))
                .extracting(TrainingSet::name)
                .containsExactly("own-cs");
    }

    @Test
    void refusesAnUnknownName() {
        assertThatThrownBy(() -> TrainingSet.named(List.of("own-xx"), TrainingSet.all(SITES)))
                .hasMessageContainingAll("own-xx", "real-all, own-cs, own-du, fedavg, synthetic, both-cs", "ADG-621");
    }
}
