package org.asyndgan.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class HeapLimitTest {

    private final List<Long> collectedAt = new ArrayList<>();
    private long mebibytes = 400;

    @Test
    void collectsGarbageOnceItHasAddedHalfAGibibyte() {
        growBy(2000, () -> mebibytes = 400);

        assertThat(collectedAt).containsExactly(1000L, 1000L, 1000L);
    }

    @Test
    void collectsEverMoreRarelyWhileTheLiveDataGrows() {
        growBy(6000, () -> {});

        assertThat(collectedAt).containsExactly(1000L, 1600L, 2500L, 3800L, 5800L);
    }

    private void growBy(int total, Runnable collection) {
        var limit = new HeapLimit(() -> mebibytes << 20, () -> {
            collectedAt.add(mebibytes);
            collection.run();
        });
        for (int added = 0; added < total; added += 100) {
            mebibytes += 100;
            limit.pollOnce();
        }
    }
}
