package org.asyndgan.nn.network;

import static org.assertj.core.api.Assertions.assertThat;

import org.asyndgan.nn.architecture.DiscriminatorKind;
import org.asyndgan.nn.architecture.GeneratorKind;
import org.junit.jupiter.api.Test;

/** The reference's parameter counts, and a bias for each map before a norm: its BatchNorm makes them needless. */
class ParameterCountTest {

    @Test
    void theGeneratorOfThePaperHas11383427And5248() {
        try (var generator =
                GeneratorKind.TRANSPOSED.architecture(3, 0, 3, 64, 9, 0.5).open(1)) {
            assertThat(generator.parameters().count()).isEqualTo(11_383_427 + 5_248);
        }
    }

    /** Counted by hand layer by layer: 1 image channel, 3 classes, width 16 with 4 blocks, and width 24. */
    @Test
    void theLightNetworksHave349553And153653() {
        var light = GeneratorKind.NEAREST_MASK.architecture(3, 0, 1, 16, 4, 0);
        try (var generator = light.open(1);
                var discriminator = DiscriminatorKind.SEGMENTING_PATCH
                        .architecture(3, 1, 24, 3)
                        .open(1)) {
            assertThat(generator.parameters().count()).isEqualTo(349_553);
            assertThat(discriminator.parameters().count()).isEqualTo(152_788 + 865); // patch head: 96 · 9 + 1
        }
    }

    @Test
    void theDiscriminatorOfThePaperHas2768705And896() {
        try (var discriminator =
                DiscriminatorKind.PATCH.architecture(5, 1, 64, 3).open(1)) {
            assertThat(discriminator.parameters().count()).isEqualTo(2_768_705 + 896);
        }
    }
}
