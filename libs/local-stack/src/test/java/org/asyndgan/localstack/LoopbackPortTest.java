package org.asyndgan.localstack;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class LoopbackPortTest {

    @Test
    void givesNoPortTwiceAlthoughNobodyListensYet() {
        assertThat(IntStream.range(0, 1_000).map(attempt -> LoopbackPort.free()))
                .doesNotHaveDuplicates();
    }
}
