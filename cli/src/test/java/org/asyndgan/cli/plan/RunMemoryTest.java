package org.asyndgan.cli.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.asyndgan.base.CodedException;
import org.asyndgan.nn.backend.MemoryEstimate;
import org.junit.jupiter.api.Test;

class RunMemoryTest {

    private static final long GIBIBYTE = 1L << 30;

    @Test
    void countsTheDiscriminatorAndDenoiserOfEverySite() {
        RunMemory memory = new RunMemory(estimate(4), estimate(1), estimate(3), estimate(2), 3, 2, 6);

        assertThat(memory.describe())
                .isEqualTo(
                        "Estimated network memory: generator 4.0 GiB, discriminators 1.0 GiB each, denoisers 3.0 GiB each, U-Net 2.0 GiB;"
                                + " 15.0 GiB in total");
    }

    @Test
    void isRefusedIfTheNetworksDoNotFitTogether() {
        long max = Runtime.getRuntime().maxMemory();
        RunMemory memory =
                new RunMemory(estimate(0), new MemoryEstimate(max / 2, 0), estimate(0), estimate(0), 3, 0, 0);

        assertThatThrownBy(memory::require)
                .isInstanceOf(CodedException.class)
                .hasMessageContaining("of heap, but this JVM may use")
                .hasMessageContaining("JDK_JAVA_OPTIONS=-Xmx");
    }

    private static MemoryEstimate estimate(int gibibytes) {
        return new MemoryEstimate(gibibytes * GIBIBYTE / 2, gibibytes * GIBIBYTE / 2);
    }
}
