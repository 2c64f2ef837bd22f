package org.asyndgan.discriminator.attack;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class ReconstructionTest {

    @Test
    void reportsTheDifferenceFromTheNullBaselineWithItsStandardError() {
        var result = new Reconstruction("attack", List.of(0.2, 0.8), List.of(-0.3, 0.5));

        // The standard errors of the two means are 0.3 and 0.4.
        assertThat(result.difference()).isEqualTo("+0.40 ± 0.50");
    }
}
