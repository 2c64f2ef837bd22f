package org.asyndgan.runtime.checkpoint;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.asyndgan.fixture.MemorySnapshots;
import org.junit.jupiter.api.Test;

class SnapshotScheduleTest implements SnapshotSchedule.Observer {

    private static final long MINUTE = 60_000_000_000L;

    private final MemorySnapshots disk = new MemorySnapshots();
    private final List<String> reported = new ArrayList<>();
    /** A monotonic clock may begin anywhere, and overflow. */
    private long now = Long.MAX_VALUE - 5;

    private final SnapshotSchedule cadence = new SnapshotSchedule(disk, () -> now, this);

    @Test
    void isDueAtOnceWithoutASnapshotAndThenOnceAMinute() {
        assertThat(cadence.latest(Integer.class)).isEmpty();
        assertThat(cadence.isDue()).isTrue();

        cadence.save(1, Snapshot.of(10));
        assertThat(cadence.isDue()).isFalse();
        now += MINUTE - 1;
        assertThat(cadence.isDue()).isFalse();
        now++;
        assertThat(cadence.isDue()).isTrue();
    }

    @Test
    void isNotDueRightAfterARecovery() {
        disk.save(1, Snapshot.of(10));

        assertThat(cadence.latest(Integer.class)).isPresent();
        assertThat(cadence.isDue()).isFalse();
    }

    @Test
    void savesAStepOnceUnlessItIsReplaced() {
        cadence.save(1, Snapshot.of(10));
        cadence.save(1, Snapshot.of(11));
        assertThat(disk.latest(Integer.class).map(Snapshot::state)).contains(10);

        cadence.replace(1, Snapshot.of(12));
        assertThat(disk.latest(Integer.class).map(Snapshot::state)).contains(12);
    }

    @Test
    void reportsAFullDiskAndTriesTheSameStepAgain() {
        disk.fill(true);
        cadence.save(1, Snapshot.of(10));
        disk.fill(false);
        cadence.save(1, Snapshot.of(10));

        assertThat(reported).containsExactly("1: No space left on device (ADG-301)", "1: saved");
    }

    @Override
    public void snapshotted(long step) {
        reported.add(step + ": saved");
    }

    @Override
    public void snapshotFailed(long step, String why) {
        reported.add(step + ": " + why);
    }
}
