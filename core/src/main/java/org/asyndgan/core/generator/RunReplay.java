package org.asyndgan.core.generator;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.core.checkpoint.Snapshot;
import org.asyndgan.core.checkpoint.SnapshotFolder;
import org.asyndgan.core.protocol.FoldRecord;
import org.asyndgan.core.protocol.LogLostException;

/**
 * Computes a run again from its log and compares the weights of each step with the journal's checksum.
 *
 * <p>It begins at step 0. If the log no longer reaches back so far, or a new epoch began on the way, it begins at the oldest
 * snapshot from which the log leads to the end.
 */
public final class RunReplay {

    private final CentralGenerator generator;
    private final RunLog log;
    private final LongConsumer progress;
    private Result result;

    /**
     * @param generator with the run's initial weights
     * @param progress takes every step that has been repeated
     */
    public RunReplay(CentralGenerator generator, RunLog log, LongConsumer progress) {
        this.generator = generator;
        this.log = log;
        this.progress = progress;
    }

    /**
     * @param fromSnapshot begins at the oldest snapshot even if the log reaches further back
     * @throws LogLostException if the log leads to the end neither from step 0 nor from a snapshot
     */
    public Result replay(SnapshotFolder snapshots, boolean fromSnapshot) {
        LogLostException lost =
                new LogLostException(ErrorCode.RECORDS_LOST, "There is no snapshot to begin the replay at.");
        List<LongSupplier> starts = new ArrayList<>(fromSnapshot ? List.of() : List.of(() -> 0));
        snapshots.oldestFirst(CentralGenerator.Saved.class).forEach(snapshot -> starts.add(() -> restore(snapshot)));
        for (LongSupplier start : starts) {
            try {
                return replayFrom(start.getAsLong());
            } catch (LogLostException e) {
                lost = e;
            }
        }
        throw lost;
    }

    private long restore(Snapshot<CentralGenerator.Saved> snapshot) {
        snapshot.state().run().members().forEach((site, member) -> generator
                .masks()
                .readUpTo(site, member.masksEnd(), log));
        return generator.restore(snapshot);
    }

    private Result replayFrom(long position) {
        long from = generator.version().step();
        result = new Result(from, from, 0, generator.checksum(), generator.checksum(), Optional.empty());
        log.replay(position, record -> {
            record.members().forEach(change -> generator.masks().readUpTo(change.site(), change.masksEnd(), log));
            FoldRecord repeated = generator.apply(FoldStep.read(record, generator.version(), log));
            result = result.after(record, repeated.checksum());
            progress.accept(record.made().step());
        });
        return result;
    }

    /**
     * @param from step at which the replay began
     * @param to step of the last record
     * @param records of the journal that were repeated
     * @param recorded checksum of the last weights in the journal
     * @param replayed checksum of the last weights in the replay
     * @param parted first step whose weights differ
     */
    public record Result(long from, long to, long records, long recorded, long replayed, Optional<Long> parted) {

        public boolean isEqual() {
            return parted.isEmpty();
        }

        private Result after(FoldRecord record, long checksum) {
            long step = record.made().step();
            Optional<Long> first = isEqual() && checksum != record.checksum() ? Optional.of(step) : parted;
            return new Result(from, step, records + 1, record.checksum(), checksum, first);
        }
    }
}
