package org.asyndgan.runs.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.asyndgan.discriminator.attack.Reconstruction;
import org.junit.jupiter.api.Test;

class AttackTablesTest {

    @Test
    void aPositiveControlHasNoBaseline() {
        var attack = new Reconstruction("attack", List.of(0.2, 0.8), List.of(-0.3, 0.5));
        var control = new Reconstruction("control", List.of(0.9), List.of());

        assertThat(AttackTables.ofReconstructions(List.of(attack, control)).rows())
                .containsExactly(
                        List.of("attack", "0.50", "0.80", "0.10", "+0.40 ± 0.50"),
                        List.of("control", "0.90", "0.90", "", ""));
    }
}
