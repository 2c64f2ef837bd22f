package org.asyndgan.twin.network;

import org.asyndgan.base.method.DiscriminatorKind;
import org.asyndgan.base.method.GeneratorKind;
import org.asyndgan.twin.architecture.Architectures;
import org.asyndgan.twin.architecture.UNet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Whole networks, tiny, against central differences, in the engine's double-precision twin. */
class NetworkGradientTest {

    private static final long[] NO_DROPOUT = {};

    @ParameterizedTest
    @EnumSource(GeneratorKind.class)
    void everyGenerator(GeneratorKind kind) {
        var settings = Architectures.of(kind, 2, 1, 3, 4, 1, 0.5);
        CentralDifferences.check(settings, 1, new long[] {3, 4}, 8, 12);
    }

    @ParameterizedTest
    @EnumSource(DiscriminatorKind.class)
    void everyDiscriminator(DiscriminatorKind kind) {
        CentralDifferences.check(Architectures.of(kind, 2, 1, 4, 3), 1, NO_DROPOUT, 32, 32);
    }

    @Test
    void theUNet() {
        CentralDifferences.check(new UNet(1, 3, 4, 2), 1, NO_DROPOUT, 8, 12);
    }

    @Test
    void aGeneratorWithSeveralInputsAndOutputs() {
        CentralDifferences.check(ExampleRefiner.SMALL, 1, NO_DROPOUT, 8, 12);
    }

    @Test
    void aDiscriminatorWithThreeHeads() {
        CentralDifferences.check(ExampleDiscriminator.SMALL, 1, NO_DROPOUT, 8, 16);
    }
}
