package org.asyndgan.lab.bench;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.asyndgan.protocol.FoldMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class KillTest {

    @ParameterizedTest
    @ValueSource(ints = {7, 8, 100, 1001})
    void aPlanHasExactlyItsKillsAndOneInEveryPhase(int count) {
        TinyRun run = Kill.withRoomFor(TinyRun.of(Path.of("unused"), "run", FoldMode.SYNC, 2, Map.of()), count, 1);

        List<Kill> plan = Kill.sample(new SplittableRandom(1), count, run);

        assertThat(plan).hasSize(count).extracting(Kill::phase).isSorted().contains(Phase.values());
    }
}
