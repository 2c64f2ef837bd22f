package org.asyndgan.unet;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;

class TrainingSetTest {

    private static final List<String> SITES = List.of("cs", "du");

    @Test
    void isFoundByItsNameOrThatOfItsGroupInTheOrderOfTheTable() {
        assertThat(TrainingSet.named(List.of("asyndgan+real-sites", "asyndgan", "real-sites"), TrainingSet.all(SITES)))
                .extracting(TrainingSet::name)
                .containsExactly("real-cs", "real-du", "asyndgan", "asyndgan+real-cs", "asyndgan+real-du");
    }

    @Test
    void baselinesPoolOnlySeveralSites() {
        assertThat(TrainingSet.baselines(SITES))
                .extracting(TrainingSet::name)
                .containsExactly("real-all", "real-cs", "real-du");
        assertThat(TrainingSet.baselines(List.of("cs")))
                .extracting(TrainingSet::name)
                .containsExactly("real-cs");
    }

    @Test
    void refusesAnUnknownName() {
        assertThatThrownBy(() -> TrainingSet.named(List.of("real-xx"), TrainingSet.all(SITES)))
                .hasMessageContainingAll(
                        "real-xx", "real-all, real-cs, real-du, fedavg, asyndgan, asyndgan+real-cs", "ADG-621");
    }
}
