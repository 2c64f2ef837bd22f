package org.asyndgan.nn.network;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.asyndgan.base.method.DiscriminatorKind;
import org.asyndgan.base.method.GeneratorKind;
import org.asyndgan.nn.architecture.Architectures;
import org.asyndgan.nn.architecture.GeneratorArchitecture;
import org.asyndgan.nn.backend.MemoryEstimate;
import org.asyndgan.nn.kernel.NativeLibrary;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.OS;

class MemoryTest {

    private static final GeneratorArchitecture PAPER = Architectures.of(GeneratorKind.TRANSPOSED, 3, 0, 3, 64, 9, 0.5);

    private static final long MEBIBYTE = 1 << 20;

    @Test
    void theEstimateForASmallNetworkMatchesAManualCount() {
        // One level: 4 × 4 convolution, stride 2, 1 → 1 map, bias (17); 1 → 2, stride 1 (32 + 2 bias),
        // norm (4); 2 → 1 (32 + 1): 88 parameters, the largest tensor 32.
        // Maps of an 8 × 8 input: 64, 16, 2 · 9, 2 · 9 after the norm, 4; with gradients 2 · 120.
        // All three have so few channels that kernel columns become channels: padded inputs 10 · 10,
        // 6 · 6 and 2 · 5 · 5, their columns 4 · 10 · 4, 4 · 6 · 3 and 8 · 5 · 2 (498 together).
        // Native: the folded weights with their gradients 2 · 80; all weights, and once more turned.
        var settings = Architectures.of(DiscriminatorKind.PATCH, 0, 1, 1, 1);

        MemoryEstimate estimate = settings.memory(1, 8, 8);

        assertThat(estimate.heapBytes()).isEqualTo(4 * (5 * 88 + 32 + 240 + 498));
        // ND4J needs the columns and their gradients 2 · 312, and the outputs 16 + 18 + 4. On Linux, oneDNN needs each
        // of
        // these shapes once, and x, ∂L/∂x and y padded to a block: 40 + 18 + 10 and 16 + 9 + 4 pixels.
        int block = NativeLibrary.supportsAvx512() ? 16 : 8;
        int operands = OS.LINUX.isCurrentOs() && NativeLibrary.build().equals("onednn-avx2")
                ? 312 + 38 + block * (2 * 68 + 29)
                : 2 * 312 + 38;
        assertThat(estimate.nativeBytes()).isEqualTo(4L * (2 * 88 + 32 + 160 + operands));
    }

    @Test
    void theEstimateGrowsWithTheBatchButTheParametersDoNot() {
        MemoryEstimate one = PAPER.memory(1, 256, 256);
        MemoryEstimate two = PAPER.memory(2, 256, 256);

        // 20 bytes per parameter on the heap, for any batch size
        long fixed = one.heapBytes() * 2 - two.heapBytes();
        assertThat(fixed / MEBIBYTE).isBetween(20 * 11_383_427 / MEBIBYTE, 20 * 11_383_427 / MEBIBYTE + 3);
    }

    @Test
    void refusesFeatureMapsThatFitNoArray() {
        // The first convolution's output: 32 · 256 · 512 · 512 = 2³¹.
        assertThatThrownBy(() ->
                        Architectures.of(DiscriminatorKind.PATCH, 0, 1, 256, 3).memory(32, 1024, 1024))
                .hasMessage("A network needs an array of 2147483648 elements, over the limit of 2147483647; use"
                        + " smaller batches, images or networks. (ADG-610)");
    }

    @Test
    void refusesParametersThatFitNoArray() {
        // 17 · 8192 in the first convolution, 16 · 8192 · 16384 in the second.
        assertThatThrownBy(() ->
                        Architectures.of(DiscriminatorKind.PATCH, 0, 1, 8192, 1).memory(1, 8, 8))
                .hasMessage("A network needs an array of 2147622912 elements, over the limit of 2147483647; use"
                        + " smaller batches, images or networks. (ADG-610)");
    }
}
