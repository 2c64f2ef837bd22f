package org.asyndgan.nn.network;

import static org.assertj.core.api.Assertions.assertThat;

import org.asyndgan.base.method.DiscriminatorKind;
import org.asyndgan.base.method.GeneratorKind;
import org.asyndgan.nn.architecture.Architectures;
import org.junit.jupiter.api.Test;

/** The reference's parameter counts, and a bias for each map before a norm: its BatchNorm makes them needless. */
class ParameterCountTest {

    @Test
    void theGeneratorOfThePaperHas11383427And5248() {
        try (var generator =
                Architectures.of(GeneratorKind.TRANSPOSED, 3, 0, 3, 64, 9, 0.5).open(1)) {
            assertThat(generator.parameters().count()).isEqualTo(11_383_427 + 5_248);
        }
    }

    @Test
    void theDiscriminatorOfThePaperHas2768705And896() {
        try (var discriminator =
                Architectures.of(DiscriminatorKind.PATCH, 5, 1, 64, 3).open(1)) {
            assertThat(discriminator.parameters().count()).isEqualTo(2_768_705 + 896);
        }
    }
}
