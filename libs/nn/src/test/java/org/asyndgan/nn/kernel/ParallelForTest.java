package org.asyndgan.nn.kernel;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Phaser;
import org.junit.jupiter.api.Test;

class ParallelForTest {

    @Test
    void concurrentCallersEachGetTheirThreads() {
        int usual = Threads.count();
        Phaser allParts = new Phaser(4);
        Runnable loop = () -> ParallelFor.share(2, Long.MAX_VALUE, (from, to) -> {
            if (to - from > 1) {
                allParts.forceTermination();
            }
            allParts.arriveAndAwaitAdvance();
        });
        Threads.use(2);
        try {
            var other = CompletableFuture.runAsync(loop);
            loop.run();
            other.join();
        } finally {
            Threads.use(usual);
        }

        assertThat(allParts.getPhase()).isEqualTo(1);
    }
}
