package org.asyndgan.nn.backend;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class MemoryEstimateTest {

    private static final long MEBIBYTE = 1 << 20;

    @Test
    void reportsWhatIsMissing() {
        var estimate = new MemoryEstimate(800 * MEBIBYTE, 300 * MEBIBYTE);

        assertThat(estimate.shortage(1000 * MEBIBYTE, 2000 * MEBIBYTE)).isEmpty();
        assertThat(estimate.shortage(512 * MEBIBYTE, 2000 * MEBIBYTE))
                .contains("Networks and images need 800 MiB of heap, but this JVM may use 512 MiB; raise the limit"
                        + " with JDK_JAVA_OPTIONS=-Xmx1g, or use smaller batches or images");
        assertThat(estimate.shortage(1000 * MEBIBYTE, 1024 * MEBIBYTE))
                .contains("Networks and images need 800 MiB of heap and 300 MiB of native memory, but this machine or"
                        + " container has 1024 MiB in total; use smaller batches or images");
    }

    @Test
    void countsImagesOnTheHeap() {
        var estimate = new MemoryEstimate(100 * MEBIBYTE, 300 * MEBIBYTE).plusImages(2900 * MEBIBYTE);

        // 3000 MiB plus a 25 % margin are 3.7 GiB.
        assertThat(estimate.shortage(1000 * MEBIBYTE, 9000 * MEBIBYTE))
                .contains("Networks and images need 3000 MiB of heap, but this JVM may use 1000 MiB; raise the limit"
                        + " with JDK_JAVA_OPTIONS=-Xmx4g, or use smaller batches or images");
    }

    @Test
    void leavesRoomForAQuarterOfTheHeapsRestAndAnEighthOfTheMachines() {
        var estimate = new MemoryEstimate(200 * MEBIBYTE, 100 * MEBIBYTE);

        assertThat(estimate.leavesRoomFor(new MemoryEstimate(200 * MEBIBYTE, 0), 1000 * MEBIBYTE, 9000 * MEBIBYTE))
                .isTrue();
        assertThat(estimate.leavesRoomFor(new MemoryEstimate(201 * MEBIBYTE, 0), 1000 * MEBIBYTE, 9000 * MEBIBYTE))
                .isFalse();
        // (1900 - 300) / 8 = 200.
        assertThat(estimate.leavesRoomFor(
                        new MemoryEstimate(100 * MEBIBYTE, 100 * MEBIBYTE), 1000 * MEBIBYTE, 1900 * MEBIBYTE))
                .isTrue();
        assertThat(estimate.leavesRoomFor(
                        new MemoryEstimate(100 * MEBIBYTE, 101 * MEBIBYTE), 1000 * MEBIBYTE, 1900 * MEBIBYTE))
                .isFalse();
    }
}
